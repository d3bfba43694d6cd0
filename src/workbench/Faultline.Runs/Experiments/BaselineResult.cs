namespace Faultline.Workbench.Experiments;

/// <summary>What has become of the findings of an earlier test. None of them fails this one.</summary>
/// <param name="File">The <c>test.json</c> of that test.</param>
/// <param name="Known">Those that this test has found too.</param>
/// <param name="Fixed">Those whose experiments have run and passed.</param>
/// <param name="NotTested">The others.</param>
public sealed record BaselineResult(
    string File, IReadOnlyList<TestFinding> Known, IReadOnlyList<EarlierFinding> Fixed,
    IReadOnlyList<EarlierFinding> NotTested)
{
    /// <summary>Gets each of them with a word for its state.</summary>
    internal IEnumerable<(string Label, string Sentence)> Rows =>
    [
        .. Fixed.Select(static finding => ("fixed", finding.Sentence)),
        .. Known.Select(static finding => ("known", finding.Sentence)),
        .. NotTested.Select(static finding => ("not tested", finding.Sentence)),
    ];

    /// <summary>Gets words such as <c>2 known, 1 fixed</c>; empty if the baseline has no finding.</summary>
    internal string Counts =>
        string.Join(", ", Rows.CountBy(static row => row.Label).Select(static same => $"{same.Value} {same.Key}"));
}

/// <summary>A finding of an earlier test.</summary>
/// <param name="Id">Its <see cref="TestFinding.Id"/>.</param>
/// <param name="Sentence">Its sentence.</param>
/// <param name="Subject">The name of its victim.</param>
/// <param name="Keys">Its <see cref="TestFinding.Keys"/>.</param>
/// <param name="Experiments">The names of the experiments that have shown it.</param>
public sealed record EarlierFinding(
    string Id, string Sentence, string Subject, IReadOnlyList<string> Keys, IReadOnlyList<string> Experiments)
{
    /// <summary>Gets whether a finding is this one, by a key or by an experiment with the same victim.</summary>
    internal bool Is(string subject, IEnumerable<string> keys, IEnumerable<string> experiments) =>
        keys.Any(Keys.Contains) || (subject == Subject && experiments.Any(Experiments.Contains));
}
