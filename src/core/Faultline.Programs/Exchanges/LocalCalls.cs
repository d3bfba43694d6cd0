using Faultline.Programs.Disks;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sandboxes;
using static Faultline.Programs.Linux.SystemCall;

namespace Faultline.Programs.Exchanges;

/// <summary>A step by which a host changes data on its own disk.</summary>
/// <param name="Host">The host.</param>
/// <param name="Kind">The kind of the step.</param>
/// <param name="Path">Its file or its database, as the host sees it.</param>
/// <param name="Name">A name without ids, such as <c>COMMIT shop.db</c> or <c>CREATE uploads/*</c>.</param>
internal sealed record LocalCall(NodeId Host, LocalKind Kind, string Path, string Name)
{
    public bool IsSqlite => Kind is LocalKind.Write or LocalKind.Commit;
}

/// <summary>The kinds of <see cref="LocalCall"/>.</summary>
internal enum LocalKind
{
    /// <summary>The first change of a transaction of SQLite, if it has a rollback journal.</summary>
    Write,

    /// <summary>The commit of a transaction of SQLite that has changed something.</summary>
    Commit,

    /// <summary>A file is created, or emptied.</summary>
    Create,
    Rename,
    Remove,
    Sync,
}

/// <summary>Recognizes the commits of SQLite and the changes of files among the system calls of nodes.</summary>
/// <remarks>
/// It reads what SQLite writes, so it needs no symbols. Locks would be easier to see, but SQLite takes them under a
/// mutex: a thread that is held there would stop all others of its process, even those that only read.
/// </remarks>
internal sealed class LocalCalls
{
    private const int FrameHeader = 24, SmallestPage = 512, LargestPage = 65_536;

    private const string Log = "-wal", Journal = "-journal";

    /// <summary>The databases to which a process has written the first frame of a commit, but not the last.</summary>
    private readonly HashSet<(ulong Memory, string Path)> _committing = [];

    private readonly HashSet<(NodeId Host, string Path)> _databases = [];

    /// <summary>Gets or sets what is told of each call.</summary>
    public Action<LocalCall>? Called { get; set; }

    /// <summary>Gets those that wait for a call.</summary>
    public List<LocalTrap> Traps { get; } = [];

    /// <summary>Sees a system call before its handler does.</summary>
    /// <returns>The answer of a trap; null if the handler is to answer.</returns>
    public Answer? Meet(ProgramThread thread)
    {
        if (!thread.IsFirstTry || thread.Process.Host.Host.Id.IsClient) return null;
        var call = Recognize(thread);
        if (call is not null) Called?.Invoke(call);
        foreach (var trap in Traps)
        {
            if (trap.Meet(thread, call) is not { } answer) continue;
            var hasFailed = answer.Kind == AnswerKind.Value;
            if (hasFailed && call is not null) _committing.Remove((thread.Process.Memory, call.Path));
            return answer;
        }

        return null;
    }

    private static string? PathOfDescriptor(ProgramThread thread) =>
        thread.Process.Files[thread.Int(0)] is null
        && SandboxFiles.PathOf(thread.Tracee, thread.Int(0)) is ['/', ..] path && thread.Process.Host.IsOnDisk(path)
            ? thread.Sandbox.Files.PathOf(path)
            : null;

    private static LocalCall Create(ProgramThread thread, LocalKind kind, string path)
    {
        var file = kind is LocalKind.Write or LocalKind.Commit
            ? Names.Table(System.IO.Path.GetFileName(path))
            : Names.Stable(RealFile.NameOf(thread.Process.Host, path));
        var name = Names.Caption($"{kind.ToString().ToUpperInvariant()} {file}").Name;
        return new(thread.Process.Host.Host.Id, kind, path, name);
    }

    private static bool ReplacesContent(ProgramThread thread) =>
        FileTimes.FlagsOfOpen(thread) is var flags && (flags & O_CREAT) != 0 && (flags & (O_TRUNC | O_EXCL)) != 0;

    /// <summary>In the first page, the bytes 18 and 19 are 2 if the database has a log.</summary>
    private static bool IsFirstPageWithoutLog(ProgramThread thread)
    {
        Span<byte> start = stackalloc byte[20];
        thread.Tracee.Read(thread.Arguments[1], start);
        return start.StartsWith("SQLite format 3\0"u8) && start[18] == 1;
    }

    private LocalCall? Recognize(ProgramThread thread) => thread.Call switch
    {
        write or pwrite64 => OfWrite(thread),
        open or openat or creat when ReplacesContent(thread) => OfPath(thread, LocalKind.Create),
        rename or renameat or renameat2 => OfPath(thread, LocalKind.Rename),
        unlink => OfPath(thread, LocalKind.Remove),
        unlinkat when thread.Int(2) == 0 => OfPath(thread, LocalKind.Remove),
        fsync or fdatasync => OfSync(thread),
        _ => null,
    };

    private LocalCall? OfWrite(ProgramThread thread)
    {
        var count = thread.Arguments[2];
        if (count == FrameHeader) return OfFrame(thread);
        if (count is < SmallestPage or > LargestPage || !ulong.IsPow2(count)) return null;
        if (thread.Call == pwrite64 && thread.Arguments[3] != 0) return null;
        if (PathOfDescriptor(thread) is not { } path) return null;
        if (!path.EndsWith(Journal, StringComparison.Ordinal))
            return IsFirstPageWithoutLog(thread) ? OfDatabase(thread, LocalKind.Commit, path) : null;

        var isHeader = thread.Call == pwrite64 || FileInformation.Of(thread, thread.Int(0)).Position == 0;
        return isHeader ? OfDatabase(thread, LocalKind.Write, path[..^Journal.Length]) : null;
    }

    /// <summary>The last frame of a commit has the size of the database, where the others have zero.</summary>
    private LocalCall? OfFrame(ProgramThread thread)
    {
        if (PathOfDescriptor(thread) is not { } path || !path.EndsWith(Log, StringComparison.Ordinal)) return null;
        var database = (thread.Process.Memory, Path: path[..^Log.Length]);
        var isFirst = _committing.Add(database);
        if (thread.Tracee.Read<int>(thread.Arguments[1] + sizeof(int)) != 0) _committing.Remove(database);
        return isFirst ? OfDatabase(thread, LocalKind.Commit, database.Path) : null;
    }

    private LocalCall OfDatabase(ProgramThread thread, LocalKind kind, string path)
    {
        _databases.Add((thread.Process.Host.Host.Id, path));
        return Create(thread, kind, path);
    }

    private LocalCall? OfPath(ProgramThread thread, LocalKind kind)
    {
        var path = FileTimes.PathsOf(thread)[^1];
        return SandboxFiles.IsKernels(path) || IsOfSqlite(thread, path) ? null : Create(thread, kind, path);
    }

    private LocalCall? OfSync(ProgramThread thread)
    {
        if (PathOfDescriptor(thread) is not { } path || IsOfSqlite(thread, path)) return null;
        var state = SandboxFiles.StateOf(thread.Tracee.DescriptorLink(thread.Int(0)), follows: true);
        return state is { IsFile: true } ? Create(thread, LocalKind.Sync, path) : null;
    }

    private bool IsOfSqlite(ProgramThread thread, string path) =>
        _databases.Contains((thread.Process.Host.Host.Id, path)) || path.EndsWith(Log, StringComparison.Ordinal)
        || path.EndsWith(Journal, StringComparison.Ordinal) || path.EndsWith("-shm", StringComparison.Ordinal);
}
