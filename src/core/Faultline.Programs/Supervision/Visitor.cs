using Faultline.Programs.Machines;

namespace Faultline.Programs.Supervision;

/// <summary>Takes a <see cref="HostVisit"/> into a run. Up to its moment, the run is the one without it.</summary>
internal sealed class Visitor
{
    private readonly HostVisit _visit;
    private readonly ProgramHosts _hosts;
    private readonly Action _betweenTurns;
    private bool _hasArrived;

    /// <param name="visit">The visit.</param>
    /// <param name="hosts">The hosts of the run.</param>
    /// <param name="betweenTurns">Does what the run does after each turn, such as starting its clients.</param>
    public Visitor(HostVisit visit, ProgramHosts hosts, Action betweenTurns)
    {
        (_visit, _hosts, _betweenTurns) = (visit, hosts, betweenTurns);
        hosts.Machine.StopsAt = Math.Min(visit.At.Ticks, long.MaxValue / Machine.Tick) * Machine.Tick;
        if (visit.ArrivesBeforeCrash) hosts.Machine.BeforeCrash = BeforeCrash;
    }

    /// <summary>Gets whether the run has to end.</summary>
    public bool HasLeft => _hasArrived && _hosts.Machine.Debugger is not { IsAttached: true };

    /// <summary>Gets the thread at whose crash it has arrived; null if it has not.</summary>
    public (ProgramThread Thread, int Signal)? Crashing { get; private set; }

    /// <summary>Arrives if its time has come.</summary>
    public void BetweenTurns()
    {
        if (_hosts.Machine.Now >= _hosts.Machine.StopsAt) Arrive(null);
        _hosts.Machine.Debugger?.BetweenTurns();
    }

    /// <summary>Arrives now at the latest.</summary>
    /// <param name="failed">The host whose program has ended the run; null for none.</param>
    public void AfterRun(NodeId? failed) => _hosts.Do(() =>
    {
        Arrive(failed);
        _hosts.Machine.Debugger?.AfterRun();
    });

    /// <summary>Lets the run go on, also beyond its end.</summary>
    public void RunUntil(Func<bool> isDone) => _hosts.Run(TimeSpan.MaxValue, () =>
    {
        _betweenTurns();
        return isDone();
    });

    private void BeforeCrash(ProgramThread thread, int signal)
    {
        var host = thread.Process.Host.Host.Id;
        if (_hasArrived || (_visit.Host ?? host) != host) return;
        Crashing = (thread, signal);
        Arrive(host);
    }

    private void Arrive(NodeId? usual)
    {
        if (_hasArrived) return;
        _hasArrived = true;
        _visit.Arrive(new VisitedHost(this, _hosts.Programs[_visit.Host ?? usual ?? NodeId.Node(1)].Host));
    }
}
