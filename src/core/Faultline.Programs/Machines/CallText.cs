using Faultline.Programs.Calls;
using static System.FormattableString;

namespace Faultline.Programs.Machines;

/// <summary>
/// Writes what threads do as lines like those of <c>strace</c>: time, host, program, thread and call.
/// </summary>
/// <remarks>
/// A call gets its result when its thread goes on, so it is the one that the program sees. If another line has come
/// between, the first one ends with dots, and the call is repeated. Nothing here changes the course of a run.
/// </remarks>
internal sealed class CallText
{
    private readonly Dictionary<int, ProgramThread> _threads = [];
    private readonly Dictionary<int, OpenCall> _calls = [];

    /// <summary>The call with which the last line ends, while that line is not finished.</summary>
    private OpenCall? _last;
    private ProgramThread? _answered;

    /// <summary>Writes the heading.</summary>
    public CallText(TextWriter writer)
    {
        Writer = writer;
        writer.WriteLine(OwnFiles.HeadingOfCalls);
        writer.Flush();
    }

    public TextWriter Writer { get; }

    /// <summary>A thread has been created.</summary>
    public void Add(ProgramThread thread) => _threads.Add(thread.Index, thread);

    /// <inheritdoc cref="CallLog.Add(long, int, LogEvent, long)"/>
    public void Add(int thread, LogEvent what, long value)
    {
        if (what == LogEvent.Result) return;
        var one = _threads[thread];
        if (what == LogEvent.Call)
        {
            var call = _calls[thread] = new OpenCall(CallWords.Of(one));
            Begin(one, call.Words);
            _last = call;
            return;
        }

        Begin(one, what switch
        {
            LogEvent.Signal => $"--- {CallWords.Signal((int)value)} ---",
            LogEvent.Thread when value == one.Process.OwnId => "+++ created a thread +++",
            LogEvent.Thread => Invariant($"+++ created process {value} +++"),
            LogEvent.Program => "+++ started +++",
            LogEvent.Exit => Invariant($"+++ exited with {value} +++"),
            _ => Invariant($"--- gives way in a loop{(value == 0 ? "" : Invariant($" at 0x{value:x}"))} ---"),
        });
        Writer.WriteLine();
    }

    /// <summary>The call of a thread is being answered, for the first time or again.</summary>
    public void BeforeAnswer(ProgramThread thread) => _answered = thread;

    /// <summary>That call has moved data with a certain hash.</summary>
    public void Add(ulong data)
    {
        if (_answered is not null && _calls.TryGetValue(_answered.Index, out var call))
            call.Data = StableHash.Mix(call.Data ?? StableHash.Start, data);
    }

    /// <summary>A thread is about to go on. If it was in a call, that gets its result.</summary>
    public void BeforeTurn(ProgramThread thread)
    {
        if (!_calls.Remove(thread.Index, out var call)) return;
        var hasResult = thread.State == RunState.Ready
            || (thread.State == RunState.AwaitsKernel && CallWords.ReturnsAtOnce(thread) && thread.FinishCall());
        if (call != _last) Begin(thread, $"... {call.Words}");
        Writer.Write(hasResult ? $" = {CallWords.Result(thread)}" : " = ?");
        if (call.Data is { } data) Writer.Write(Invariant($" #{data:x16}"));
        Writer.WriteLine();
        _last = null;
    }

    /// <summary>Ends the last line.</summary>
    public void EndLine()
    {
        if (_last is not null) Writer.WriteLine(" ...");
        _last = null;
    }

    private void Begin(ProgramThread thread, string words)
    {
        EndLine();
        var (now, process) = (thread.Machine.Now, thread.Process);
        Writer.Write(Invariant($"{now / Machine.Second}.{now % Machine.Second / Machine.Tick:0000000} "));
        Writer.Write(Invariant($"{process.Host.Name} {process.Name}[{thread.OwnId}] {words}"));
    }

    /// <summary>A call that has no result yet.</summary>
    private sealed class OpenCall(string words)
    {
        public string Words { get; } = words;

        /// <summary>Gets or sets a hash of the data that it has moved; null for none.</summary>
        public ulong? Data { get; set; }
    }
}
