using Faultline.Simulation.Networks;

namespace Faultline.Maelstrom.Labs;

/// <summary>A linearizable store that goes on with any majority.</summary>
internal sealed class ReplicatedStoreWorkload : StoreWorkload
{
    public override string Name => "lab-paxos-store";

    public override int Timeout => Majority.Timeout;

    public override LatencyDistribution Latency => Majority.Latency;

    protected override string Liveness => Majority.Liveness;

    protected override IEnumerable<LabRule> Safety => [Linearizable];

    /// <summary>A proposer that loses to a rival cannot always retry safely, so it may respond with an error.</summary>
    protected override bool MustSucceed(LabHistory history, HistoryEntry request)
    {
        var hadRival = history.Sent.Any(
            other => other != request && other.Invoked < request.Completed && request.Invoked < other.Completed);
        return Majority.WasStable(history, request) && (HasTimedOut(request) || !hadRival);
    }
}
