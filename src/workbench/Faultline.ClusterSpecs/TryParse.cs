namespace Faultline.Workbench;

/// <summary>Reads a value from text.</summary>
public delegate bool TryParse<T>(string text, out T value);
