using Faultline.Programs.Machines;

namespace Faultline.Programs.Supervision;

/// <summary>Actions for later, which are cancelled together.</summary>
internal sealed class Timers(Machine machine)
{
    public bool AreCancelled { get; private set; }

    /// <summary>Does something after a time in nanoseconds, unless it is cancelled by then.</summary>
    public void After(long time, Action action) => machine.After(time, () =>
    {
        if (!AreCancelled) action();
    });

    /// <summary>Cancels all actions, also those that are added later, and returns timers that work.</summary>
    public Timers Renew()
    {
        AreCancelled = true;
        return new Timers(machine);
    }
}
