using System.Text.Json.Nodes;
using Faultline.Model.Operations;
using Faultline.Simulation.Networks;

namespace Faultline.Maelstrom.Labs;

/// <summary>Nodes choose one value in each of many independent instances.</summary>
internal sealed class ConsensusWorkload : LabWorkload
{
    public const string ProposedValue = "proposed-value", OneValue = "one-value";

    public override string Name => "lab-paxos";

    public override int Timeout => Majority.Timeout;

    public override LatencyDistribution Latency => Majority.Latency;

    protected override string Liveness => Majority.Liveness;

    protected override IEnumerable<LabRule> Safety =>
    [
        new(ProposedValue, "the chosen value of an instance was proposed in that instance", FindInvented),
        new(OneValue, "all responses for one instance have the same value", FindDisagreement),
    ];

    protected internal override JsonObject Ask(Operation operation) => operation is Propose propose
        ? new() { ["type"] = "propose", ["instance"] = propose.Instance, ["value"] = propose.Value }
        : base.Ask(operation);

    protected internal override OperationResult Read(Operation operation, JsonObject body) =>
        new Chosen(Json.Plain(Field(body, "value")));

    protected override bool MustSucceed(LabHistory history, HistoryEntry request) =>
        Majority.WasStable(history, request);

    private static IEnumerable<Violation> FindInvented(LabHistory history) =>
        from entry in history.Acknowledged
        let proposal = new Propose(InstanceOf(entry), LabWords.Response(entry))
        where !history.Sent.Any(other => other.Operation == proposal && other.Invoked < entry.Completed)
        select new Violation(
            $"{history.NodeOf(entry)} says that {proposal.Value} is chosen in instance {proposal.Instance}, where "
            + "nobody has proposed it",
            entry);

    private static IEnumerable<Violation> FindDisagreement(LabHistory history) =>
        from instance in history.Acknowledged.OrderBy(static entry => entry.Completed).GroupBy(InstanceOf)
        let first = instance.First()
        from other in instance
        where other.Result != first.Result
        select new Violation(
            $"in instance {instance.Key}, {history.NodeOf(first)} said that {LabWords.Response(first)} is chosen, and "
            + $"then {history.NodeOf(other)} said that {LabWords.Response(other)} is",
            other,
            [.. history.Sent.Where(entry => InstanceOf(entry) == instance.Key && entry.Invoked < other.Completed)]);

    private static long InstanceOf(HistoryEntry entry) => ((Propose)entry.Operation).Instance;
}
