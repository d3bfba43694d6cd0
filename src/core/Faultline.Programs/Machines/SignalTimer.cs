using System.Runtime.InteropServices;
using Faultline.Programs.Calls;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Machines;

/// <summary>
/// A timer that sends a signal (<c>timer_create</c>). While that is pending, it only counts overruns.
/// </summary>
internal sealed class SignalTimer
{
    private readonly ProgramProcess _process;
    private readonly Message _message;
    private bool _hasSent;

    /// <summary>The overruns of the signal that it has sent last, and of the one before.</summary>
    private (long Last, long Before) _overruns;

    /// <param name="process">Its process.</param>
    /// <param name="clock">The clock that it follows.</param>
    /// <param name="id">Its number.</param>
    /// <param name="signal">The signal; 0 for none.</param>
    /// <param name="value">A value that comes with it.</param>
    public SignalTimer(ProgramProcess process, ProgramClock clock, int id, int signal, ulong value)
    {
        (_process, _message) = (process, new Message(signal, 0, SI_TIMER, 0, id, 0, value));
        Time = new IntervalTimer(clock, Fire);
    }

    public IntervalTimer Time { get; }

    /// <summary>Gets the only thread that gets the signal; null for any of the process.</summary>
    public ProgramThread? Receiver { get; init; }

    /// <summary>Gets how often it was due in vain while its last delivered signal was pending.</summary>
    public int Overruns => (int)Math.Min(int.MaxValue, IsPending ? _overruns.Before : _overruns.Last);

    private bool IsPending => _hasSent
        && (SignalMasks.Read((Receiver ?? _process.Threads[0]).Tracee).Pending & Signals.Bit(_message.Signal)) != 0;

    private unsafe void Fire(long times)
    {
        if (_message.Signal == 0 || Receiver is { State: RunState.Ended }) return;
        if (IsPending)
        {
            _overruns.Last += times;
            return;
        }

        (_hasSent, _overruns) = (true, (times - 1, _overruns.Last));
        var message = _message;
        _ = Receiver is { } thread
            ? Libc.Call(SystemCall.rt_tgsigqueueinfo, _process.Id, thread.Tracee.Id, message.Signal, (long)&message)
            : Libc.Call(SystemCall.rt_sigqueueinfo, _process.Id, message.Signal, (long)&message);
        SignalCalls.Arrive(_process, Receiver);
    }

    /// <summary>The kernel's <c>siginfo_t</c> for a timer.</summary>
    [StructLayout(LayoutKind.Sequential, Size = Signals.InformationSize)]
    private readonly record struct Message(
        int Signal, int Error, int Origin, int Padding, int Id, int Overruns, ulong Value);
}
