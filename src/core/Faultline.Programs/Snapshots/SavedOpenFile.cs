using System.Globalization;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Snapshots;

/// <summary>A file as it has been opened once, with its position. Several descriptors can refer to it.</summary>
/// <remarks>Behind most simulated files is a real one of the same kind, which has no state.</remarks>
internal sealed class SavedOpenFile
{
    private const string Anonymous = "anon_inode:";

    /// <summary>These have had their effect, or cannot be given again.</summary>
    private static readonly long Spent = O_CLOEXEC | O_NOFOLLOW | O_CREAT | O_EXCL | O_TRUNC | O_ASYNC | O_TMPFILE;

    private readonly string _kind;
    private readonly FileReference _file;
    private readonly DescriptorState _state;

    /// <summary>Describes the file behind a descriptor.</summary>
    /// <exception cref="SnapshotException">No snapshot can hold it.</exception>
    public SavedOpenFile(ProgramProcess process, DescriptorState state, SavedFiles files)
    {
        var (path, link) = (state.Path, process.Leader!.Tracee.DescriptorLink(state.Number));
        _state = state;
        _kind = path.StartsWith('/') ? ""
            : path.StartsWith(Anonymous, StringComparison.Ordinal) ? path[Anonymous.Length..].Trim('[', ']')
            : path.Split(':')[0];
        var inner = process.Host.Sandbox.Files.PathOf(path);
        if (_kind is not ("" or "socket" or "pipe" or "eventfd" or "eventpoll" or "timerfd" or "signalfd" or "inotify"))
            throw SnapshotException.Of(process, $"has a {_kind} open", isPassing: _kind == "pidfd");
        if (process.Files[state.Number] is Files.Terminal) throw SnapshotException.Of(process, "has a terminal open");
        if (Sandboxes.Emulation.KernelFiles.IsOfProcess(inner))
            throw SnapshotException.Of(process, $"has {inner} open", isPassing: true);
        if (state.Position is > 0 and < int.MaxValue && SandboxFiles.StateOf(link, follows: true) is { IsFolder: true })
            throw SnapshotException.Of(process, $"is listing {inner}", isPassing: true);
        if (_kind == "") _file = files.Hold(process.Host.Sandbox, link);
    }

    /// <summary>Lets the keeper open it again.</summary>
    /// <returns>Its descriptor there.</returns>
    public long Open(Launcher keeper, RestoredFiles files)
    {
        var flags = _state.Flags & ~Spent;

        // Programs can ask for this flag.
        var link = _file.Nameless is not null ? 0 : (flags & O_PATH) != 0 ? O_NOFOLLOW : _state.Flags & O_NOFOLLOW;
        var descriptor = files.Keep(_kind switch
        {
            "socket" => keeper.Must(SystemCall.socket, (long)AF_UNIX, SOCK_DGRAM),
            "pipe" => keeper.OpenPipe(writes: (flags & O_ACCMODE) != O_RDONLY),
            "eventfd" => keeper.Must(SystemCall.eventfd2),
            "eventpoll" => keeper.Must(SystemCall.epoll_create1),
            "timerfd" => keeper.Must(SystemCall.timerfd_create, CLOCK_MONOTONIC),
            "signalfd" => keeper.Must(SystemCall.signalfd4, -1, keeper.Put(_state.Signals), sizeof(ulong)),
            "inotify" => keeper.Must(SystemCall.inotify_init1),

            // A named pipe would wait for its other end.
            _ => files.Open(keeper, _file, flags | O_NONBLOCK | link),
        });
        if ((flags & O_PATH) != 0) return descriptor;

        // Programs read these flags back, also those that have no effect. The keeper's file has no owner to signal.
        keeper.Queue(SystemCall.fcntl, descriptor, F_SETFL, _state.Flags);
        if (_state.Position != 0) keeper.Queue(SystemCall.lseek, descriptor, _state.Position, SEEK_SET);
        return descriptor;
    }
}

/// <summary>What the kernel says of a descriptor.</summary>
/// <param name="Number">The descriptor.</param>
/// <param name="Path">What it refers to, as the kernel names that to the tracer.</param>
/// <param name="Lines">The words of each line of its <c>fdinfo</c>.</param>
internal sealed record DescriptorState(int Number, string Path, string[][] Lines)
{
    public long Position => long.Parse(Lines[0][1], CultureInfo.InvariantCulture);

    public long Flags => Convert.ToInt64(Lines[1][1], 8);

    /// <summary>Gets those that a <c>signalfd</c> reads.</summary>
    public ulong Signals => Convert.ToUInt64(Array.Find(Lines, static line => line[0] == "sigmask:")![1], 16);

    /// <summary>Gets its locks as in <c>/proc/locks</c>, from their kind on.</summary>
    public IEnumerable<string[]> Locks =>
        Lines.Where(static line => line[0] == "lock:").Select(static line => line[2..]);

    public static DescriptorState Of(Tracee process, int number) => new(
        number, SandboxFiles.PathOf(process, number) ?? "",
        Array.ConvertAll(
            KernelText.Of(process, FormattableString.Invariant($"fdinfo/{number}")).TrimEnd().Split('\n'),
            static line => line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries)));
}
