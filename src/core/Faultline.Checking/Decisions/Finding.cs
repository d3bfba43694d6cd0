using Faultline.Checking.Verdicts;

namespace Faultline.Checking.Decisions;

/// <summary>The first violation that an online checker found, and the number of violations.</summary>
internal sealed class Finding
{
    private string? _first;
    private TimeSpan? _firstAt;
    private HistoryEntry[] _evidence = [];
    private long _count;

    /// <summary>Whether the next violation is the first. Only the first one needs a description.</summary>
    public bool IsFirst => _first is null;

    public void Add(TimeSpan? time, string? detail, params HistoryEntry[] evidence)
    {
        if (IsFirst) (_first, _firstAt, _evidence) = (detail, time, evidence);
        _count++;
    }

    /// <summary>Returns the result: broken, else undecided if a reason is given, else held.</summary>
    public CheckResult Conclude(string? undecided, string held)
    {
        if (_first is not null)
        {
            var detail = _count == 1 ? _first : $"{_first}; {Figures.Count(_count - 1, "more violation")} followed";
            return new CheckResult(Verdict.Broken, detail, _evidence) { ShownAt = _firstAt };
        }

        return undecided is null ? new CheckResult(Verdict.Held, held) : new CheckResult(Verdict.Undecided, undecided);
    }
}
