namespace Faultline.Workbench.Files;

/// <summary>The scenarios, profiles and systems that come with the tool. They have the paths of a checkout.</summary>
internal static class ToolFiles
{
    /// <summary>Gets the folder with the installed systems, the built-in client and the check of URLs.</summary>
    public static string Systems { get; } = Path.Combine(AppContext.BaseDirectory, "systems");

    /// <summary>Gets the tool's own copy of a file that the present folder lacks, or else the same path.</summary>
    public static string Find(string path) =>
        path.Split('/', '\\').SkipWhile(static name => name == ".").FirstOrDefault() is "scenarios" or "systems"
        && !Path.IsPathRooted(path) && !File.Exists(path)
        && Path.Combine(AppContext.BaseDirectory, path) is var own && File.Exists(own)
            ? Path.GetFullPath(own)
            : path;
}
