using Faultline.Programs.Supervision;

namespace Faultline.Programs.Probing;

/// <summary>Passes while the programs of a node run, are ready, and listen at the ports that they had.</summary>
/// <param name="node">The node.</param>
/// <param name="all">All nodes, because a port can move to another one with its role.</param>
internal sealed class ProcessProbe(Supervisor node, Supervisor[] all) : Probe(node, ProbeKind.Process, "process")
{
    private NodeRecovery _recovery = new(all, TimeSpan.Zero);

    public override void Restart(TimeSpan now)
    {
        base.Restart(now);
        _recovery = new NodeRecovery(all, now);
    }

    protected override void Begin(TimeSpan now)
    {
    }

    protected override bool HasEnded(TimeSpan waited, out ProbeFailure? failure)
    {
        failure = Host.Result is { } code
            ? new(Symptom.Exit, $"exits with code {code} and stays down")
            : _recovery.TroubleOf(Host) switch
            {
                NodeTrouble.Restarting => new(Symptom.Restarts, "exits and restarts again and again"),
                NodeTrouble.Unhealthy => HealthProbe.FailureOf(Host),
                not null when _recovery.MissingOf(Host).ToList() is [_, ..] ports =>
                    new(Symptom.ClosedPort, $"no longer listens on port {string.Join(" or ", ports)}"),
                not null => new(Symptom.NotReady, "does not get ready"),
                null => null,
            };
        return true;
    }
}
