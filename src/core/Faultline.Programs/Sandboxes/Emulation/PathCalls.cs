using Faultline.Programs.Sandboxes.Tables;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes.Emulation;

/// <summary>Gives the kernel the real path for each one that a program names, and the program its own back.</summary>
/// <param name="files">The files of the sandbox.</param>
internal sealed class PathCalls(CopiedFiles files)
{
    private const int Writes = O_ACCMODE | O_TRUNC;

    /// <summary>The paths of each call that needs nothing else.</summary>
    private static readonly Dictionary<SystemCall, PathArgument[]> Paths = new()
    {
        [SystemCall.stat] = [new(Use.Read, 0)],
        [SystemCall.lstat] = [new(Use.Read, 0, Follows: false)],
        [SystemCall.newfstatat] = [new(Use.Read, 1, Folder: 0, Flags: 3)],
        [SystemCall.statx] = [new(Use.Read, 1, Folder: 0, Flags: 2)],
        [SystemCall.statfs] = [new(Use.Read, 0)],
        [SystemCall.access] = [new(Use.Read, 0)],
        [SystemCall.faccessat] = [new(Use.Read, 1, Folder: 0)],
        [SystemCall.faccessat2] = [new(Use.Read, 1, Folder: 0, Flags: 3)],
        [SystemCall.chdir] = [new(Use.Read, 0)],
        [SystemCall.getxattr] = [new(Use.Read, 0)],
        [SystemCall.lgetxattr] = [new(Use.Read, 0, Follows: false)],
        [SystemCall.listxattr] = [new(Use.Read, 0)],
        [SystemCall.llistxattr] = [new(Use.Read, 0, Follows: false)],

        [SystemCall.inotify_add_watch] = [new(Use.Change, 1)],
        [SystemCall.truncate] = [new(Use.Change, 0)],
        [SystemCall.chmod] = [new(Use.Change, 0)],
        [SystemCall.fchmodat] = [new(Use.Change, 1, Folder: 0)],
        [SystemCall.utime] = [new(Use.Change, 0)],
        [SystemCall.utimes] = [new(Use.Change, 0)],
        [SystemCall.futimesat] = [new(Use.Change, 1, Folder: 0)],
        [SystemCall.utimensat] = [new(Use.Change, 1, Folder: 0, Flags: 3)],
        [SystemCall.setxattr] = [new(Use.Change, 0)],
        [SystemCall.lsetxattr] = [new(Use.Change, 0, Follows: false)],
        [SystemCall.removexattr] = [new(Use.Change, 0)],
        [SystemCall.lremovexattr] = [new(Use.Change, 0, Follows: false)],

        [SystemCall.mkdir] = [new(Use.Create, 0)],
        [SystemCall.mkdirat] = [new(Use.Create, 1, Folder: 0)],
        [SystemCall.mknod] = [new(Use.Create, 0)],
        [SystemCall.mknodat] = [new(Use.Create, 1, Folder: 0)],
        [SystemCall.symlink] = [new(Use.Create, 1)],
        [SystemCall.symlinkat] = [new(Use.Create, 2, Folder: 1)],
        [SystemCall.link] = [new(Use.Change, 0, Follows: false), new(Use.Create, 1)],

        [SystemCall.unlink] = [new(Use.Remove, 0)],
        [SystemCall.unlinkat] = [new(Use.Remove, 1, Folder: 0)],
        [SystemCall.rmdir] = [new(Use.Remove, 0)],
        [SystemCall.rename] = [new(Use.Move, 0), new(Use.Remove, 1)],
        [SystemCall.renameat] = [new(Use.Move, 1, Folder: 0), new(Use.Remove, 3, Folder: 2)],
        [SystemCall.renameat2] = [new(Use.Move, 1, Folder: 0), new(Use.Remove, 3, Folder: 2)],
    };

    /// <summary>Calls that change an open file, even if it is open only for reading.</summary>
    private static readonly SystemCall[] Changes = [SystemCall.fchmod, SystemCall.fsetxattr, SystemCall.fremovexattr];

    private enum Use
    {
        Read,
        Change,

        /// <summary>Writes to a file or a device.</summary>
        Write,
        Create,
        Remove,
        Move,
    }

    public ProgramStarts Starts { get; } = new(files);

    public long? Answer(KernelCall call) => call.Name switch
    {
        SystemCall.open => Open(call, new(Use.Read, 0), call.Int(1)),
        SystemCall.openat => Open(call, new(Use.Read, 1, Folder: 0), call.Int(2)),
        SystemCall.creat => Open(call, new(Use.Read, 0), O_CREAT | Writes),
        SystemCall.linkat => Run(
            call,
            new(Use.Change, 1, Folder: 0, Follows: (call.Int(4) & AT_SYMLINK_FOLLOW) != 0),
            new(Use.Create, 3, Folder: 2)),
        SystemCall.readlink => ReadLink(call, new(Use.Read, 0, Follows: false)),
        SystemCall.readlinkat => ReadLink(call, new(Use.Read, 1, Folder: 0, Follows: false)),
        SystemCall.getcwd => Getcwd(call),
        SystemCall.chroot => Chroot(call),
        SystemCall.execve => Execve(call),

        // No file has to reach the real disk.
        SystemCall.sync => 0,
        var name when Paths.TryGetValue(name, out var paths) => Run(call, paths),
        var name when Changes.Contains(name) => IsOwn(call, call.Int(0)) ? call.Run() : -EROFS,
        _ => null,
    };

    private long Open(KernelCall call, PathArgument path, int flags)
    {
        path = path with { Follows = (flags & O_NOFOLLOW) == 0 && (flags & (O_CREAT | O_EXCL)) != (O_CREAT | O_EXCL) };
        var text = call.Tracee.ReadText(call.Arguments[path.Path]);
        if (text.Length == 0) return call.Run();
        var found = Find(call, path, text);
        var use = (flags & O_CREAT) != 0 && found.State is null ? Use.Create
            : (flags & Writes) != 0 ? Use.Write
            : Use.Read;
        if (use == Use.Read) found = files.ForListing(found);
        using var rights = new OwnerRights();
        return Prepare(call, path.Path, use, text, found, rights) is var error and not 0 ? -error : call.Run();
    }

    private long Run(KernelCall call, params ReadOnlySpan<PathArgument> paths)
    {
        string? first = null;
        using var rights = new OwnerRights();
        foreach (var path in paths)
        {
            // Without a path, a call means the open file itself.
            var text = call.Arguments[path.Path] == 0 ? "" : call.Tracee.ReadText(call.Arguments[path.Path]);
            if (text.Length == 0 && path is { Use: Use.Change, Folder: { } open } && !IsOwn(call, call.Int(open)))
                return -EROFS;
            if (text.Length == 0) continue;
            var found = Find(call, path, text);
            if (first is { } from && found.Error == 0 && !files.AreOnOneDisk(from, found.Path)) return -EXDEV;
            first = found.Path;
            if (Prepare(call, path.Path, path.Use, text, found, rights) is var error and not 0) return -error;
            if (call.AsksToWrite && IgnoresModes(call) && FileTable.Has(found.Path + "/") && found.State is { } state)
                return (call.Int(path.Path + 1) & X_OK) == 0 || (state.Mode & S_IXUSR) != 0 ? 0 : -EACCES;
        }

        return call.Run();
    }

    private long Execve(KernelCall call)
    {
        var text = call.Tracee.ReadText(call.Arguments[0]);
        return text.Length == 0 ? call.Run() : Starts.Run(call, Find(call, new(Use.Read, 0), text), text);
    }

    private FoundFile Find(KernelCall call, PathArgument path, string text)
    {
        var start = SandboxFiles.LinkOf(path.Folder is { } folder ? call.Int(folder) : AT_FDCWD);
        var meansLink = !path.Follows || (path.Flags is { } flags && (call.Int(flags) & AT_SYMLINK_NOFOLLOW) != 0);
        var follows = path.Use is Use.Read or Use.Change && (text.EndsWith('/') || !meansLink);
        var full = text.StartsWith('/') ? text : files.FullPath(call.Tracee, "", start) is ['/', ..] and var from ? $"{from}/{text}" : null;
        return full is null ? new FoundFile(EBADF) : files.Find(call.Thread, full, follows);
    }

    /// <summary>Copies what a call will change, and gives it the real path.</summary>
    /// <returns>The number of an error; 0 for none.</returns>
    private int Prepare(KernelCall call, int argument, Use use, string text, FoundFile found, OwnerRights rights)
    {
        if (found.Error != 0) return found.Error;
        if (call.AsksToWrite && files.IsReadOnly(found) && found.State is not null) return EROFS;
        if (use is Use.Move or Use.Remove && files.IsMountPoint(found)) return EBUSY;
        if (use == Use.Move && files.IsCopiedFolder(found)) return EXDEV;
        found = use switch
        {
            Use.Create when found.State is null => files.CopyWithFolder(found),
            Use.Remove or Use.Move => files.CopyWithFolder(found),

            // Neither a device nor what /proc says about the processes of the sandbox is a file of this machine.
            Use.Write when found.State is { IsDevice: true } or { IsNamedPipe: true } => found,
            Use.Write or Use.Change when KernelFiles.IsOfProcess(found.Path) => found,
            Use.Write or Use.Change when found.State is null && !found.IsOwn => new FoundFile(ENOENT),
            Use.Write or Use.Change => files.Copy(found),
            _ => found,
        };
        if (found.IsOwn && IgnoresModes(call)) Allow(call.Name, use, found, rights);
        return found.Error != 0 ? found.Error
            : call.TrySetPath(argument, text.EndsWith('/') ? found.Real + "/" : found.Real) ? 0
            : ENAMETOOLONG;
    }

    private static bool IgnoresModes(KernelCall call) => call.Thread.Process.Identity.Users.Effective == 0;

    private static void Allow(SystemCall call, Use use, FoundFile found, OwnerRights rights)
    {
        if (use is Use.Create or Use.Remove or Use.Move)
        {
            var folder = Path.GetDirectoryName(found.Real)!;
            rights.Add(folder, SandboxFiles.StateOf(folder), S_IWUSR | S_IXUSR);
        }
        else if (call is SystemCall.open or SystemCall.openat or SystemCall.creat or SystemCall.truncate)
        {
            rights.Add(found.Real, found.State, use == Use.Read ? S_IRUSR : S_IRUSR | S_IWUSR);
        }
    }

    /// <summary>Entrypoints use <c>chroot --userspec=USER /</c> only to change their user.</summary>
    private long Chroot(KernelCall call)
    {
        var text = call.Tracee.ReadText(call.Arguments[0]);
        var found = Find(call, new(Use.Read, 0), text);
        if (found.Error != 0) return -found.Error;
        if (text.Length == 0 || found.State is null) return -ENOENT;
        if (found.Path.Length == 0) return 0;
        call.Thread.Differs("chroot", "fails with ENOSYS");
        return -ENOSYS;
    }

    private bool IsOwn(KernelCall call, int descriptor) =>
        SandboxFiles.PathOf(call.Tracee, descriptor) is var real
        && (real is not ['/', ..] || real.StartsWith("/memfd:", StringComparison.Ordinal) || files.IsOwn(real));

    private long ReadLink(KernelCall call, PathArgument path)
    {
        var text = call.Tracee.ReadText(call.Arguments[path.Path]);
        if (text.Length == 0) return call.Run();
        var found = Find(call, path, text);
        if (found.State is null) return found.Error == 0 ? -ENOENT : -found.Error;
        return files.Read(call.Thread, found) is { } target ? call.GiveLink(path.Path + 1, target) : -EINVAL;
    }

    private long Getcwd(KernelCall call)
    {
        (ulong buffer, ulong size) = call.Arguments;
        var bytes = PathText.BytesOf(files.FullPath(call.Tracee, "") + "\0");
        if ((ulong)bytes.Length > size) return -ERANGE;
        return call.Tracee.Write(buffer, bytes) ? bytes.Length : -EFAULT;
    }

    /// <summary>An argument that is a path.</summary>
    /// <param name="Use">What the call does with it.</param>
    /// <param name="Path">Which argument it is.</param>
    /// <param name="Folder">Which one is the folder of a relative path; null for the working folder.</param>
    /// <param name="Flags">Which one can say that a link is not followed.</param>
    /// <param name="Follows">Whether a link at its end is followed, to read or change what is there.</param>
    private readonly record struct PathArgument(Use Use, int Path, int? Folder = null, int? Flags = null, bool Follows = true);
}
