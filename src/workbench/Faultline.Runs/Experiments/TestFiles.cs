using System.Xml.Linq;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Files;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Experiments;

/// <summary>The result of <c>faultline test</c> in the formats that CI reads.</summary>
public static class TestFiles
{
    /// <summary>Gets the summary in Markdown.</summary>
    /// <param name="report">The result.</param>
    /// <returns>The text.</returns>
    public static string Summary(TestReport report)
    {
        ArgumentNullException.ThrowIfNull(report);
        return Mask.Text(string.Join('\n',
        [
            $"## {VerdictWords.Word(report.Verdict)}{report.HeldShare}: {Markdown.Code(report.System)}\n",
            $"{Markdown.Code(report.Sentence)}\n",
            .. report.Findings.Select(static (finding, place) => $"### Finding {place + 1}\n\n" + Markdown.Block(
            [
                finding.Sentence,
                .. finding.LineFacts.Concat(finding.Facts).Select(static fact => $"{fact.Label}: {fact.Text}"),
                .. finding.Reproduce,
            ])),
            .. BaselineLines(report),
            .. WriteLines(report).Select(static line => $"{Markdown.Code(line)}\n"),
            .. report.Matrix.Select(static table => Markdown.Table([table.Title, .. table.Columns], table.Rows.Select(
                static row => (string[])[Markdown.Code(row.Name), .. row.Cells.Select(Code)]))),
            .. report.OtherNotes.Select(
                static note => $"{Markdown.Code($"{RunNote.LabelOf(note.Kind)}: {note.Text}")}\n"),
        ]));

        static string Code(MatrixEntry? cell) => cell is null ? "" : Markdown.Code(cell.Text);
    }

    /// <summary>Gets JUnit's XML, with a test for each experiment. Undecided ones fail unless another has.</summary>
    /// <param name="report">The result.</param>
    /// <returns>The text.</returns>
    public static string JUnit(TestReport report)
    {
        ArgumentNullException.ThrowIfNull(report);
        var cases = report.Experiments.Select(result => (result.Name, OutcomeOf(report, result))).ToList();

        // CI must not show only passed and skipped tests for a result that is undecided.
        if (report.Findings.Count == 0 && report.Gap == report.Sentence)
            cases.Add(("coverage", Outcome("failure", report.Sentence)));
        if (report.ShowsWrites) cases.Add(("writes", OutcomeOfWrites(report)));
        return CampaignFiles.JUnit(report.Tally, [.. cases]);
    }

    /// <summary>Gets the findings in SARIF 2.1.0, with paths from the top of the project's Git checkout.</summary>
    /// <param name="report">The result.</param>
    /// <returns>The text.</returns>
    public static string Sarif(TestReport report)
    {
        ArgumentNullException.ThrowIfNull(report);
        return new SarifFile(report).Write();
    }

    private static IEnumerable<string> BaselineLines(TestReport report)
    {
        string[] rows = [.. report.Baseline?.Rows.Select(static row => $"{row.Label}: {row.Sentence}") ?? []];
        return rows is [] ? [] : [$"### Baseline\n\n{Markdown.Block(rows)}"];
    }

    /// <summary>Gets the counts of the writes, and then the reasons for those that are not checked.</summary>
    private static IEnumerable<string> WriteLines(TestReport report) => report.ShowsWrites
        ? [report.Writes.Counts, .. report.WriteGaps.Select(static gap => $"{gap.Label}, {gap.Explanation}")]
        : [];

    private static XElement OutcomeOfWrites(TestReport report)
    {
        if (report.WriteGaps.Count == 0) return new XElement("system-out", CampaignFiles.Text(report.Headline));
        var skipped = Outcome("skipped", report.Headline);
        skipped.Add(string.Join('\n', WriteLines(report).Select(CampaignFiles.Text)));
        return skipped;
    }

    private static XElement? OutcomeOf(TestReport report, ExperimentResult result) => result.Outcome switch
    {
        ExperimentOutcome.Recovered => null,
        ExperimentOutcome.Broken when IsKnown(report, result) => Outcome("skipped", $"known: {Failure(result)}"),
        ExperimentOutcome.Broken => Outcome("failure", Failure(result)),
        ExperimentOutcome.Accepted => Outcome("skipped", $"accepted: {Failure(result)}"),
        ExperimentOutcome.Undecided => Outcome(report.Findings.Count > 0 ? "skipped" : "failure", result.Reason!),
        ExperimentOutcome.NotExercised => Outcome("skipped", $"not exercised: {result.Reason}"),
        ExperimentOutcome.NoEffect => Outcome("skipped", "the fault had no effect"),
        ExperimentOutcome.Covered => Outcome("skipped", $"covered by {result.CoveredBy}"),
        _ => Outcome("skipped", "it did not run"),
    };

    private static bool IsKnown(TestReport report, ExperimentResult result) =>
        report.Baseline is not null && !report.Findings.Any(finding => finding.Experiments.Contains(result.Name));

    private static string Failure(ExperimentResult result) =>
        (result.Victims is [{ IsSentence: true }] ? "" : $"after {result.Fault}, ")
        + string.Join("; ",
            result.Victims.Select(static one => (one.Evidence ?? one.Log) is { } line ? $"{one}: {line}" : $"{one}"));

    private static XElement Outcome(string kind, string message) =>
        new(kind, new XAttribute("message", CampaignFiles.Text(message)));
}
