using System.Text.Json.Nodes;
using Faultline.Checking.Properties;
using Faultline.Checking.Verdicts;
using Faultline.Maelstrom.Measures;
using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Workloads;

/// <summary>Programs spread values, or keep a set that only grows: in the end, everybody has everything.</summary>
/// <param name="isBroadcast">Whether clients speak of messages instead of elements.</param>
internal sealed class SetWorkload(bool isBroadcast) : MaelstromWorkload
{
    public override string Name => isBroadcast ? "broadcast" : "g-set";

    public override Operation Last { get; } = new SetRead();

    public override IReadOnlyList<Promise> Guarantees(SystemOptions options) =>
    [
        Eventually("eventual-elements", "everybody gets every acknowledged value sooner or later", Check),
        StableLatency.Guarantee(options.Milliseconds(MaelstromSystem.MaxMedian), options.Milliseconds(MaelstromSystem.MaxLatency)),
    ];

    protected override Func<Prng, Operation> Draw(SystemOptions options)
    {
        var next = 0;
        return random => random.Below(2) == 0 ? new SetRead() : new SetAdd($"{next++}");
    }

    protected internal override JsonObject Ask(Operation operation) => operation is SetAdd { Value: var value }
        ? new JsonObject { ["type"] = isBroadcast ? "broadcast" : "add", [isBroadcast ? "message" : "element"] = JsonNode.Parse(value) }
        : new JsonObject { ["type"] = "read" };

    protected internal override OperationResult Read(Operation operation, JsonObject body) => operation is SetAdd
        ? Done.Instance
        : new Elements([.. List(body, isBroadcast ? "messages" : "value").Select(Json.Plain).Distinct()]);

    /// <summary>Each late read must have everything. The original looks only at the very last one.</summary>
    private static CheckResult Check(History history, IReadOnlyList<HistoryEntry> reads)
    {
        var late = new History([.. history.Entries.Where(entry => entry.Operation is SetAdd || reads.Contains(entry))]);
        return SetChecker.Check(late) is { Verdict: Verdict.Broken } lost ? lost : SetChecker.Check(history, SetReads.Last);
    }
}
