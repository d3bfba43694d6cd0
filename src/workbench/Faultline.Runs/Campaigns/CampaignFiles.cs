using System.Globalization;
using System.Xml;
using System.Xml.Linq;
using Faultline.Workbench.Assertions;
using Faultline.Workbench.Files;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Campaigns;

/// <summary>The result of a campaign in the formats that CI reads.</summary>
public static class CampaignFiles
{
    private const int MaxFindings = 50, MaxAssertions = 500, MaxDetail = 500;

    /// <summary>Gets the summary in Markdown.</summary>
    /// <param name="tally">The campaign.</param>
    /// <returns>The text.</returns>
    public static string Summary(CampaignTally tally)
    {
        ArgumentNullException.ThrowIfNull(tally);
        List<string> parts =
        [
            $"## {VerdictWords.Word(tally.Verdict)}: {Markdown.Code(tally.Title)}\n",
            $"{Figures.Count(tally.Runs, "run")} in {Figures.Duration(tally.WallTime)}: {tally.Work}.\n",
            .. Remarks(tally).Select(static remark => $"{Markdown.Code(remark)}\n"),
            Markdown.Table(["guarantee", "held", "broken", "undecided"], tally.Guarantees.Select(static one =>
                (string[])[Markdown.Code(one.Name), Figures.Count(one.Held), Figures.Count(one.Broken),
                    Figures.Count(one.Undecided)])),
        ];
        parts.AddRange(tally.Notes.OrderBy(static note => note.Kind).Take(MaxFindings)
            .Select(static note => $"{Markdown.Code($"{RunNote.LabelOf(note.Kind)}: {note.Text}")}\n"));
        if (tally.Findings.Count > 0)
        {
            parts.Add(Markdown.Table(
                ["finding", "verdict", "runs", "first", "faults in all of them"], tally.Findings.Take(MaxFindings)
                .Select(static group => (string[])
                [
                    Markdown.Code($"{group.Guarantee}: {Cut(group.Detail)}"), RunSummary.NameOf(group.Verdict),
                        Figures.Count(group.Count),
                    group.First, string.Join(", ", group.Faults),
                ])));
        }

        if (tally.Assertions is [_, ..] assertions)
        {
            parts.Add(Markdown.Table(
                ["assertion", "kind", "result", "runs true", "runs false"], assertions.Take(MaxAssertions)
                .Select(static one => (string[])
                [
                    Markdown.Code(one.Message), $"{one.Kind}", one.Result, Figures.Count(one.TrueRuns),
                    Figures.Count(one.FalseRuns),
                ])));
            parts.Add($"Assertions: {AssertionWords.Results(assertions)}. {AssertionWords.Incomplete(assertions)}"
                .TrimEnd() + '\n');
        }

        if (tally.Faults.Count > 0)
        {
            parts.Add(Markdown.Table(["fault", "planned", "struck", "effect"], tally.Faults.Select(static kind =>
                (string[])[kind.Kind, Figures.Count(kind.Count), Figures.Count(kind.Count - kind.Inert),
                    kind.Effect])));
        }

        if (tally.Strategies.Count > 0)
        {
            parts.Add(Markdown.Table(["strategy", "runs", "needs"], tally.Strategies.Select(static one =>
                (string[])[one.Name, Figures.Count(one.Runs), one.Needs ?? ""])));
        }

        foreach (var program in tally.Coverage ?? [])
            parts.Add($"Reached in {Markdown.Code(program.Name)}: {CoverageWords.Of(program)}.\n");
        if (tally.Growth is [.., var (run, behaviors)])
            parts.Add($"{Figures.Count(behaviors, "behaviour")}, the last new one in run {Figures.Count(run)}.\n");
        return Mask.Text(string.Join('\n', parts));
    }

    /// <summary>Gets JUnit's XML: a test for each guarantee and each assertion.</summary>
    /// <remarks>
    /// Those that give the campaign its verdict fail, unless it has held. Others that never held are skipped. An
    /// unfinished campaign has an error in the test <c>campaign</c>.
    /// </remarks>
    /// <param name="tally">The campaign.</param>
    /// <returns>The text.</returns>
    public static string JUnit(CampaignTally tally)
    {
        ArgumentNullException.ThrowIfNull(tally);
        List<(string Name, XElement? Outcome)> all =
        [
            .. tally.Guarantees.Select(one => (one.Name, Outcome(tally, one))),
            .. tally.Assertions.Select(one => ($"{one.Kind}: {one.Message}", Outcome(tally, one))),
        ];
        return JUnit(tally, all);
    }

    /// <summary>Gets JUnit's XML for the tests of a campaign, each with its outcome unless it has passed.</summary>
    internal static string JUnit(CampaignTally tally, List<(string Name, XElement? Outcome)> all)
    {
        if (string.Join('\n', Remarks(tally).Select(Text)) is [_, ..] remarks)
        {
            var kind = tally.Unfinished is null ? "skipped" : "error";
            all.Add(("campaign", new XElement(kind, new XAttribute("message", remarks.Split('\n')[0]), remarks)));
        }

        XAttribute Count(string name, string kind) => new(name, all.Count(one => one.Outcome?.Name == kind));
        var suite = new XElement(
            "testsuite", new XAttribute("name", Text(tally.Title)), new XAttribute("tests", all.Count),
            Count("failures", "failure"), Count("errors", "error"), Count("skipped", "skipped"),
            new XAttribute("time", tally.WallTime.TotalSeconds.ToString("0.###", CultureInfo.InvariantCulture)),
            all.Select(one => new XElement(
                "testcase", new XAttribute("classname", Text(tally.Title)), new XAttribute("name", Text(one.Name)),
                one.Outcome)));
        return Mask.Markup($"<?xml version=\"1.0\" encoding=\"utf-8\"?>\n{new XElement("testsuites", suite)}\n");
    }

    /// <summary>Says why a campaign is unfinished, and which of its trials were refused.</summary>
    /// <param name="tally">The campaign.</param>
    /// <returns>One line for each remark.</returns>
    public static IEnumerable<string> Remarks(CampaignTally tally) =>
        tally.Refusals.Take(tally.Error is null ? MaxFindings : 0).Select(static same => $"{same}")
            .Prepend(tally.Unfinished?.ReplaceLineEndings(" ")).OfType<string>();

    private static XElement? Outcome(CampaignTally tally, AssertionCount assertion)
    {
        if (assertion.HasFailed)
            return Outcome(tally, new GuaranteeTally(RunAssertions.NameOf(assertion.Message), "", 0, 1, 0));
        var words = $"{assertion.Result} in {Figures.Count(tally.Runs, "run")}";
        return !assertion.IsMissed ? null : new XElement(
            assertion.MayBeMissed || !tally.NeedsAssertions ? "skipped" : "failure", new XAttribute("message", words));
    }

    private static XElement? Outcome(CampaignTally tally, GuaranteeTally guarantee)
    {
        var groups = tally.Findings.Where(group => group.Guarantee == guarantee.Name).Take(MaxFindings).ToList();
        if (groups is not [var first, ..]) return null;
        var text = string.Join('\n', groups.Select(static group => Text(
            $"{RunSummary.NameOf(group.Verdict)} in {Figures.Count(group.Count, "run")}, first in {group.First}: {Cut(group.Detail)}")));
        var failure = groups.Find(group => tally.IsDecidedBy(group.Verdict));
        var message = new XAttribute("message", Text(Cut((failure ?? first).Detail)));
        return failure is null && guarantee.Held > 0
            ? new XElement("system-out", text)
            : new XElement(failure is null ? "skipped" : "failure", message, text);
    }

    private static string Cut(string detail) => detail.Length > MaxDetail ? detail[..MaxDetail] + "…" : detail;

    /// <summary>XML cannot have every character, not even as a number.</summary>
    internal static string Text(string text) => string.Concat(Printable.Line(text).EnumerateRunes()
        .Select(static rune => !rune.IsBmp || XmlConvert.IsXmlChar((char)rune.Value) ? $"{rune}" : "\uFFFD"));
}
