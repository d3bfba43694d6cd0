namespace Faultline.Workbench.Files;

/// <summary>The scenarios, systems, examples and samples of the tool, at their paths in a checkout.</summary>
internal static class ToolFiles
{
    /// <summary>Gets the folder with the installed systems, the built-in client and the check of URLs.</summary>
    public static string Systems { get; } = Path.Combine(AppContext.BaseDirectory, "systems");

    /// <summary>Gets the tool's own copy of a file that the present folder lacks, or else the same path.</summary>
    /// <param name="name">The path, or a <see cref="FileList"/>.</param>
    public static string Find(string name) => FileList.Map(name, FindOne);

    private static string FindOne(string path) =>
        path.Split('/', '\\').SkipWhile(static name => name == ".").FirstOrDefault()
            is "scenarios" or "systems" or "examples" or "samples"
        && !Path.IsPathRooted(path) && !File.Exists(path)
        && Path.Combine(AppContext.BaseDirectory, path) is var own && File.Exists(own)
            ? Path.GetFullPath(own)
            : path;
}
