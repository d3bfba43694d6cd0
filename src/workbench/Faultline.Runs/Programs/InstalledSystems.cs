namespace Faultline.Workbench.Programs;

/// <summary>
/// Systems such as etcd that users have installed. For each there is a folder beside this program, with a file that names its programs
/// and clients that use it.
/// </summary>
internal static class InstalledSystems
{
    private static readonly string Folder = Path.Combine(AppContext.BaseDirectory, "systems");

    /// <summary>The names, in alphabetical order.</summary>
    public static IReadOnlyList<string> Names { get; } = Directory.Exists(Folder)
        ? [.. Directory.EnumerateDirectories(Folder).Select(static path => Path.GetFileName(path)).Order(StringComparer.Ordinal)]
        : [];

    /// <summary>Reads a system; null if there is none with this name.</summary>
    public static ProgramSystem? Find(string name) =>
        Names.Contains(name) ? ProgramSystem.Read(Path.Combine(Folder, name, name + ".yaml"), name) : null;
}
