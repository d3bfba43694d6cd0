using System.Text.Json.Nodes;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Workloads;

/// <summary>Programs count: in the end, everybody reads the sum.</summary>
/// <param name="mayFall">Whether clients also subtract.</param>
internal sealed class CounterWorkload(bool mayFall) : MaelstromWorkload
{
    public override string Name => mayFall ? "pn-counter" : "g-counter";

    public override Operation Last { get; } = new CounterRead();

    public override IReadOnlyList<Promise> Guarantees(SystemOptions options) =>
        [Eventually("eventual-sum", "everybody reads the sum of all additions sooner or later", Check)];

    protected override Func<Prng, Operation> Draw(SystemOptions options) => random =>
        random.Below(2) == 0 ? new CounterRead() : new CounterAdd(mayFall ? random.Below(10) - 5 : random.Below(5));

    protected internal override JsonObject Ask(Operation operation) => operation is CounterAdd { By: var delta }
        ? new JsonObject { ["type"] = "add", ["delta"] = delta }
        : new JsonObject { ["type"] = "read" };

    protected internal override OperationResult Read(Operation operation, JsonObject body) =>
        operation is CounterAdd ? Done.Instance : new CounterValue(Number(body, "value"));

    /// <summary>An addition without an answer counts or does not.</summary>
    private static CheckResult Check(History history, IReadOnlyList<HistoryEntry> reads)
    {
        var additions = history.Entries
            .Where(static entry => entry is { Operation: CounterAdd, Outcome: not OperationOutcome.Fail }).ToList();
        HashSet<long> sums = [additions.Where(static entry => entry.Outcome == OperationOutcome.Ok).Sum(By)];
        foreach (var open in additions.Where(static entry => entry.Outcome == OperationOutcome.Info))
            sums.UnionWith([.. sums.Select(sum => sum + By(open))]);
        var words = sums.Count == 1 ? $"{sums.First()}" : $"{sums.Min()} to {sums.Max()}";
        return reads.FirstOrDefault(read => !sums.Contains(((CounterValue)read.Result!).Value)) is { } wrong
            ? new CheckResult(Verdict.Broken, $"{wrong.Who} read {wrong.Result} at the end, and the sum is {words}", wrong)
            : new CheckResult(Verdict.Held, $"at the end, {reads.Count} clients read the sum, {words}");
    }

    private static long By(HistoryEntry entry) => ((CounterAdd)entry.Operation).By;
}
