using Faultline.Checking.Verdicts;

namespace Faultline.Maelstrom.Labs;

/// <summary>A guarantee that the task of a lab asks for. Its check knows the faults of the run.</summary>
internal sealed record LabRule : Promise
{
    private readonly Func<LabHistory, IEnumerable<Violation>> _find;

    public LabRule(string name, string statement, Func<LabHistory, IEnumerable<Violation>> find)
        : base(name, statement) => _find = find;

    public CheckResult Check(LabHistory history)
    {
        if (_find(history).FirstOrDefault() is not { } violation)
            return new CheckResult(Verdict.Held, $"{Figures.Count(history.Sent.Count, "request")} checked");

        var evidence = violation.Context.Append(violation.Wrong).Distinct().OrderBy(static entry => entry.Invoked);
        return new CheckResult(Verdict.Broken, violation.Sentence, [.. evidence])
        {
            Witness = violation.Wrong,
            ShownAt = violation.Wrong.Completed.Time,
        };
    }
}

/// <summary>A response that breaks a rule.</summary>
/// <param name="Sentence">What is wrong with it.</param>
/// <param name="Wrong">Its operation.</param>
/// <param name="Context">The operations that make it wrong.</param>
internal sealed record Violation(string Sentence, HistoryEntry Wrong, params IReadOnlyList<HistoryEntry> Context);
