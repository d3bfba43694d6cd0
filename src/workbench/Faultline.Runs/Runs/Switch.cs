namespace Faultline.Workbench.Runs;

/// <summary>A value that is on or off.</summary>
public static class Switch
{
    /// <summary>The accepted form, for error messages.</summary>
    public const string Form = "on or off";

    /// <summary>Parses <c>on</c> or <c>off</c>.</summary>
    /// <param name="text">The text.</param>
    /// <param name="isOn">Whether it is on, if the text is valid.</param>
    /// <returns>True if the text is valid.</returns>
    public static bool TryParse(string text, out bool isOn)
    {
        isOn = text == "on";
        return isOn || text == "off";
    }
}
