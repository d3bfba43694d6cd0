namespace Faultline.Jobs;

/// <summary>Thrown if a farm cannot be used. The message is one sentence with the reason and the remedy.</summary>
/// <param name="message">The reason and the remedy.</param>
/// <param name="cause">The cause; null for none.</param>
public sealed class FarmException(string message, Exception? cause = null) : Exception(message, cause);
