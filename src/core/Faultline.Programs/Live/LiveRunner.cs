using Faultline.Programs.Machines;
using Faultline.Programs.Points;
using Faultline.Programs.Resources;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Live;

/// <summary>Lets all threads run at once on the real kernel, while the world's events follow the real clock.</summary>
/// <remarks>
/// The world still decides when faults strike, and carries the packets between hosts. Supervisors, probes and the
/// built-in client are the same code as in the simulator. Programs stop only at the few calls of
/// <see cref="LiveCalls"/>. They are traced, so the kernel ends them with this process.
/// </remarks>
internal sealed class LiveRunner : IRunner
{
    private readonly Machine _machine;
    private readonly CancellationToken _cancellation;
    private readonly DefaultLimits _defaults = new();

    /// <summary>The time of the monotonic clock at which the run has begun; null until then.</summary>
    private long? _origin;

    /// <summary>Makes the present thread the tracer of a machine that has no hosts yet.</summary>
    /// <exception cref="ProgramException">This machine does not allow it.</exception>
    public LiveRunner(Machine machine, LiveRun run, CancellationToken cancellation)
    {
        if (!machine.HasNamespaces) throw new ProgramException("the real kernel needs namespaces");
        StopSignals.TurnOff();
        (_machine, Options, _cancellation, Bell) = (machine, run, cancellation, new Doorbell());
        (Threads, machine.Live, machine.World.Threads) = (new LiveThreads(machine), this, new ThreadFaults(machine));
    }

    public LiveRun Options { get; }

    public Doorbell Bell { get; }

    public LiveThreads Threads { get; }

    public IReadOnlyCollection<string> Unrepeatable => [];

    public string? Warning => null;

    private static long RealNow => RealClock.SinceBoot.Ticks * Machine.Tick;

    /// <summary>Gives a new host its part.</summary>
    public LiveHost Add(ProgramHost host) => new(this, host);

    public ProgramEnd Run(long limit, Func<bool> isDone)
    {
        var origin = _origin ??= Begin();
        while (true)
        {
            CatchUp();
            if (isDone()) return ProgramEnd.Exited;
            if (_machine.Now >= limit) return ProgramEnd.TimeLimit;
            Threads.FollowPauses();
            if (_defaults.IsDue) _defaults.Look([.. _machine.Hosts]);

            // Each host has a timer, so there is always an event.
            Bell.Set(origin + Math.Min(limit, _machine.World.Events.NextTime * Machine.Tick));
            var (id, status) = Threads.AwaitStop();
            CatchUp();
            if (id == Bell.Id) Bell.Answer();
            else if (id > 0) Threads.Take(id, status);
        }
    }

    public void Kill(ProgramHost host)
    {
        Threads.Kill(host);
        foreach (var process in host.BuiltIn.ToList()) process.Take(SIGKILL);
        host.Live!.Ports.Look();
    }

    /// <summary>The real kernel switches threads.</summary>
    public void Follow(ThreadSchedule schedule)
    {
    }

    public void ThrowIfCancelled() => _cancellation.ThrowIfCancellationRequested();

    public void Dispose()
    {
        Bell.Dispose();
        foreach (var host in _machine.Hosts) host.Dispose();
    }

    private long Begin()
    {
        foreach (var host in _machine.Hosts) host.Live!.Begin();
        _machine.Epoch = LiveClock.RealDate;
        return RealNow;
    }

    private void CatchUp()
    {
        _machine.Now = Math.Max(_machine.Now, RealNow - _origin!.Value);
        _machine.RunWorld();
    }
}
