using System.Text;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Faults;

namespace Faultline.Programs.Stacks;

/// <summary>A thread that has just sent a call, with what its process prints.</summary>
/// <param name="thread">The thread, which it pauses.</param>
/// <param name="earlier">What the process has printed before.</param>
internal sealed class Sender(ProgramThread thread, string earlier)
{
    private readonly List<byte> _output = [];
    private Action? _resume = thread.Pause(new FaultEffect());
    private int? _lengthAtNextCall;
    private long _printedAt;

    public ProgramThread Thread => thread;

    public ProcessCode Code { get; } = new(thread);

    /// <summary>Gets the descriptor of its connection.</summary>
    public int Descriptor { get; } = thread.Int(0);

    /// <summary>Gets whether no call was made on that connection before, apart from its set-up.</summary>
    public bool IsFirstOnConnection { get; init; }

    /// <summary>Gets whether the same system call has sent another call before it.</summary>
    public bool IsInBatch { get; init; }

    public string EarlierOutput => earlier;

    /// <summary>Gets what the process has printed since the call.</summary>
    public string Output => Encoding.UTF8.GetString([.. _output]);

    /// <summary>Gets whether its host has gone on to another call, which is no retry.</summary>
    public bool HasMovedOn => _lengthAtNextCall is not null;

    public string OutputBeforeNextCall =>
        Encoding.UTF8.GetString([.. _output.Take(_lengthAtNextCall ?? _output.Count)]);

    /// <summary>Gets the time since the process has printed last.</summary>
    public TimeSpan Silence => TimeSpan.FromTicks((thread.Machine.Now - _printedAt) / Machine.Tick);

    public void Hear(byte[] output)
    {
        _output.AddRange(output);
        _printedAt = thread.Machine.Now;
    }

    public void MoveOn() => _lengthAtNextCall ??= _output.Count;

    public void Resume()
    {
        _resume?.Invoke();
        _resume = null;
    }

    /// <summary>Lets the thread go on with a signal, which it gets before its next instruction.</summary>
    public void Resume(int signal)
    {
        _ = Libc.Call(SystemCall.tgkill, thread.Process.Id, thread.Tracee.Id, signal);
        Resume();
    }
}
