using Faultline.Programs.Machines;

namespace Faultline.Programs.Probing;

/// <summary>Begins the probes of one tick one after another, so that each call has only one possible cause.</summary>
internal sealed class ProbeQueue(Machine machine)
{
    private const long PollInterval = Machine.Second / 200;

    /// <summary>After this time all remaining probes begin: one that hangs must not hold up the others.</summary>
    private const long MaxDelay = Machine.Second * 3 / 10;

    private readonly Queue<Probe> _due = [];
    private Probe? _running;
    private long _until;

    /// <summary>Begins the attempts that are due. Clients come last, because they can take long.</summary>
    public void BeginDue(IEnumerable<Probe> probes)
    {
        _due.Clear();
        foreach (var probe in probes.Where(static probe => probe.IsDue).OrderBy(static probe => probe.Host.Id.IsClient))
            _due.Enqueue(probe);
        _running = null;
        _until = machine.Now + MaxDelay;
        BeginNext();
    }

    private void BeginNext()
    {
        while (_due.Count > 0)
        {
            if (_running is { IsWaiting: true } && machine.Now < _until)
            {
                machine.After(PollInterval, BeginNext);
                return;
            }

            _running = _due.Dequeue();
            _running.BeginAttempt();
        }
    }
}
