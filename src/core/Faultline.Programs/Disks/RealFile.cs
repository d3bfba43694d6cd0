using System.Runtime.InteropServices;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Disks;
using Microsoft.Win32.SafeHandles;
using static System.FormattableString;

namespace Faultline.Programs.Disks;

/// <summary>A file, folder or link of a sandbox, which the simulator holds so that it can change it back.</summary>
/// <remarks>It is open for writing only while a fault changes it: the kernel would not start it as a program.</remarks>
/// <param name="host">Its host.</param>
/// <param name="place">The file, opened with <c>O_PATH</c>. It must be the sandbox's own, or only be read.</param>
internal sealed partial class RealFile(ProgramHost host, SafeFileHandle place) : CachedFile, IDisposable
{
    private const string Deleted = " (deleted)";

    private SafeFileHandle _place = place;
    private SafeFileHandle? _reader;
    private SafeFileHandle? _writer;

    /// <summary>The time of its last change by a program, while the simulator changes it.</summary>
    private long? _date;

    public ProgramHost Host => host;

    public FileState State => SandboxFiles.StateOf(_place)!.Value;

    public override long Length => State is { IsFile: true } state ? state.Size : 0;

    public override bool IsFolder => State.IsFolder;

    /// <summary>Gets its path from the root of the sandbox; null if it has been removed.</summary>
    public string? Path => host.Sandbox.Files.PathOf(SandboxFiles.PathOf(_place)) is var path
        && !path.EndsWith(Deleted, StringComparison.Ordinal) ? path : null;

    /// <summary>Gets its path, from the program's folder if it is in there.</summary>
    public override string? Name => Path is { } path ? NameOf(host, path) : null;

    /// <summary>Gets the <see cref="Name"/> of the file at a path.</summary>
    public static string NameOf(ProgramHost host, string path) => path.Length == 0 ? "/"
        : SandboxFiles.IsIn(path, host.Folder) ? System.IO.Path.GetRelativePath(host.Folder, path)
        : path;

    /// <summary>
    /// Gets or sets what it held when the simulator last looked; null if no program writes to it through a map.
    /// </summary>
    public MappedPages? Map { get; set; }

    /// <summary>Gets the parts for which <c>fallocate</c> has reserved room, which the kernel shows as holes.</summary>
    public List<(long Start, long End)> Reserved { get; } = [];

    /// <summary>Gets or sets the last write: what it has replaced, and the number of its bytes.</summary>
    public (Overwritten Before, long Count)? LastWrite { get; set; }

    /// <summary>Gets the descriptors through which it has got writes that are not synced.</summary>
    public HashSet<(ProgramProcess Process, int Descriptor)> Writers { get; } = [];

    /// <summary>Gets those of them that have still to learn that another one's sync has failed.</summary>
    public HashSet<(ProgramProcess Process, int Descriptor)> Uninformed { get; } = [];

    /// <summary>Gets the number of the descriptor by which the tracer holds it.</summary>
    public long Place => _place.DangerousGetHandle();

    /// <summary>Gets the same descriptor, which a copy of this object has too up to <see cref="LetGo"/>.</summary>
    public SafeFileHandle Handle => _place;

    /// <summary>Gets the time of its last change by a program, in nanoseconds since 1970.</summary>
    public long Date => _date ?? (File.GetLastWriteTimeUtc(_place) - DateTime.UnixEpoch).Ticks * Machine.Tick;

    /// <summary>Gets a path that means it for the tracer.</summary>
    public string Link => Invariant($"/proc/self/fd/{Place}");

    /// <summary>No watcher may see it open or close: a restored run opens it at another time.</summary>
    private SafeFileHandle Reader
    {
        get
        {
            if (_reader is null) host.RealFiles.Watcher.Hide(() => _reader = Open(O_RDONLY));
            return _reader!;
        }
    }

    private SafeFileHandle Writer
    {
        get
        {
            KeepDate();
            return _writer ??= Open(O_WRONLY);
        }
    }

    public override void Read(long offset, Span<byte> bytes) => RandomAccess.Read(Reader, bytes, offset);

    public override void Write(long offset, ReadOnlySpan<byte> bytes) => RandomAccess.Write(Writer, bytes, offset);

    public override void Resize(long length) => RandomAccess.SetLength(Writer, length);

    public override void Remove(string name)
    {
        KeepDate();
        if (SandboxFiles.StateOf($"{Link}/{name}") is { IsFolder: true })
            Directory.Delete($"{Link}/{name}", recursive: true);
        else File.Delete($"{Link}/{name}");
    }

    /// <summary>
    /// Links the file if it has another name. The kernel links none that has lost its last one, so that is copied.
    /// </summary>
    public override void Restore(string name, CachedFile file)
    {
        var removed = (RealFile)file;
        Remove(name);
        if (LinkAt(AT_FDCWD, removed.Link, AT_FDCWD, $"{Link}/{name}", AT_SYMLINK_FOLLOW) != 0)
            new SavedFile(removed).Create(this, name);
        if (OpenEntry(name) is { } again) removed.Become(again);
    }

    public override void Move(string name, FolderEntry target, bool exchanges)
    {
        var folder = (RealFile)target.Folder;
        KeepDate();
        folder.KeepDate();
        _ = RenameAt(AT_FDCWD, $"{Link}/{name}", AT_FDCWD, $"{folder.Link}/{target.Name}",
            exchanges ? RENAME_EXCHANGE : 0);
    }

    /// <summary>Opens what has a name in this folder, without following a link; null if there is nothing.</summary>
    public SafeFileHandle? OpenEntry(string name) => SandboxFiles.OpenLink($"{Link}/{name}", O_PATH | O_NOFOLLOW);

    /// <inheritdoc cref="OpenEntry"/>
    public RealFile? Entry(string name) => OpenEntry(name) is { } entry ? new RealFile(host, entry) : null;

    /// <summary>Gets the parts of a range that are no holes.</summary>
    public List<(long Start, long End)> DataIn(long start, long end)
    {
        var (parts, file) = (new List<(long, long)>(), Reader.DangerousGetHandle());
        while (start < end && Libc.Call(SystemCall.lseek, file, start, SEEK_DATA) is var data and >= 0 && data < end)
        {
            start = Math.Min(Libc.Call(SystemCall.lseek, file, data, SEEK_HOLE), end);
            parts.Add((data, start));
        }

        return parts;
    }

    /// <summary>Gets for how many bytes of a range the disk has to find room.</summary>
    public long RoomFor(long start, long end)
    {
        var (missing, next) = (0L, start);
        foreach (var part in DataIn(start, end).Concat(Reserved).Append((Start: end, End: end)).Order())
        {
            missing += Math.Max(0, Math.Min(part.Start, end) - next);
            next = Math.Max(next, part.End);
        }

        return missing;
    }

    /// <summary>Notes that the room for a range has been reserved, or given back.</summary>
    public void Reserve(long start, long end, bool isReserved)
    {
        var touched = Reserved.FindAll(part => part.Start <= end && part.End >= start);
        Reserved.RemoveAll(touched.Contains);
        touched.Add((start, end));
        var (first, last) = (touched.Min(static part => part.Start), touched.Max(static part => part.End));
        Reserved.AddRange(isReserved ? [(first, last)] : [(first, start), (end, last)]);
        Reserved.RemoveAll(static part => part.Start == part.End);
    }

    /// <summary>A sync has ended. Linux reports a failure once to each descriptor, whichever sync has met it.</summary>
    /// <returns>Whether this sync reports one.</returns>
    public bool Reports(bool hasFailed, (ProgramProcess Process, int Descriptor) asker)
    {
        if (hasFailed) Uninformed.UnionWith(Writers);
        if (Writes.Count == 0) Writers.Clear();
        return Uninformed.Remove(asker) || hasFailed;
    }

    /// <summary>Gets whether it has had writers since its last sync, and each has closed its descriptor.</summary>
    public bool IsClosedByWriters => Writers.Count > 0 && Writers.All(writer =>
        writer.Process.Threads is not [.., var one]
        || SandboxFiles.StateOf(one.Tracee.DescriptorLink(writer.Descriptor), follows: true)?.Id != State.Id);

    /// <summary>Sets the time of its last change.</summary>
    public void SetDate(long date) => FileTimes.Set(Host.Machine, _place, date);

    /// <summary>Holds it by another name from now on, or holds the copy that has taken its place.</summary>
    public void Become(SafeFileHandle other)
    {
        Dispose();
        _place = other;
    }

    /// <summary>Holds nothing from now on, because its descriptors belong to the run of which this is a copy.</summary>
    /// <returns>The <see cref="Handle"/> that it had.</returns>
    public SafeFileHandle LetGo()
    {
        var former = _place;
        (_place, _reader, _writer, _date) = (new SafeFileHandle(), null, null, null);
        _place.Dispose();
        return former;
    }

    /// <summary>The simulator has made its changes, which leave no trace in the time of the file.</summary>
    public void EndChanges()
    {
        _writer?.Dispose();
        if (_date is { } date) SetDate(date);
        (_writer, _date) = (null, null);
    }

    public void Dispose()
    {
        EndChanges();
        if (_reader is not null) host.RealFiles.Watcher.Hide(_reader.Dispose);
        _place.Dispose();
        _reader = null;
    }

    protected override bool HasBlocks(long start, long end) =>
        Libc.Call(SystemCall.lseek, Reader.DangerousGetHandle(), start, SEEK_HOLE) >= end;

    [LibraryImport("libc", EntryPoint = "linkat", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int LinkAt(int folder, string path, int newFolder, string newPath, int flags);

    [LibraryImport("libc", EntryPoint = "renameat2", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int RenameAt(int folder, string path, int newFolder, string newPath, int flags);

    private void KeepDate() => _date = Date;

    /// <summary>A program can write to a file whose mode allows nothing, if it has opened it before.</summary>
    private SafeFileHandle Open(int flags)
    {
        if (SandboxFiles.OpenLink(Link, flags) is { } open) return open;
        var mode = State.Mode & ~S_IFMT;
        SavedFile.SetMode(Link, (int)(UnixFileMode.UserRead | UnixFileMode.UserWrite));
        var forced = SandboxFiles.OpenLink(Link, flags);
        SavedFile.SetMode(Link, mode);
        return forced ?? throw new ProgramException(
            $"{Name} of {host.Host.Id} cannot be opened for a fault of its disk");
    }
}
