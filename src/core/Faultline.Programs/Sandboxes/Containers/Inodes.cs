namespace Faultline.Programs.Sandboxes.Containers;

/// <summary>The numbers and owners that programs see for the files of one file system of a container.</summary>
/// <remarks>
/// The real files are all the user's, and their numbers depend on the cache. So these are kept by path, and files are
/// numbered in the order in which programs meet them. A name that is removed stays known: a power loss can bring it
/// back.
/// </remarks>
/// <param name="original">Gets the owner of a path that no program has changed.</param>
internal sealed class Inodes(Func<string, (int User, int Group)> original)
{
    /// <summary>What the kernel adds to the path of an open file that has been removed.</summary>
    public const string Deleted = " (deleted)";

    private readonly Dictionary<string, Inode> _known = [];
    private ulong _count = 1;

    /// <summary>Gets the file at a path without links. The root is empty.</summary>
    public Inode this[string path] => _known.TryGetValue(path, out var known) ? known : Create(path, original(path));

    /// <summary>A new file has got a path.</summary>
    public Inode Create(string path, (int User, int Group) owner) =>
        _known[path] = new Inode(++_count) { Owner = owner };

    /// <summary>A file has got another name.</summary>
    public void Link(string path, Inode file) => _known[path] = file;

    /// <summary>A file has lost a name, and may still be open.</summary>
    public void Remove(string path) => Link(path + Deleted, this[path]);

    /// <summary>Gets what a folder has, with the paths below it.</summary>
    public List<(string Path, Inode File)> Below(string folder) =>
    [
        .. _known.Where(one => one.Key.Length > folder.Length && SandboxFiles.IsIn(one.Key, folder))
            .Select(one => (one.Key[folder.Length..], one.Value)),
    ];

    /// <summary>
    /// Gives each path a file of its own. A fault may have undone a rename, which leaves one at two paths.
    /// </summary>
    public void Separate()
    {
        var seen = new HashSet<Inode>();
        foreach (var (path, file) in _known.OrderBy(static one => one.Key, StringComparer.Ordinal).ToList())
        {
            if (path.EndsWith(Deleted, StringComparison.Ordinal)) _known.Remove(path);
            else if (!seen.Add(file)) Create(path, file.Owner);
        }
    }
}

/// <summary>A file as the programs of a container see it.</summary>
/// <param name="number">Its number.</param>
internal sealed class Inode(ulong number)
{
    public ulong Number => number;

    public (int User, int Group) Owner { get; set; }

    /// <summary>Gets or sets whether a program has given it another name.</summary>
    public bool WasLinked { get; set; }
}
