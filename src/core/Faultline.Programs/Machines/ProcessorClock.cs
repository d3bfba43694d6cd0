namespace Faultline.Programs.Machines;

/// <summary>The virtual time for which a thread or a process has run, in nanoseconds.</summary>
/// <param name="machine">The simulation.</param>
internal sealed class ProcessorClock(Machine machine)
{
    private readonly List<(long Due, Action Action)> _timers = [];

    public long Time { get; private set; }

    /// <summary>Gets how much more it must run until something is due.</summary>
    public long UntilDue => _timers.Count == 0 ? long.MaxValue : _timers.Min(static timer => timer.Due) - Time;

    public void Add(long time)
    {
        Time += time;
        for (var i = 0; i < _timers.Count; i++)
        {
            if (_timers[i].Due > Time) continue;

            // The thread is in the middle of its turn.
            machine.After(0, _timers[i].Action);
            _timers.RemoveAt(i--);
        }
    }

    /// <summary>Does something when it shows a time.</summary>
    public void At(long due, Action action)
    {
        _timers.Add((due, action));
        Add(0);
    }
}
