using System.Globalization;
using System.Text;
using Faultline.Programs.Calls;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Files;

/// <summary>What the programs of a host have changed in files and not synced yet: a power loss takes it back.</summary>
/// <remarks>
/// Each file keeps its first changes, as many as the seed wants, and loses the later ones. A renamed file has its old name again, unless
/// anything was synced afterwards: file systems write their journal then. Not followed: memory maps, and files that were removed.
/// </remarks>
/// <param name="files">The files that the programs see.</param>
/// <param name="random">Chooses what survives.</param>
internal sealed class UnsyncedFiles(SandboxFiles files, Prng random) : IDisposable
{
    private const int Truncates = 0x200;
    private const int Appends = 0x400;
    private const int SyncsEachWrite = 0x1000;

    private readonly List<ChangedFile> _files = [];
    private readonly List<Rename> _renames = [];

    /// <summary>A program is about to make a system call.</summary>
    public void Observe(ProgramThread thread)
    {
        switch (thread.Call)
        {
            case SystemCall.Write or SystemCall.WriteBlocks or SystemCall.WriteAt or SystemCall.WriteBlocksAt:
                Write(thread);
                break;
            case SystemCall.Truncate when Find(thread, InformationOf(thread)) is { } file:
                file.Change(thread.Arguments[1], long.MaxValue);
                break;
            case SystemCall.TruncateAtPath:
                Find(files.Open(thread.ReadPath(0, null), SandboxFiles.ReadWrite))?.Change(thread.Arguments[1], long.MaxValue);
                break;
            case SystemCall.Allocate when Find(thread, InformationOf(thread)) is { } file:
                file.Change(0, 0);
                break;
            case SystemCall.Create:
            case SystemCall.Open when (thread.Int(1) & Truncates) != 0:
                Truncate(thread.ReadPath(0, null));
                break;
            case SystemCall.OpenAt when (thread.Int(2) & Truncates) != 0:
                Truncate(thread.ReadPath(1, 0));
                break;
            case SystemCall.Rename:
                Add(thread.ReadPath(0, null), thread.ReadPath(1, null));
                break;
            case SystemCall.RenameAt or SystemCall.RenameAtWithFlags:
                Add(thread.ReadPath(1, 0), thread.ReadPath(3, 2));
                break;
            case SystemCall.Sync or SystemCall.SyncContent:
                if (Known(InformationOf(thread)) is { } synced) Forget(synced);
                ForgetRenames();
                break;
            case SystemCall.SyncAll or SystemCall.SyncDisk:
                Dispose();
                break;
        }
    }

    /// <summary>Takes back what was not synced.</summary>
    /// <returns>The number of lost bytes.</returns>
    public long LosePower()
    {
        var lost = _files.Sum(file => file.Restore(random.Below(file.Changes.Count + 1)));
        foreach (var rename in Enumerable.Reverse(_renames)) rename.Restore();
        Dispose();
        return lost;
    }

    /// <summary>Forgets all changes.</summary>
    public void Dispose()
    {
        _files.ToList().ForEach(Forget);
        ForgetRenames();
    }

    private static string Own(SafeFileHandle handle, string kind) =>
        string.Create(CultureInfo.InvariantCulture, $"/proc/self/{kind}/{handle.DangerousGetHandle()}");

    private void Write(ProgramThread thread)
    {
        if (InformationOf(thread) is not { } information || (information.Flags & SyncsEachWrite) != 0) return;
        if (Find(thread, information) is not { } file) return;
        var isOfBlocks = thread.Call is SystemCall.WriteBlocks or SystemCall.WriteBlocksAt;
        var length = isOfBlocks
            ? thread.ReadBlocks(thread.Arguments[1], thread.Arguments[2]).Sum(static block => (long)block.Length)
            : (long)thread.Arguments[2];
        var place = (information.Flags & Appends) != 0 ? file.Length
            : thread.Call is SystemCall.WriteAt or SystemCall.WriteBlocksAt ? (long)thread.Arguments[3]
            : information.Position;
        file.Change((ulong)place, length);
    }

    /// <summary>Describes the file behind the first argument of a call; null if it is simulated or not open.</summary>
    private static FileInformation? InformationOf(ProgramThread thread) => thread.Process.Files[thread.Int(0)] is null
        ? FileInformation.Of(thread.Tracee.ProcessFile(string.Create(CultureInfo.InvariantCulture, $"fdinfo/{thread.Int(0)}")))
        : null;

    private ChangedFile? Known(FileInformation? information) => _files.Find(file => file.Id == information?.Id);

    /// <summary>Finds the file behind the first argument of a call; null if it is simulated or the kernel's.</summary>
    private ChangedFile? Find(ProgramThread thread, FileInformation? information)
    {
        if (information is null) return null;
        var link = thread.Tracee.ProcessFile(string.Create(CultureInfo.InvariantCulture, $"fd/{thread.Int(0)}"));
        return Known(information) ?? Find(SandboxFiles.OpenLink(link, SandboxFiles.ReadWrite), information);
    }

    private ChangedFile? Find(SafeFileHandle? handle, FileInformation? information = null)
    {
        if (handle is null) return null;
        if (!files.IsOnDisk(SandboxFiles.PathOf(handle)))
        {
            handle.Dispose();
            return null;
        }

        information ??= FileInformation.Of(Own(handle, "fdinfo"))!;
        var known = Known(information);
        if (known is null) _files.Add(known = new ChangedFile(information.Id, handle));
        else handle.Dispose();
        return known;
    }

    private void Truncate(string path) => Find(files.Open(path, SandboxFiles.ReadWrite))?.Change(0, long.MaxValue);

    private void Add(string from, string to)
    {
        if (PlaceOf(from) is not { } source) return;
        if (PlaceOf(to) is not { } target)
        {
            source.Folder.Dispose();
            return;
        }

        var former = File.Exists(target.Path) ? files.Open(to, SandboxFiles.FollowsNoLink) : null;
        _renames.Add(new Rename(source, target, former));
    }

    private Place? PlaceOf(string path) => files.Open(Path.GetDirectoryName(path) ?? "/", SandboxFiles.Folder) is { } folder
        ? new Place(folder, Path.GetFileName(path))
        : null;

    private void Forget(ChangedFile file)
    {
        file.Handle.Dispose();
        _files.Remove(file);
    }

    private void ForgetRenames()
    {
        foreach (var rename in _renames) rename.Dispose();
        _renames.Clear();
    }

    /// <summary>A file with changes.</summary>
    private sealed class ChangedFile(FileId id, SafeFileHandle handle)
    {
        public FileId Id { get; } = id;

        public SafeFileHandle Handle { get; } = handle;

        public long Length => RandomAccess.GetLength(Handle);

        /// <summary>Gets what was there before each change: the length of the file, and the bytes at a place.</summary>
        public List<(long Length, long Place, byte[] Content)> Changes { get; } = [];

        /// <summary>Keeps what a change will overwrite.</summary>
        public void Change(ulong place, long length)
        {
            var before = Length;
            var start = (long)Math.Min(place, (ulong)before);
            var content = new byte[Math.Min(length, before - start)];
            RandomAccess.Read(Handle, content, start);
            Changes.Add((before, start, content));
        }

        /// <summary>Takes back all changes except for the first ones.</summary>
        public long Restore(int kept)
        {
            long lost = 0;
            for (var i = Changes.Count - 1; i >= kept; i--)
            {
                var (length, place, content) = Changes[i];
                lost += Math.Max(content.Length, Length - length);
                RandomAccess.SetLength(Handle, length);
                RandomAccess.Write(Handle, content, place);
            }

            return lost;
        }
    }

    /// <summary>A file that has got another name.</summary>
    /// <param name="From">Its name before.</param>
    /// <param name="To">Its name now.</param>
    /// <param name="Former">The file that had this name before; null if there was none.</param>
    private sealed record Rename(Place From, Place To, SafeFileHandle? Former) : IDisposable
    {
        public void Restore()
        {
            if (!File.Exists(To.Path)) return;
            File.Move(To.Path, From.Path, overwrite: true);
            if (Former is null) return;
            var content = new byte[RandomAccess.GetLength(Former)];
            RandomAccess.Read(Former, content, 0);
            File.WriteAllBytes(To.Path, content);
        }

        public void Dispose()
        {
            From.Folder.Dispose();
            To.Folder.Dispose();
            Former?.Dispose();
        }
    }

    /// <summary>A name in a folder that is open.</summary>
    private sealed record Place(SafeFileHandle Folder, string Name)
    {
        /// <summary>Gets a path that means this place for the tracer.</summary>
        public string Path => $"{Own(Folder, "fd")}/{Name}";
    }

    /// <summary>A file system, and the number of a file in it.</summary>
    private readonly record struct FileId(long Mount, long Number);

    /// <summary>What the kernel says of an open file.</summary>
    private sealed record FileInformation(long Position, long Flags, FileId Id)
    {
        /// <summary>Reads it, with few system calls because each write of a program needs it.</summary>
        /// <returns>Null if the file is not open.</returns>
        public static FileInformation? Of(string path)
        {
            using var file = SandboxFiles.OpenLink(path, SandboxFiles.ReadOnly);
            if (file is null) return null;
            Span<byte> bytes = stackalloc byte[256];

            // The first lines are pos, flags, mnt_id and ino.
            var words = Encoding.ASCII.GetString(bytes[..RandomAccess.Read(file, bytes, 0)]).Split('\t', '\n');
            long Number(int line, int radix = 10) => Convert.ToInt64(words[(2 * line) + 1], radix);
            return new FileInformation(Number(0), Number(1, radix: 8), new FileId(Number(2), Number(3)));
        }
    }
}
