using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Labs;

/// <summary>A store that always responds. Of concurrent changes any may win, if it wins on every node.</summary>
internal sealed class AvailableWorkload : StoreWorkload
{
    public const string Converges = "converges", NeverBack = "never-back";

    public override string Name => "lab-available";

    protected override IEnumerable<LabRule> Safety =>
    [
        new(Converges, "all nodes return the same for a key after 10 s without changes and faults", FindDiverged),
        new(NeverBack, "a read returns a value that was written, and none that its node knows to be replaced",
            static history => ByKey(history).SelectMany(ofKey => new KeyVersions(history, [.. ofKey]).FindOutdated())),
    ];

    private static IEnumerable<IGrouping<string, HistoryEntry>> ByKey(LabHistory history) =>
        history.Sent.GroupBy(static entry => ((KvOperation)entry.Operation).Key);

    private static IEnumerable<Violation> FindDiverged(LabHistory history)
    {
        foreach (var ofKey in ByKey(history))
        {
            var changes = ofKey.Where(static entry => entry.Operation is not KvGet).ToList();
            List<HistoryEntry> ChangesBefore(HistoryEntry read) =>
                changes.FindAll(change => change.Invoked < read.Completed);

            var settled = ofKey.Where(static entry => entry is { Operation: KvGet, Outcome: OperationOutcome.Ok })
                .Where(read => !ChangesBefore(read).Except(history.SettledBefore(read)).Any());
            foreach (var reads in settled.GroupBy(read => ChangesBefore(read).Count))
            {
                var first = reads.First();
                if (reads.FirstOrDefault(read => read.Result != first.Result) is not { } other) continue;
                yield return new Violation(
                    $"for the key {ofKey.Key}, {history.NodeOf(first)} ends with {LabWords.Response(first)} and "
                    + $"{history.NodeOf(other)} with {LabWords.Response(other)}",
                    other, [first, .. ChangesBefore(other).TakeLast(3)]);
            }
        }
    }
}
