namespace Faultline.Programs.Sandboxes;

/// <summary>Makes the root folder of an ordinary user's sandbox.</summary>
/// <remarks>
/// The kernel gives such a user no layer for changes over a folder that has a mount below it. So each of these folders
/// is made anew if programs are likely to write below it, and the folders in it get layers of their own.
/// </remarks>
/// <param name="launcher">The first process of the sandbox.</param>
/// <param name="ways">The folders in and below which programs are likely to write.</param>
/// <param name="temporary">The entries of <c>/tmp</c> that programs see; null for all.</param>
/// <param name="masks">The files that have another text, or are hidden if there is none.</param>
internal sealed class RootFrame(
    Launcher launcher, string[] ways, string[]? temporary, Dictionary<string, string?> masks)
{
    private const string Root = KernelSandbox.Root;

    private readonly string[] _mounts =
        [.. File.ReadLines("/proc/self/mountinfo").Select(static line => line.Split(' ')[4])];

    /// <summary>Makes the folders.</summary>
    /// <param name="disks">The mount points with files of users.</param>
    /// <returns>The folders that need a layer, parents first.</returns>
    public List<string> Make(IEnumerable<string> disks)
    {
        var places = disks.Where(disk => !masks.Keys.Any(hidden => SandboxFiles.IsIn(disk, hidden))).ToHashSet();
        Make("/", places);
        return [.. places.Order(StringComparer.Ordinal)];
    }

    private void Make(string folder, HashSet<string> places)
    {
        places.Remove(folder);
        var entries = folder == FileView.TemporaryFolder && temporary is not null
            ? temporary
            : Directory.GetFileSystemEntries(folder, "*", new EnumerationOptions { AttributesToSkip = 0 })
                .Union(ways.Where(way => Path.GetDirectoryName(way) == folder));
        foreach (var path in entries)
        {
            if (masks.TryGetValue(path, out var text))
            {
                if (text is not null) launcher.WriteFile(Root + path, text);
            }
            else if (SandboxFiles.StateOf(path) is { } state)
            {
                Add(path, state, places);
            }
        }
    }

    private void Add(string path, FileState state, HashSet<string> places)
    {
        if (state.IsLink) launcher.MakeLink(Root + path, SandboxFiles.LinkTarget(path) ?? "");
        if (state.IsFile)
        {
            launcher.WriteFile(Root + path, "");
            if (launcher.TryMount(Root + path, path, null, MS_BIND, null) >= 0) launcher.Protect(Root + path);
        }

        if (!state.IsFolder) return;
        launcher.MakeFolder(Root + path, state.Mode);
        if (Sandbox.KernelFolders.Contains(path)) return;
        var isWritten = path is FileView.TemporaryFolder or "/etc" || ways.Contains(path);
        if (isWritten && Array.Exists(_mounts, mount => mount != path && SandboxFiles.IsIn(mount, path)))
            Make(path, places);
        else places.Add(path);
    }
}
