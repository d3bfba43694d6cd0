using System.Globalization;
using System.Text.Json.Nodes;
using Faultline.Model.Operations;
using Faultline.Simulation.Faults;

namespace Faultline.Maelstrom.Labs;

/// <summary>IDs of 63 bits that are unique, and sort by time.</summary>
internal sealed class IdWorkload : LabWorkload
{
    public const string SortedByTime = "sorted-by-time";

    private static readonly TimeSpan Precision = TimeSpan.FromSeconds(1);

    /// <summary>A node that reserves time ahead, to save fsyncs, skips the rest of it at a restart.</summary>
    private static readonly TimeSpan AheadAfterRestart = TimeSpan.FromMinutes(1);

    public override string Name => "lab-ids";

    protected override IEnumerable<LabRule> Safety =>
    [
        new("unique", "no ID is issued twice", FindRepeated),
        new("increasing", "each ID of a node is greater than all that the node has issued before", FindDecreasing),
        new(SortedByTime, "an ID is greater than those that any node issued more than 1 s earlier", FindUnsorted),
    ];

    protected internal override JsonObject Ask(Operation operation) => new() { ["type"] = "generate" };

    protected internal override OperationResult Read(Operation operation, JsonObject body) =>
        long.TryParse(Json.Plain(Field(body, "id")), NumberStyles.None, CultureInfo.InvariantCulture, out var id)
            ? new GeneratedId(id.ToString(CultureInfo.InvariantCulture))
            : throw new FormatException("its field \"id\" must be a whole number from 0 to 2^63 - 1");

    private static IEnumerable<Violation> FindRepeated(LabHistory history) =>
        from same in history.Acknowledged.GroupBy(IdOf)
        from again in same.Skip(1)
        select new Violation(
            $"{history.NodeOf(again)} issued {same.Key}, which {history.NodeOf(same.First())} had issued already",
            again, same.First());

    private static IEnumerable<Violation> FindDecreasing(LabHistory history) =>
        history.Acknowledged.GroupBy(history.NodeOf).SelectMany(ofNode =>
            FindInversions(history, ofNode, ofNode, static (first, second) => first.Completed < second.Invoked));

    private static IEnumerable<Violation> FindUnsorted(LabHistory history)
    {
        bool MayBeAhead(HistoryEntry entry) =>
            history.WasDown(history.NodeOf(entry), entry.Invoked.Time - AheadAfterRestart, entry.Completed.Time);

        bool MayBeBehind(HistoryEntry entry) => history.FaultsDuring(entry.Invoked.Time, entry.Completed.Time)
            .OfType<ClockJumpFault>().Any(jump => jump.Nodes.Contains(history.NodeOf(entry)));

        return FindInversions(
            history,
            history.Acknowledged.Where(entry => !MayBeAhead(entry)),
            history.Acknowledged.Where(entry => !MayBeBehind(entry)),
            static (first, second) => first.Completed.Time + Precision < second.Invoked.Time);
    }

    /// <summary>Finds each of the later IDs that is less than one of the earlier IDs that precede it.</summary>
    private static IEnumerable<Violation> FindInversions(
        LabHistory history, IEnumerable<HistoryEntry> earlier, IEnumerable<HistoryEntry> later,
        Func<HistoryEntry, HistoryEntry, bool> precedes)
    {
        var waiting = new Queue<HistoryEntry>(earlier.OrderBy(static entry => entry.Completed));
        HistoryEntry? greatest = null;
        foreach (var entry in later)
        {
            while (waiting.Count > 0 && precedes(waiting.Peek(), entry))
            {
                var next = waiting.Dequeue();
                if (greatest is null || IdOf(next) > IdOf(greatest)) greatest = next;
            }

            if (greatest is null || IdOf(greatest) <= IdOf(entry)) continue;
            yield return new Violation(
                $"{history.NodeOf(entry)} issued {IdOf(entry)}, which is less than the {IdOf(greatest)} that "
                + $"{history.NodeOf(greatest)} issued {Figures.Duration(entry.Invoked.Time - greatest.Completed.Time)} "
                + "earlier",
                entry, greatest);
        }
    }

    private static long IdOf(HistoryEntry entry) => long.Parse(entry.Answer, CultureInfo.InvariantCulture);
}
