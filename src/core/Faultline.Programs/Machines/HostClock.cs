using Faultline.Simulation.Clocks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Machines;

/// <summary>The clocks of a host, which faults bend. All times are in nanoseconds.</summary>
/// <param name="machine">Has the true time.</param>
/// <param name="host">Has the faults of the clocks.</param>
internal sealed class HostClock(Machine machine, Host host)
{
    /// <summary>What a host shows when its power returns: the time that it takes to boot.</summary>
    private const long BootDuration = 10 * Machine.Second;

    private long _latest;

    /// <summary>How much of the time since the first boot has been forgotten in power losses.</summary>
    private long _forgotten;

    /// <summary>Gets the time since the host was switched on, as it shows it. Only a power loss sets it back.</summary>
    public long SinceBoot
    {
        get
        {
            var ticks = machine.Now / Machine.Tick;
            var time = Machine.BootTime + machine.Now + ((host.Clock.Timestamp(ticks) - ticks) * Machine.Tick);
            return _latest = Math.Max(_latest, time - _forgotten);
        }
    }

    /// <summary>Gets the time since 1970, as the host shows it.</summary>
    public long Date
    {
        get
        {
            var ticks = machine.Now / Machine.Tick;
            var error = host.Clock.Read(ticks).GetUtcNow() - SimulatedClock.True(ticks).GetUtcNow();
            return machine.Epoch + machine.Now + (error.Ticks * Machine.Tick);
        }
    }

    /// <summary>Gets the true time at which so much time will have passed on the host.</summary>
    public long After(long duration) =>
        machine.Now + (host.Clock.ToTrue(duration / Machine.Tick) * Machine.Tick) + (duration % Machine.Tick);

    /// <summary>The host has been switched on again.</summary>
    public void Boot()
    {
        _forgotten += SinceBoot - BootDuration;
        _latest = 0;
    }

    /// <summary>A program has read the clocks.</summary>
    /// <param name="sinceBoot">The time since the host was switched on that it has seen.</param>
    public void WasRead(long sinceBoot)
    {
        _latest = Math.Max(_latest, sinceBoot);
        if (!host.HasClockEffects) return;
        foreach (var effect in host.ClockEffects) effect.Add(EffectUnit.StepsWithWrongClock, 1);
    }
}
