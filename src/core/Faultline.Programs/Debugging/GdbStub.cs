using System.Globalization;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using static System.FormattableString;

namespace Faultline.Programs.Debugging;

/// <summary>
/// Lets gdb look into one process, and stop it (the appendix "Remote Serial Protocol" of its manual).
/// </summary>
/// <remarks>
/// While gdb has the word, the tracer only answers it, so all hosts and virtual time stand still. A breakpoint or a
/// step does not end the thread's turn, so the run takes the course that it has without gdb.
/// </remarks>
/// <param name="gdb">The connection.</param>
/// <param name="process">The process.</param>
internal sealed class GdbStub(GdbConnection gdb, ProgramProcess process)
{
    private const string Done = "OK", Failed = "E01", Unknown = "";

    /// <summary>gdb has numbers of its own for two of the signals that it is told of.</summary>
    private const int Interrupted = 2, GdbBusError = 10, GdbBadCall = 12;

    private readonly Breakpoints _breakpoints = new();
    private readonly ulong _memory = process.Memory;
    private ProgramThread? _chosen;
    private ProgramThread? _stepping;
    private string _stop = "";

    /// <summary>Gets whether gdb is still there, and its process too.</summary>
    public bool IsAttached { get; private set; } = true;

    private IEnumerable<ProgramThread> Threads => process.Threads.Where(static one => one.State != RunState.Zombie);

    private Tracee Memory => Threads.First().Tracee;

    /// <summary>Answers gdb, which has just connected, until it lets the run go on.</summary>
    /// <param name="thread">The thread that it sees first; null for the first one.</param>
    /// <param name="signal">The signal that is about to end that thread; 0 for none.</param>
    public void Begin(ProgramThread? thread, int signal)
    {
        Note(thread ?? Threads.First(), signal);
        Serve();
    }

    /// <summary>Gets whether a thread executes only one instruction when it goes on.</summary>
    public bool Steps(ProgramThread thread) => thread == _stepping;

    /// <summary>A trap has stopped a thread of any process.</summary>
    /// <returns>Whether it was gdb's. The thread then goes on as if nothing had happened.</returns>
    public bool TryTake(ProgramThread thread)
    {
        var isWatched = thread.Process == process && process.Memory == _memory;
        if (Steps(thread)) Stop(thread, SIGTRAP);
        else if (!_breakpoints.TryTake(thread, isWatched)) return false;
        else if (isWatched) Stop(thread, SIGTRAP, "swbreak:;");
        return true;
    }

    /// <summary>A signal is about to end a thread of any process.</summary>
    public void BeforeCrash(ProgramThread thread, int signal)
    {
        if (thread.Process == process) Stop(thread, signal);
    }

    /// <summary>Lets the simulator step a thread by itself, which a breakpoint would confuse.</summary>
    public T WithoutBreakpoints<T>(ProgramThread thread, Func<T> work)
    {
        if (thread.Process != process) return work();
        _breakpoints.Write(thread.Tracee, areSet: false);
        var result = work();
        _breakpoints.Write(thread.Tracee, areSet: true);
        return result;
    }

    /// <summary>Tells gdb of the end of its process, or stops for it on request.</summary>
    public void BetweenTurns()
    {
        if (!IsAttached) return;
        if (process.HasEnded || process.Memory != _memory)
        {
            gdb.Say($"At {Time()} {(process.HasEnded ? "the process has ended" : "the process runs another program")}.");
            gdb.Send(process.FatalSignal != 0
                ? Invariant($"X{NumberOf(process.FatalSignal):x2}")
                : Invariant($"W{process.ExitCode:x2}"));
            IsAttached = false;
        }
        else if (gdb.WantsToStop())
        {
            Stop(Threads.First(), Interrupted);
        }
    }

    /// <summary>The run is over. gdb can look until it ends, but not go on.</summary>
    public void AfterRun()
    {
        for (BetweenTurns(); IsAttached; Stop(Threads.First(), 0)) gdb.Say($"The run has ended, at {Time()}.");
    }

    private static int NumberOf(int signal) =>
        signal switch { SIGBUS => GdbBusError, SIGSYS => GdbBadCall, _ => signal };

    private static ulong Number(string digits) =>
        ulong.TryParse(digits, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var number) ? number : 0;

    private static string IdOf(ProgramThread thread) => Invariant($"{thread.OwnId:x}");

    private string Time() => Invariant($"{process.Machine.Now / (decimal)Machine.Second:0.000000} s");

    private ProgramThread? Find(string id) => Threads.FirstOrDefault(thread => IdOf(thread) == id);

    private void Note(ProgramThread thread, int signal, string reason = "") => (_chosen, _stepping, _stop) =
        (thread, null, Invariant($"T{NumberOf(signal):x2}thread:{IdOf(thread)};{reason}"));

    private void Stop(ProgramThread thread, int signal, string reason = "")
    {
        if (!IsAttached) return;
        Note(thread, signal, reason);
        gdb.Send(_stop);
        Serve();
    }

    private void Serve()
    {
        while (gdb.Receive() is { } packet and not ("k" or ['D', ..] or ['v', 'K', ..]))
        {
            if (packet.Split(';') is ["vCont", .. var actions])
            {
                var step = Array.Find(actions, static action => action is ['s' or 'S', ..])?.Split(':');
                _stepping = step is [_, var id] ? Find(id) : step is null ? null : _chosen;
                return;
            }

            gdb.Send(Answer(packet));
        }

        gdb.Send(Done);
        IsAttached = false;
    }

    private string Answer(string packet) => packet.Split(',', ':') switch
    {
        ["?"] => _stop,
        ["qSupported", ..] =>
            Invariant($"PacketSize={GdbConnection.MaxPacket:x};qXfer:auxv:read+;swbreak+;vContSupported+"),
        ["vCont?"] => "vCont;c;C;s;S",
        ["qAttached", ..] => "1",
        ["qC"] => $"QC{IdOf(_chosen!)}",
        ["qfThreadInfo"] => $"m{string.Join(',', Threads.Select(IdOf))}",
        ["qsThreadInfo"] => "l",
        ["qThreadExtraInfo", var id] when Find(id) is { } thread =>
            GdbConnection.Hex(File.ReadAllText(thread.Tracee.ProcessFile("comm")).TrimEnd()),
        ["qXfer", "auxv", "read", _, var start, var length] =>
            GdbConnection.Part(process.Start!.EntryBytes(), Number(start), Number(length)),
        ["qRcmd", var command] => GdbConnection.Hex(
            command == GdbConnection.Hex("time") ? $"{Time()}\n" : "There is only `monitor time`.\n"),
        [['H', var use, .. var id]] => Choose(use, id),
        [['T', .. var id]] => Find(id) is null ? Failed : Done,
        ["g"] => DebugRegisters.Own.ForGdb(_chosen!.Tracee),

        // Most threads are in a call that the simulator has yet to answer.
        [['G' or 'P', ..], ..] => Failed,
        [['m', .. var address], var length] => Read(Number(address), Number(length)),
        [['M', .. var address], _, var digits] => Write(Number(address), Convert.FromHexString(digits)),
        ["Z0", var address, ..] => _breakpoints.Add(Memory, Number(address)) ? Done : Failed,
        ["z0", var address, ..] => Remove(Number(address)),
        _ => Unknown,
    };

    private string Choose(char use, string id)
    {
        if (use == 'g' && Find(id) is { } thread) _chosen = thread;
        return Done;
    }

    private string Read(ulong address, ulong length)
    {
        var bytes = new byte[Math.Min(length, GdbConnection.MaxPacket / 2)];
        return Memory.Read(address, bytes) is var read and > 0 ? Convert.ToHexStringLower(bytes, 0, read) : Failed;
    }

    private string Write(ulong address, byte[] bytes) => Memory.Write(address, bytes) ? Done : Failed;

    private string Remove(ulong address)
    {
        _breakpoints.Remove(Memory, address);
        return Done;
    }
}
