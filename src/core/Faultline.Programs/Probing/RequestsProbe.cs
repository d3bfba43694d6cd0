using Faultline.Programs.Sessions;
using Faultline.Programs.Supervision;

namespace Faultline.Programs.Probing;

/// <summary>Sends some requests of the workload. It fails only at a server error, or without a response.</summary>
internal sealed class RequestsProbe(Supervisor node, IRequestLoop requests)
    : Probe(node, ProbeKind.Requests, "requests")
{
    public override bool IsWaiting => !requests.HasEnded;

    public override void Restart(TimeSpan now)
    {
        base.Restart(now);
        Abandon();
    }

    public override ProbeState StateOf(Standing standing) =>
        base.StateOf(standing) with { WasRefused = requests.WasRefused };

    protected override void Begin(TimeSpan now) => requests.Begin(Host.Host.Machine);

    protected override bool HasEnded(TimeSpan waited, out ProbeFailure? failure)
    {
        failure = requests.Failure is { } words ? new(Symptom.BadResponse, words) : null;
        return requests.HasEnded;
    }
}
