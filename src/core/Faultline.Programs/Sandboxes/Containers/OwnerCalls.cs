using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes.Emulation;

namespace Faultline.Programs.Sandboxes.Containers;

/// <summary>
/// The calls of a container that create, rename, give away or describe files: they use its <see cref="Inodes"/>.
/// </summary>
internal static class OwnerCalls
{
    private const int SetsGroup = 0b10_000_000_000;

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
        if (call.Thread.Sandbox.Container is not { } container || !Container.Has(found)) return 0;
        if (container.MountAt(found) is { IsReadOnly: true }) return -EROFS;
        var (file, user, group) = (container.InodeAt(found), call.Int(first), call.Int(first + 1));
        file.Owner = (user == -1 ? file.Owner.User : user, group == -1 ? file.Owner.Group : group);
        return 0;
    }

    /// <summary>Gets what programs see of the file that a <c>stat</c> in any form has just found.</summary>
    /// <returns>
    /// Its owner. Unless it is the kernel's, also its disk, its number, and whether only the cache can have given it
    /// more names.
    /// </returns>
    public static ((int User, int Group) Owner, (DeviceNumber Device, ulong Number, bool IsOfCache)? Id) Describe(
        ProgramThread thread, Container container, ulong realNumber)
    {
        string Given(int argument) =>
            thread.Arguments[argument] == 0 ? "" : thread.Tracee.ReadText(thread.Arguments[argument]);
        var path = thread.Call switch
        {
            SystemCall.fstat => Resolve(thread, thread.Int(0), "", true),
            SystemCall.stat or SystemCall.lstat => Resolve(thread, AT_FDCWD, Given(0), thread.Call == SystemCall.stat),
            _ => Resolve(
                thread, thread.Int(0), Given(1),
                (thread.Int(thread.Call == SystemCall.statx ? 2 : 3) & AT_SYMLINK_NOFOLLOW) == 0),
        };
        var caller = thread.Process.Identity!.Owner;
        if (!Container.Has(path))
            return (path is ['/', ..] && !KernelFiles.IsOfProcess(path) ? default : caller, null);

        // Files in memory can have one name, but never one real number.
        var isInMemory = path!.StartsWith("/memfd:", StringComparison.Ordinal);
        var (inodes, inner, device) =
            container.Locate(isInMemory ? FormattableString.Invariant($"/memfd:{realNumber}") : path);
        var file = inodes[inner];
        return (isInMemory ? caller : file.Owner,
            (device, file.Number, !file.WasLinked && container.MountAt(path) is null));
    }

    /// <summary>Prepares to note what the call at which a thread stands does to names.</summary>
    /// <returns>What to do with its result, if that is no error; null for nothing.</returns>
    public static Action<long>? Follow(ProgramThread thread, Container container)
    {
        var arguments = thread.Tracee.Registers.Arguments;
        string? Entry(int? folder, int path) =>
            EntryOf(thread, folder is { } at ? (int)arguments[at] : AT_FDCWD, Text(thread, path));
        Action<long>? Open(int folder, int path, int flags) =>
            (flags & O_CREAT) == 0 || Resolve(thread, folder, Text(thread, path), true) is not null ? null
            : descriptor => Create(thread, container, Resolve(thread, (int)descriptor, "", true));
        Action<long> Make(string? path) => _ => Create(thread, container, path);
        return thread.Tracee.Registers.Call switch
        {
            SystemCall.open => Open(AT_FDCWD, 0, (int)arguments[1]),
            SystemCall.openat => Open((int)arguments[0], 1, (int)arguments[2]),
            SystemCall.creat => Open(AT_FDCWD, 0, O_CREAT),
            SystemCall.mkdir or SystemCall.mknod => Make(Entry(null, 0)),
            SystemCall.mkdirat or SystemCall.mknodat => Make(Entry(0, 1)),
            SystemCall.symlink => Make(Entry(null, 1)),
            SystemCall.symlinkat => Make(Entry(1, 2)),
            SystemCall.link => Link(container, Entry(null, 0), Entry(null, 1)),
            SystemCall.linkat => Link(
                container, Resolve(thread, (int)arguments[0], Text(thread, 1), (arguments[4] & AT_SYMLINK_FOLLOW) != 0),
                Entry(2, 3)),
            SystemCall.unlink or SystemCall.rmdir => Remove(container, Entry(null, 0)),
            SystemCall.unlinkat => Remove(container, Entry(0, 1)),
            SystemCall.rename => Rename(thread, container, Entry(null, 0), Entry(null, 1), exchanges: false),
            SystemCall.renameat or SystemCall.renameat2 => Rename(
                thread, container, Entry(0, 1), Entry(2, 3),
                thread.Tracee.Registers.Call == SystemCall.renameat2 && (arguments[4] & RENAME_EXCHANGE) != 0),
            _ => null,
        };
    }

    private static void Create(ProgramThread thread, Container container, string? path)
    {
        if (!Container.Has(path)) return;
        var (owner, folder) = (thread.Process.Identity!.Owner, Path.GetDirectoryName(path) ?? "/");
        if ((thread.Sandbox.Files.StateAt(folder)?.Mode & SetsGroup) > 0)
            owner.Group = container.InodeAt(folder).Owner.Group;
        var (inodes, inner, _) = container.Locate(path!);
        inodes.Create(inner, owner);
    }

    private static Action<long>? Link(Container container, string? from, string? to) =>
        !Container.Has(from) || !Container.Has(to) ? null : _ =>
        {
            var (inodes, path, _) = container.Locate(to!);
            inodes.Link(path, container.InodeAt(from!));
            inodes[path].WasLinked = true;
        };

    private static Action<long>? Remove(Container container, string? path) =>
        !Container.Has(path) ? null : _ => container.Locate(path!).Inodes.Remove(container.Locate(path!).Path);

    private static Action<long>? Rename(
        ProgramThread thread, Container container, string? from, string? to, bool exchanges) =>
        !Container.Has(from) || !Container.Has(to) ? null : _ =>
        {
            var (inodes, source, _) = container.Locate(from!);
            var target = container.Locate(to!).Path;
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
    private static string? Resolve(ProgramThread thread, int folder, string path, bool follows)
    {
        var (files, start) = (thread.Sandbox.Files, SandboxFiles.LinkOf(folder));
        return path != ""
            ? files.Resolve(thread, files.FullPath(thread.Tracee, path, start), follows || path.EndsWith('/'))
            : SandboxFiles.LinkTarget(thread.Tracee.ProcessFile(start)) is { } real ? files.PathOf(real)
            : null;
    }
}
