using Faultline.Simulation.Clocks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Tracing;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Machines;

/// <summary>Whoever waits for a date wakes sooner or later when a fault sets the clock of its host.</summary>
internal sealed class DateJumps : WorldObserver
{
    private readonly ProgramHost _host;
    private readonly List<IntervalTimer> _timers = [];

    /// <summary>How far the clock had been set when it was last looked at, in nanoseconds.</summary>
    private long _offset;

    /// <param name="host">The host, on which nothing waits yet.</param>
    public DateJumps(ProgramHost host)
    {
        _host = host;
        _offset = ReadOffset();
        host.Machine.World.Observe(this);
    }

    public override bool WantsTrace => true;

    /// <summary>Notes whether a timer is set to a date.</summary>
    public void Follow(IntervalTimer timer, bool isSetToDate)
    {
        _timers.Remove(timer);
        if (isSetToDate) _timers.Add(timer);
    }

    public override void OnTrace(in TraceEntry entry)
    {
        if (entry.What is ClockJumpFault) _host.Machine.After(0, Examine);
    }

    internal override bool Wants(TraceKind kind) => kind is TraceKind.FaultBegan or TraceKind.FaultHealed;

    private void Examine()
    {
        var jump = ReadOffset() - _offset;
        if (jump == 0) return;
        _offset += jump;
        foreach (var timer in _timers) timer.OnJump(jump);
        foreach (var thread in _host.Machine.Threads)
        {
            if (thread.Process.Host == _host && thread is { IsWaiting: true, FollowsDate: true, Deadline: not 0 })
                thread.SetDeadline(Math.Max(1, thread.Deadline - jump));
        }
    }

    private long ReadOffset()
    {
        var (clock, now) = (_host.Host.Clock, _host.Machine.World.Events.Now);
        return (clock.Read(now).GetUtcNow().Ticks - SimulatedClock.Epoch.Ticks - clock.Timestamp(now)) * Machine.Tick;
    }
}
