using Faultline.Checking.Verdicts;
using Faultline.Internet.Shared;
using Faultline.Model.Operations;

namespace Faultline.Internet.SharedPage;

/// <summary>
/// Checks the pages that users see against all edits that they can have seen, and all that they must see after some time.
/// </summary>
/// <param name="times">The times of the run's faults.</param>
/// <param name="bound">The time after an edit and the last fault by which every user must see it.</param>
internal sealed class SamePage(FaultTimes times, TimeSpan bound) : RunCheck
{
    public override CheckResult Conclude(History history)
    {
        var looks = 0L;
        var edits = history.Entries.Where(static entry => entry.Operation is CounterAdd or SetAdd or SetRemove).ToList();
        var byValue = edits.ToLookup(static edit => (edit.Operation as SetAdd)?.Value ?? (edit.Operation as SetRemove)?.Value ?? "");
        foreach (var look in history.Entries.Where(static entry => entry.Outcome == OperationOutcome.Ok))
        {
            if (look.Result is CounterValue counter) CheckCounter(look, counter.Value, edits);
            else if (look.Result is Elements elements) CheckElements(look, elements.Values, byValue);
            else continue;
            looks++;
        }

        return Violations.Conclude(looks, "looks at the page");
    }

    /// <summary>Whether every user must see an edit by now.</summary>
    private bool IsKnown(HistoryEntry edit, HistoryEntry look) => edit.Outcome == OperationOutcome.Ok
        && look.Invoked.Time >= edit.Completed.Time + bound && look.Invoked.Time >= times.Healed + bound;

    private void CheckCounter(HistoryEntry look, long value, List<HistoryEntry> edits)
    {
        var (least, most) = (0L, 0L);
        foreach (var edit in edits)
        {
            if (edit.Invoked > look.Completed) break;
            var by = ((CounterAdd)edit.Operation).By;
            if (edit.Outcome != OperationOutcome.Fail) most += by;
            if (IsKnown(edit, look)) least += by;
        }

        if (value < least) Add(look, $"saw {value}, although {least} had been added long before");
        else if (value > most) Add(look, $"saw {value}, although only {most} had been added");
    }

    private void CheckElements(HistoryEntry look, IReadOnlyList<string> seen, ILookup<string, HistoryEntry> edits)
    {
        foreach (var value in seen)
            if (!edits[value].Any(edit => edit.Operation is SetAdd && edit.Invoked < look.Completed))
                Add(look, $"saw \"{value}\", which nobody had written");
        var there = seen.ToHashSet(StringComparer.Ordinal);
        foreach (var group in edits)
        {
            if (there.Contains(group.Key)) continue;

            // A removal can have seen an addition only if it came after its beginning.
            var added = group.LastOrDefault(edit => edit.Operation is SetAdd && IsKnown(edit, look));
            if (added is null || group.Any(edit => edit.Operation is SetRemove && edit.Invoked < look.Completed
                && (!edit.HasEnded || edit.Completed > added.Invoked))) continue;
            Violations.Add(
                look.Completed.Time, () => $"{Who(look)} did not see \"{group.Key}\", which was there since {Time(added)}", added, look);
        }
    }

    private void Add(HistoryEntry look, string what) => Violations.Add(look.Completed.Time, () => $"{Who(look)} {what}", look);

    private static string Who(HistoryEntry look) => $"at {Time(look)}, {look.Who}";

    private static string Time(HistoryEntry entry) => FormattableString.Invariant($"{entry.Completed.Time.TotalSeconds:0.000} s");
}
