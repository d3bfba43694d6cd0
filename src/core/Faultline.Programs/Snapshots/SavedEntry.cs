using System.Runtime.InteropServices;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Snapshots;

/// <summary>A changed file, or a folder with the changes below it.</summary>
/// <remarks>
/// It is read below the overlay, where only changes are, and made again through the overlay, as programs would.
/// </remarks>
internal sealed unsafe class SavedEntry
{
    private const string Aside = ".faultline-aside";

    private static readonly EnumerationOptions Everything = new() { AttributesToSkip = 0, IgnoreInaccessible = false };

    private readonly FileState _state;
    private readonly SparseBytes? _content;
    private readonly string? _target;

    /// <summary>Whether it hides the folder of this machine that has its name.</summary>
    private readonly bool _isOpaque;

    /// <summary>Whether something else is mounted in its place.</summary>
    private readonly bool _isCovered;

    /// <summary>The entries of a folder.</summary>
    private readonly List<(string Name, SavedEntry Entry)> _entries = [];

    /// <summary>Reads a file or folder.</summary>
    /// <param name="tree">Where it is.</param>
    /// <param name="follows">Whether it is a link of the kernel to an open file.</param>
    /// <exception cref="IOException">It cannot be read.</exception>
    public SavedEntry(FileTree tree, bool follows = false)
        : this(tree, "", StateOf(tree.Changes, follows), follows)
    {
    }

    private SavedEntry(FileTree tree, string below, FileState state, bool isOpen = false)
    {
        var (path, view) = (tree.Changes + below, tree.View + below);
        (_state, _isCovered) = (state, below != "" && tree.Mounts?.Contains(view) == true);
        Number = path == view ? state.Id : SandboxFiles.StateOf(view)?.Id ?? default;
        using var rights = new OwnerRights();
        if (!Environment.IsPrivilegedProcess) rights.Add(path, state, state.IsFolder ? S_IRUSR | S_IXUSR : S_IRUSR);
        if (state.IsFile) _content = SparseBytes.Of(path, state.Size);
        if (state.IsLink) _target = SandboxFiles.LinkTarget(path) ?? "";
        if (!state.IsFolder || isOpen) return;

        // The kernel also marks a folder that the sandbox has made for a mount. To replace it would empty that mount.
        _isOpaque = path != view && IsOpaque(path) && tree.Mounts?.Any(mount => SandboxFiles.IsIn(mount, view)) != true;
        foreach (var name in NamesIn(path))
        {
            var entry = StateOf($"{path}/{name}");
            if (tree.Mounts?.Contains($"{view}/{name}") != true || entry.Device == state.Device)
                _entries.Add((name, new SavedEntry(tree, $"{below}/{name}", entry)));
        }
    }

    /// <summary>Gets the kernel's number for it, as its sandbox shows it.</summary>
    public FileNumber Number { get; }

    /// <summary>Gets the number of bytes that it keeps.</summary>
    public long Size => (_content?.Size ?? 0) + _entries.Sum(static one => one.Entry.Size);

    /// <summary>Gets whether it is a folder with changes below it.</summary>
    public bool HasEntries => _entries.Count > 0;

    /// <summary>Programs can make no device, so this is how an overlay marks what has been removed.</summary>
    private bool IsRemoved => _state.IsDevice;

    /// <summary>Gets whether it is a folder with an entry.</summary>
    public bool Has(string name) => _entries.Exists(one => one.Name == name);

    /// <summary>Makes it again, without its rights and times.</summary>
    /// <param name="path">Where. What is there stays if it is a folder, or the top of a tree.</param>
    /// <param name="made">The path of each file that has been made again, by its former number.</param>
    /// <param name="isTop">Whether it is the top of a tree, which may be mounted.</param>
    /// <param name="intact">The files that are there already, exactly as they were saved.</param>
    /// <exception cref="IOException">It cannot be written.</exception>
    public void Create(
        string path, Dictionary<FileNumber, string> made, bool isTop = false,
        Dictionary<string, FileState>? intact = null)
    {
        if (intact?.ContainsKey(path) == true)
        {
            made[Number] = path;
            return;
        }

        var present = SandboxFiles.StateOf(path);
        var stays = isTop || _isCovered || (_state.IsFolder && !_isOpaque && present is { IsFolder: true });
        stays |= present is { IsLink: true } && _target == SandboxFiles.LinkTarget(path);
        if (present is { IsFolder: true } && !stays) Directory.Delete(path, recursive: true);
        else if (present is not null && !stays) File.Delete(path);
        if (IsRemoved) return;
        if (!_isCovered && !made.TryAdd(Number, path) && !_state.IsFolder && !stays)
            Call(SystemCall.link, made[Number], path);
        else if (!_isCovered && (present is null || !stays)) CreateNew(path);
        foreach (var (name, entry) in _entries) entry.Create($"{path}/{name}", made, intact: intact);
    }

    /// <summary>Gives what has been made again its owner, rights and times.</summary>
    /// <exception cref="IOException">It cannot be changed.</exception>
    public void Finish(string path, Dictionary<string, FileState>? intact = null)
    {
        if (IsRemoved || intact?.ContainsKey(path) == true) return;
        foreach (var (name, entry) in _entries) entry.Finish($"{path}/{name}", intact);
        if (_isCovered) return;
        var (present, times) = (StateOf(path), _state.Times);
        if (present.Owner != _state.Owner) Call(SystemCall.lchown, path, _state.Owner.User, _state.Owner.Group);
        if (present.Mode != _state.Mode) Call(SystemCall.chmod, path, _state.Mode & ~S_IFMT);
        fixed (byte* name = PathText.BytesOf(path + "\0"))
            _ = Libc.Call(SystemCall.utimensat, AT_FDCWD, (long)name, (long)&times, AT_SYMLINK_NOFOLLOW);
    }

    /// <summary>Does something with a name while no entry of its folder has it.</summary>
    public static void WithoutEntry(string folder, string name, Action use)
    {
        var isTaken = SandboxFiles.StateOf($"{folder}/{name}") is not null;
        if (isTaken) Call(SystemCall.rename, $"{folder}/{name}", $"{folder}/{Aside}");
        use();
        if (isTaken) Call(SystemCall.rename, $"{folder}/{Aside}", $"{folder}/{name}");
    }

    private static FileState StateOf(string path, bool follows = false) => SandboxFiles.StateOf(path, follows)
        ?? throw new IOException($"{Path.GetFileName(path)} cannot be found");

    private static IEnumerable<string> NamesIn(string folder) =>
        Directory.GetFileSystemEntries(folder, "*", Everything).Select(static path => Path.GetFileName(path));

    private static bool IsOpaque(string path)
    {
        fixed (byte* name = PathText.BytesOf(path + "\0"), mark = "user.overlay.opaque\0"u8)
            return Libc.Call(SystemCall.lgetxattr, (long)name, (long)mark) > 0;
    }

    private static void Call(SystemCall call, string path, string other)
    {
        fixed (byte* name = PathText.BytesOf(other + "\0")) Call(call, path, (long)name);
    }

    private static void Call(SystemCall call, string path, long second = 0, long third = 0)
    {
        fixed (byte* name = PathText.BytesOf(path + "\0"))
        {
            if (Libc.Call(call, (long)name, second, third) >= 0) return;
            var error = Marshal.GetPInvokeErrorMessage(Marshal.GetLastSystemError());
            throw new IOException($"{call} of {Path.GetFileName(path)} fails ({error})");
        }
    }

    private void CreateNew(string path)
    {
        const int ownersOnly = 0b111_000_000;
        if (_state.IsFolder) Call(SystemCall.mkdir, path, ownersOnly);
        else if (_target is not null) Call(SystemCall.symlink, _target is "" ? "gone" : _target, path);
        else Call(SystemCall.mknod, path, (_state.Mode & S_IFMT) | ownersOnly);
        if (_content is null || _state.Size == 0) return;
        using var file = SandboxFiles.OpenLink(path, O_WRONLY | O_NOFOLLOW)
            ?? throw SandboxFiles.NotOpened(Path.GetFileName(path));
        RandomAccess.SetLength(file, _state.Size);
        _content.WriteTo(file);
    }
}
