namespace Faultline.Programs;

/// <summary>Lets programs find copies of files at the paths that these had when a run was recorded.</summary>
/// <remarks>This needs namespaces. Without them, only relative paths lead to the copies.</remarks>
/// <param name="Copy">A folder of this machine that has each of the paths below it. Programs name their copies.</param>
/// <param name="Paths">The folders and files that programs see instead of this machine's own, as full paths.</param>
/// <param name="User">The number of the user who recorded the run. Programs do not see it.</param>
/// <param name="Group">The number of that user's group.</param>
public sealed record RecordedPlace(string Copy, IReadOnlyList<string> Paths, int User, int Group)
{
    /// <summary>Other machines have their own files there.</summary>
    private static readonly string[] Installed =
        ["/usr", "/bin", "/sbin", "/lib", "/lib64", "/etc", "/opt", "/var/lib", "/dev"];

    /// <summary>Gets the user and the group of this process.</summary>
    public static (int User, int Group) Present =>
        ((int)Tracing.Libc.Call(SystemCall.geteuid), (int)Tracing.Libc.Call(SystemCall.getegid));

    /// <summary>Gets the folders of this machine that programs must not read, with or without namespaces.</summary>
    internal PrivateFolders Private { get; init; } = PrivateFolders.None;

    /// <summary>Gets a text with the paths of copies as programs see them.</summary>
    /// <param name="text">Any text.</param>
    /// <returns>The text without <see cref="Copy"/>.</returns>
    public string AsSeen(string text) => (text ?? "").Replace(Copy, "", StringComparison.Ordinal);

    /// <summary>Gets where this machine has a file that programs see.</summary>
    /// <param name="path">The full path that programs use.</param>
    /// <returns>The path of its copy, or the same path.</returns>
    public string Find(string path) => Paths.Any(own => Sandboxes.SandboxFiles.IsIn(path, own)) ? Copy + path : path;

    /// <summary>Gets whether a path belongs to the system or to its packages, so that nobody copies it.</summary>
    internal static bool IsInstalled(string path) =>
        Array.Exists(Installed, folder => Sandboxes.SandboxFiles.IsIn(path, folder));

    /// <summary>Gets what Faultline reads or mounts for a full path that a recorded file names.</summary>
    /// <returns>The path of an installed file, or else one in <see cref="Copy"/>, which need not exist.</returns>
    internal string Confine(string path)
    {
        if (Sandboxes.SandboxFiles.IsIn(path, Copy)) return path;
        var real = Sandboxes.FileView.WithoutLinks(path);
        var isPublic = IsInstalled(path) && IsInstalled(real) && !Private.Has(real)
            && !Array.Exists(Private.Hidden, home => Sandboxes.SandboxFiles.IsIn(home, real));
        return isPublic ? Find(path) : Copy + path;
    }

    internal ProgramOptions AsSeen(ProgramOptions program) => program with
    {
        Name = AsSeen(program.Name),
        Folder = AsSeen(program.Folder),
        Arguments = [.. program.Arguments.Select(AsSeen)],
        Environment = program.Environment.ToDictionary(static one => one.Key, one => AsSeen(one.Value)),
    };
}
