using Faultline.Checking.Verdicts;
using Faultline.Model.Collections;
using Faultline.Model.Operations;

namespace Faultline.Checking.Properties;

/// <summary>The possible sums of all amounts that operations have added, at any moment of a history.</summary>
internal sealed class SumRange
{
    /// <summary>More operations than this are summed up in the sentence instead of listed.</summary>
    private const int MaxListed = 20;

    private readonly Amounts _gains = new(), _losses = new();

    /// <param name="amounts">The operations with their amounts, in the order of the history; 0 for those that add nothing.</param>
    public SumRange(IEnumerable<(HistoryEntry Entry, long By)> amounts)
    {
        foreach (var (entry, by) in amounts)
            if (by != 0 && entry.Outcome != OperationOutcome.Fail) (by > 0 ? _gains : _losses).Add(entry, by);
        _gains.Sort();
        _losses.Sort();
    }

    /// <summary>The least and the greatest sum that a read can have found.</summary>
    public (Int128 Least, Int128 Greatest) At(HistoryEntry read) => (
        _gains.CompletedBefore(read.Invoked) + _losses.InvokedBefore(read.Completed),
        _losses.CompletedBefore(read.Invoked) + _gains.InvokedBefore(read.Completed));

    /// <summary>Formats a range, such as <c>between 3 and 5</c>.</summary>
    public static string Words(Int128 least, Int128 greatest) => least == greatest ? $"{least}" : $"between {least} and {greatest}";

    /// <summary>The result for a read that is out of its range.</summary>
    /// <param name="words">The sentence, which names the range.</param>
    /// <param name="others">The operations that prove it. Of many, only those that overlapped the read are listed.</param>
    /// <param name="read">The read.</param>
    public static CheckResult Broken(string words, IEnumerable<HistoryEntry> others, HistoryEntry read)
    {
        List<HistoryEntry> evidence = [.. others.Append(read).Distinct().OrderBy(static entry => entry.Invoked)];
        if (evidence.Count > MaxListed)
        {
            var summed = evidence.RemoveAll(entry => entry.Outcome == OperationOutcome.Ok && entry.Completed < read.Invoked);
            words += $" (the sum includes {Figures.Count(summed, "earlier operation")})";
        }

        return new CheckResult(Verdict.Broken, words, evidence) { ShownAt = read.Completed.Time };
    }

    /// <summary>Amounts with running sums, ordered by invocation and by completion.</summary>
    private sealed class Amounts
    {
        private readonly List<(HistoryMoment At, Int128 Sum)> _invoked = [];
        private readonly List<(HistoryMoment At, Int128 Sum)> _completed = [];

        public void Add(HistoryEntry entry, long by)
        {
            _invoked.Add((entry.Invoked, by));
            if (entry.Outcome == OperationOutcome.Ok) _completed.Add((entry.Completed, by));
        }

        public void Sort()
        {
            foreach (var list in (List<(HistoryMoment At, Int128 Sum)>[])[_invoked, _completed])
            {
                list.Sort(static (left, right) => left.At.CompareTo(right.At));
                for (var i = 1; i < list.Count; i++) list[i] = (list[i].At, list[i].Sum + list[i - 1].Sum);
            }
        }

        public Int128 InvokedBefore(HistoryMoment moment) => Before(_invoked, moment);

        public Int128 CompletedBefore(HistoryMoment moment) => Before(_completed, moment);

        private static Int128 Before(List<(HistoryMoment At, Int128 Sum)> list, HistoryMoment moment)
        {
            var count = list.CountWhile(moment, static (one, moment) => one.At < moment);
            return count == 0 ? 0 : list[count - 1].Sum;
        }
    }
}
