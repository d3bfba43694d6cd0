namespace Faultline.Programs.Sandboxes;

/// <summary>The entries of a sandbox's <c>/dev</c>.</summary>
internal static class DeviceFolder
{
    public const string Top = "/dev", Memory = "/dev/shm";

    /// <summary>The devices that mean nothing but themselves.</summary>
    public static readonly string[] Devices = ["null", "zero", "full", "random", "urandom", "tty"];

    public static readonly (string Name, string Target)[] Links =
    [
        ("fd", "/proc/self/fd"), ("stdin", "/proc/self/fd/0"), ("stdout", "/proc/self/fd/1"),
        ("stderr", "/proc/self/fd/2"), ("ptmx", "pts/ptmx"),
    ];

    /// <summary>All names with which it begins.</summary>
    public static readonly string[] Names = [.. Devices, .. Links.Select(static link => link.Name), "pts", "shm"];

    /// <summary>Gets whether a path is at or below a name that only a program can have added.</summary>
    public static bool IsAdded(string path) =>
        SandboxFiles.IsIn(path, Top) && path.Split('/') is [_, _, [_, ..] name, ..] && !Names.Contains(name);

    /// <summary>Removes all that programs have added, also in <see cref="Memory"/>.</summary>
    /// <param name="real">The path by which the tracer reaches the folder.</param>
    public static void Clear(string real)
    {
        var added = Directory.GetFileSystemEntries(real).Where(static path => !Names.Contains(Path.GetFileName(path)));
        foreach (var path in added) Remove(path);
        if (SandboxFiles.StateOf(real + "/shm") is not { IsFolder: true }) return;
        foreach (var path in Directory.GetFileSystemEntries(real + "/shm")) Remove(path);
    }

    private static void Remove(string path)
    {
        if (SandboxFiles.StateOf(path) is { IsFolder: true }) ScratchFolders.Remove(path);
        else File.Delete(path);
    }
}
