using System.Globalization;
using Faultline.Checking.Verdicts;

namespace Faultline.Internet.Shared;

/// <summary>The first violation of a guarantee, and the number of violations.</summary>
internal sealed class Violations
{
    private string? _first;
    private TimeSpan? _firstAt;
    private HistoryEntry[] _evidence = [];
    private long _count;

    public void Add(TimeSpan time, Func<string> words, params HistoryEntry[] evidence)
    {
        if (_count++ == 0) (_first, _firstAt, _evidence) = (words(), time, evidence);
    }

    /// <summary>The result of the check.</summary>
    /// <param name="looked">The number of items checked.</param>
    /// <param name="what">The plural noun for these items, such as <c>answers</c>.</param>
    /// <param name="figures">Text that follows any verdict.</param>
    public CheckResult Conclude(long looked, string what, string figures = "")
    {
        if (_first is not null)
        {
            var more = _count == 1 ? "" : string.Create(CultureInfo.InvariantCulture, $"; {_count - 1:N0} more followed");
            return new CheckResult(Verdict.Broken, _first + more + figures, _evidence) { ShownAt = _firstAt };
        }

        return looked == 0
            ? new CheckResult(Verdict.Undecided, $"there were no {what}{figures}")
            : new CheckResult(Verdict.Held, string.Create(CultureInfo.InvariantCulture, $"{looked:N0} {what}{figures}"));
    }
}
