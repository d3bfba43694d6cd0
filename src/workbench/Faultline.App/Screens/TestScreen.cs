using Faultline.App.Commands;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;

namespace Faultline.App.Screens;

/// <summary>The result of <c>faultline test</c>: the findings, the matrix, and what was not checked.</summary>
internal static class TestScreen
{
    private const int MaxNames = 3, MaxNotes = 3, MaxFindings = 10, MaxRows = 12, MaxReasons = 4;

    /// <summary>Ten columns of "not exercised" would not fit into a terminal.</summary>
    private const string Unexercised = "unused";

    public static void Show(TestReport report, TestOutput output, bool isVerbose)
    {
        Screen.Headline(report.Verdict, report.VerdictName.ToUpperInvariant() + report.HeldShare, report.Sentence);
        Terminal.Line();
        var shown = isVerbose ? int.MaxValue : MaxFindings;
        foreach (var (place, finding) in report.Findings.Take(shown).Index()) Show(finding, place + 1, isVerbose);
        if (report.Findings.Count > shown) Screen.EndOfRows(report.Findings.Count, shown);
        ShowBaseline(report, shown);
        ShowWrites(report, isVerbose ? int.MaxValue : MaxReasons);
        foreach (var table in report.Matrix) Show(table, isVerbose);
        if (report.Matrix.Any()) Terminal.Paragraph(LegendOf(report), Terminal.Grey);
        Terminal.Line();
        ShowNotes(report, output, isVerbose ? int.MaxValue : MaxNotes);
        if (output.IsWritten) ShowNext(report, output);
    }

    /// <summary>Prints one line for each experiment, which begins with its name.</summary>
    public static void List(IEnumerable<ExperimentResult> experiments)
    {
        foreach (var result in experiments)
            Terminal.Line(
                $"{result.Name}  {result.Fault}{(result.CoveredBy is { } cover ? $" (covered by {cover})" : "")}");
    }

    private static void ShowNext(TestReport report, TestOutput output)
    {
        var first = report.Experiments.FirstOrDefault(
            one => one.Folder is not null && report.Findings is [var finding, ..]
                && finding.Experiments[0] == one.Name);
        if (first is null) Screen.Next("open the report", output.Page);
        else Screen.Next("open the report, or read the logs of the first finding", output.Page,
            Screen.Command("logs", Path.Combine(output.Folder, first.Folder!, RunFolder.RunName)));
    }

    private static string LegendOf(TestReport report)
    {
        var outcomes = report.Experiments.Select(static result => result.Outcome).ToHashSet();
        return MatrixTable.Legend + (outcomes.Contains(ExperimentOutcome.Covered) ? "; =: covered by another" : "")
            + (outcomes.Contains(ExperimentOutcome.NotExercised) ? $"; {Unexercised}: not exercised" : "");
    }

    private static void Show(TestFinding finding, int number, bool isVerbose)
    {
        Terminal.Paragraph(
            $"#{number} {char.ToUpperInvariant(finding.Sentence[0])}{finding.Sentence[1..]}.", ConsoleColor.Red);
        var (facts, names) = (new PlainTable(), finding.Experiments);
        foreach (var (label, text) in finding.LineFacts.Concat(finding.Facts)) facts.Add(label, text);
        foreach (var (place, command) in finding.Reproduce.Index())
            facts.Add(place == 0 ? "reproduce" : "", Cell.Command(command));
        facts.Add("seen in", isVerbose || names.Count <= MaxNames + 1
            ? string.Join(", ", names)
            : $"{string.Join(", ", names.Take(MaxNames))} and {names.Count - MaxNames} more");
        facts.Show();
    }

    private static void ShowBaseline(TestReport report, int most)
    {
        if (report.Baseline is not { Counts: not "" } baseline) return;
        Terminal.Paragraph($"Findings of {baseline.File}, which do not fail the test:");
        var table = new PlainTable();
        foreach (var same in baseline.Rows.GroupBy(static row => row.Label, static row => row.Sentence))
        {
            foreach (var sentence in same.Take(most)) table.Add(same.Key, sentence);
            if (same.Count() > most) table.Add("", $"and {same.Count() - most} more (see --verbose)");
        }

        table.Show();
    }

    /// <summary>Prints the most common reasons for the writes that are not checked.</summary>
    private static void ShowWrites(TestReport report, int most)
    {
        var gaps = report.WriteGaps;
        if (gaps.Count == 0) return;
        Terminal.Paragraph($"{report.Writes.Counts}:");
        var table = new PlainTable();
        foreach (var gap in gaps.Take(most)) table.Add(gap.Label, gap.Explanation);
        var rest = gaps.Skip(most).Sum(static gap => gap.Count);
        if (rest > 0) table.Add(Figures.Count(rest, "write"), "for other reasons (see --verbose)");
        table.Show();
    }

    private static void Show(MatrixTable matrix, bool isVerbose)
    {
        var names = matrix.Columns.Select(MatrixColumns.LinesOf).ToList();
        var table = new PlainTable { HasLabels = false };
        table.Add([new(matrix.Title, Terminal.Grey), .. names.Select(static name => new Cell(name[0], Terminal.Grey))]);
        if (names.Exists(static name => name.Length > 1))
            table.Add(["", .. names.Select(static name => new Cell(name.ElementAtOrDefault(1) ?? "", Terminal.Grey))]);
        var rows = isVerbose || matrix.Rows.Count <= MaxRows ? matrix.Rows : [.. matrix.Rows.OrderBy(static row =>
            row.Cells.All(static cell => cell?.Result is null or { Victims: [], Reason: null })).Take(MaxRows)];
        foreach (var (name, cells) in rows) table.Add([name, .. cells.Select(CellOf)]);
        table.Write();
        Screen.EndOfRows(matrix.Rows.Count, rows.Count);
    }

    private static Cell CellOf(MatrixEntry? entry) => entry?.Result.Outcome switch
    {
        null => new Cell("", null),
        ExperimentOutcome.Broken => new Cell(entry.Text, ConsoleColor.Red),
        ExperimentOutcome.Undecided or ExperimentOutcome.Accepted => new Cell(entry.Text, Terminal.Warning),
        ExperimentOutcome.NotExercised => new Cell(Unexercised, Terminal.Warning),
        ExperimentOutcome.Covered => new Cell(entry.Text, Terminal.Grey),
        _ => new Cell(entry.Text, null),
    };

    private static void ShowNotes(TestReport report, TestOutput output, int most)
    {
        var table = new PlainTable();
        if (report.Reach is { } reach) table.Add("requests", reach);
        if (output is { Requests: not null, IsWritten: true }) table.Add("", Cell.Command(output.RequestsPath));
        var undecided = report.Experiments.Where(static one => one.Outcome == ExperimentOutcome.Undecided)
            .Select(static one => (Label: "undecided", Text: $"{one.Name}: {one.Reason}"));
        var notes = report.OtherNotes.OrderBy(static note => note.Kind)
            .Select(static note => (Label: RunNote.LabelOf(note.Kind), note.Text));
        foreach (var same in undecided.Concat(notes).GroupBy(static one => one.Label, static one => one.Text))
        {
            var shown = same.Key == RunNote.LabelOf(NoteKind.NotChecked) ? int.MaxValue : most;
            foreach (var (place, text) in same.Take(shown).Index()) table.Add(place == 0 ? same.Key : "", text);
            if (same.Count() > shown) table.Add("", $"and {same.Count() - shown} more (see --verbose)");
        }

        table.Add("speed",
            Words.Speed(TimeSpan.FromSeconds(report.VirtualSeconds), TimeSpan.FromSeconds(report.WallSeconds)));
        table.Show();
    }
}
