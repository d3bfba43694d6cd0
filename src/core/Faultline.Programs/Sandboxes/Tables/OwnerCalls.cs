using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes.Containers;
using Faultline.Programs.Sandboxes.Emulation;

namespace Faultline.Programs.Sandboxes.Tables;

/// <summary>The calls that create, rename, give away or describe files, for the <see cref="FileTable"/>.</summary>
internal static class OwnerCalls
{
    /// <summary>Answers <c>chown</c> in all its forms. Nobody's rights are checked.</summary>
    public static long Chown(KernelCall call)
    {
        var (folder, path, first, follows) = call.Name switch
        {
            SystemCall.fchown => (call.Int(0), "", 1, true),
            SystemCall.fchownat => (call.Int(0), Text(call.Thread, 1), 2, (call.Int(4) & AT_SYMLINK_NOFOLLOW) == 0),
            _ => (AT_FDCWD, Text(call.Thread, 0), 1, call.Name == SystemCall.chown),
        };
        var meansOpen =
            call.Name == SystemCall.fchown || (call.Name == SystemCall.fchownat && (call.Int(4) & AT_EMPTY_PATH) != 0);
        if (path == "" && !meansOpen) return -ENOENT;
        if (call.Name == SystemCall.fchown && folder < 0) return -EBADF;
        if (Resolve(call.Thread, folder, path, follows) is not { } found) return path == "" ? -EBADF : -ENOENT;
        if (call.Name == SystemCall.fchown && (FileInformation.Of(call.Thread, folder).Flags & O_PATH) != 0)
            return -EBADF;
        if (!FileTable.Has(found)) return 0;
        var table = call.Thread.Sandbox.Table;
        if (table.MountAt(found) is { IsReadOnly: true } || (table as Container)?.Protects(found) == true)
            return -EROFS;
        var (file, user, group) = (table.InodeAt(found), call.Int(first), call.Int(first + 1));
        file.Owner = (user == -1 ? file.Owner.User : user, group == -1 ? file.Owner.Group : group);
        file.IsLent &= user == -1;
        (file.SetIdBits, file.Capabilities) = (0, null);
        file.TouchedAt = call.Thread.Clock.Date;
        return 0;
    }

    /// <summary>Gets the file that a <c>stat</c> in any form has just found, as <see cref="Resolve"/> does.</summary>
    public static string? PathOfStat(ProgramThread thread)
    {
        string Given(int argument) =>
            thread.Arguments[argument] == 0 ? "" : thread.Tracee.ReadText(thread.Arguments[argument]);
        return thread.Call switch
        {
            SystemCall.fstat => Resolve(thread, thread.Int(0), "", true),
            SystemCall.stat or SystemCall.lstat => Resolve(thread, AT_FDCWD, Given(0), thread.Call == SystemCall.stat),
            _ => Resolve(
                thread, thread.Int(0), Given(1),
                (thread.Int(thread.Call == SystemCall.statx ? 2 : 3) & AT_SYMLINK_NOFOLLOW) == 0),
        };
    }

    /// <summary>Gets what programs see of that file.</summary>
    /// <returns>Its owner and its disk, and the file unless it is the kernel's.</returns>
    public static ((int User, int Group) Owner, DeviceNumber Device, Inode? File) Describe(
        ProgramThread thread, string? path, ulong realNumber)
    {
        var (caller, table) = (thread.Process.Identity.Owner, thread.Sandbox.Table);
        if (!FileTable.Has(path))
            return (path is ['/', ..] && !KernelFiles.IsOfProcess(path) ? default : caller, table.DeviceOf(path), null);

        // Files in memory can have one name, but never one real number.
        var isInMemory = path!.StartsWith("/memfd:", StringComparison.Ordinal);
        var (inodes, inner, device) =
            table.Locate(isInMemory ? FormattableString.Invariant($"/memfd:{realNumber}{Inodes.Deleted}") : path);
        var isOwn = isInMemory || (inodes[inner].IsLent && caller == Identity.Usual.Owner);
        return (isOwn ? caller : inodes[inner].Owner, device, inodes[inner]);
    }

    /// <summary>Prepares to note what the call at which a thread stands does to names and attributes.</summary>
    /// <returns>What to do with its result, if that is no error; null for nothing.</returns>
    public static Action<long>? Follow(ProgramThread thread, FileTable table)
    {
        var arguments = thread.Tracee.Registers.Arguments;
        string? Entry(int? folder, int path) =>
            EntryOf(thread, folder is { } at ? (int)arguments[at] : AT_FDCWD, Text(thread, path));
        Action<long>? Open(int folder, int path, int flags) =>
            (flags & O_TMPFILE) == O_TMPFILE
            || ((flags & O_CREAT) != 0 && Resolve(thread, folder, Text(thread, path), true) is null)
                ? descriptor => Create(thread, table, Resolve(thread, (int)descriptor, "", true))
                : null;
        Action<long> Make(string? path) => _ => Create(thread, table, path);
        return thread.Tracee.Registers.Call switch
        {
            SystemCall.open => Open(AT_FDCWD, 0, (int)arguments[1]),
            SystemCall.openat => Open((int)arguments[0], 1, (int)arguments[2]),
            SystemCall.creat => Open(AT_FDCWD, 0, O_CREAT),
            SystemCall.mkdir or SystemCall.mknod => Make(Entry(null, 0)),
            SystemCall.mkdirat or SystemCall.mknodat => Make(Entry(0, 1)),
            SystemCall.symlink => Make(Entry(null, 1)),
            SystemCall.symlinkat => Make(Entry(1, 2)),
            SystemCall.link => Link(thread, table, Entry(null, 0), Entry(null, 1)),
            SystemCall.linkat => Link(
                thread, table,
                Resolve(thread, (int)arguments[0], Text(thread, 1), (arguments[4] & AT_SYMLINK_FOLLOW) != 0),
                Entry(2, 3)),
            SystemCall.unlink or SystemCall.rmdir => Remove(thread, table, Entry(null, 0)),
            SystemCall.unlinkat => Remove(thread, table, Entry(0, 1)),
            SystemCall.rename => Rename(thread, table, Entry(null, 0), Entry(null, 1), exchanges: false),
            SystemCall.renameat or SystemCall.renameat2 => Rename(
                thread, table, Entry(0, 1), Entry(2, 3),
                thread.Tracee.Registers.Call == SystemCall.renameat2 && (arguments[4] & RENAME_EXCHANGE) != 0),
            _ => AttributeCalls.Follow(thread),
        };
    }

    private static void Create(ProgramThread thread, FileTable table, string? path)
    {
        if (!FileTable.Has(path)) return;
        var (owner, folder) = (thread.Process.Identity.Owner, Path.GetDirectoryName(path) ?? "/");
        if ((thread.Sandbox.Files.StateAt(folder)?.Mode & S_ISGID) > 0)
            owner.Group = table.InodeAt(folder).Owner.Group;
        var (inodes, inner, _) = table.Locate(path!);
        inodes.Create(inner, new(owner)).CreatedAt = thread.Clock.Date;
    }

    private static Action<long>? Link(ProgramThread thread, FileTable table, string? from, string? to) =>
        !FileTable.Has(from) || !FileTable.Has(to) ? null : _ =>
        {
            var (inodes, path, _) = table.Locate(to!);
            inodes.Link(path, table.InodeAt(from!));
            inodes[path].WasLinked = true;
            inodes[path].TouchedAt = thread.Clock.Date;
        };

    private static Action<long>? Remove(ProgramThread thread, FileTable table, string? path) =>
        !FileTable.Has(path) ? null : _ =>
        {
            var (inodes, inner, _) = table.Locate(path!);
            inodes[inner].TouchedAt = thread.Clock.Date;
            inodes.Remove(inner);
        };

    private static Action<long>? Rename(
        ProgramThread thread, FileTable table, string? from, string? to, bool exchanges) =>
        !FileTable.Has(from) || !FileTable.Has(to) ? null : _ =>
        {
            var (inodes, source, _) = table.Locate(from!);
            var target = table.Locate(to!).Path;
            List<(string Path, Inode File)> Moved(string old, string now, string path) =>
            [
                (now, inodes[old]),
                .. (thread.Sandbox.Files.StateAt(path) is { IsFolder: true } ? inodes.Below(old) : [])
                    .Select(one => (now + one.Path, one.File)),
            ];
            var moves = Moved(source, target, to!);
            if (exchanges) moves.AddRange(Moved(target, source, from!));
            else inodes.Remove(target);
            foreach (var (path, file) in moves) inodes.Link(path, file);
            inodes[target].TouchedAt = inodes[source].TouchedAt = thread.Clock.Date;
        };

    private static string Text(ProgramThread thread, int argument) =>
        thread.Tracee.ReadText(thread.Tracee.Registers.Arguments[argument]);

    /// <summary>Gets the path without links of a name in a folder, whether it exists or not.</summary>
    private static string? EntryOf(ProgramThread thread, int folder, string path)
    {
        path = path.TrimEnd('/');
        var end = path.LastIndexOf('/') + 1;
        return Resolve(thread, folder, path[..end], true) is { } parent ? $"{parent.TrimEnd('/')}/{path[end..]}" : null;
    }

    /// <summary>
    /// Gets the path without links of a file; null if there is none. An empty one means the open file.
    /// </summary>
    public static string? Resolve(ProgramThread thread, int folder, string path, bool follows)
    {
        var (files, start) = (thread.Sandbox.Files, SandboxFiles.LinkOf(folder));
        return path != ""
            ? files.Resolve(thread, files.FullPath(thread.Tracee, path, start), follows || path.EndsWith('/'))
            : SandboxFiles.LinkTarget(thread.Tracee.ProcessFile(start)) is { } real ? files.PathOf(real)
            : null;
    }
}
