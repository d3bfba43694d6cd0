namespace Faultline.Workbench.Tests.Repository;

/// <summary>Writes the records of the findings as Markdown.</summary>
internal static class FindingTables
{
    private static readonly string[] EvidenceHeadings = ["simulated", "real kernel", "earlier reports"];

    public static string Summary(IEnumerable<FindingRecord> findings) => Table(
        ["system", "bug", .. EvidenceHeadings], findings,
        static finding => [finding.System, FailuresOf(finding), .. EvidenceOf(finding)]);

    public static string Details(IEnumerable<FindingRecord> findings) => Table(
        ["system", "bug", "settings", .. EvidenceHeadings, "files"], findings,
        static finding =>
            [finding.System, WithGuarantee(finding), finding.Settings, .. EvidenceOf(finding), FilesOf(finding)]);

    public static string Overview(IEnumerable<FindingRecord> findings) => Table(
        ["system", "bug", "simulated", "real kernel", "more"], findings,
        static finding => [finding.System, FailuresOf(finding), .. EvidenceOf(finding)[..2], MainLinksOf(finding)]);

    public static string Evidence(IEnumerable<FindingRecord> findings) => Table(
        [.. EvidenceHeadings, "settings"], findings, static finding => [.. EvidenceOf(finding), finding.Settings]);

    private static string[] EvidenceOf(FindingRecord finding)
    {
        var confirmed = finding.Confirmed.DefaultIfEmpty("not confirmed");
        return [string.Join(", ", finding.Simulated), string.Join(", ", confirmed), ReportsOf(finding)];
    }

    private static string ReportsOf(FindingRecord finding)
    {
        var reports = finding.IsKnown ? $"rediscovered: {string.Join(", ", finding.EarlierReports)}" : "none found";
        return finding.UpstreamNote is null ? reports : $"{reports}; {finding.UpstreamNote}";
    }

    private static string FailuresOf(FindingRecord bug) =>
        string.Join("<br>The same mistake: ", bug.Symptoms.Select(WithRepair));

    private static string WithRepair(FindingRecord finding) =>
        finding.Repair is null ? finding.Failure : $"{finding.Failure} {finding.Repair}";

    private static string WithGuarantee(FindingRecord bug) =>
        bug.Guarantee is null ? FailuresOf(bug) : $"{FailuresOf(bug)} Guarantee: {bug.Guarantee}.";

    private static string MainLinksOf(FindingRecord bug) => string.Join("<br>", bug.Symptoms.Select(
        static one => one.HasDraft ? $"[report](../../findings/{one.Id})" : $"[scenario](../../{one.Scenario})"));

    private static string FilesOf(FindingRecord bug) => string.Join("<br>", bug.Symptoms.Select(LinksOf));

    private static string LinksOf(FindingRecord finding)
    {
        var scenario = $"[{Path.GetFileNameWithoutExtension(finding.Scenario)}](../{finding.Scenario})";
        if (finding.Experiment is { } experiment) scenario += $" with `--only {experiment}`";
        return finding.HasDraft ? $"{scenario}, [draft]({finding.Id})" : scenario;
    }

    private static string Table(
        string[] headings, IEnumerable<FindingRecord> findings, Func<FindingRecord, string[]> cells)
    {
        var rule = string.Concat(Enumerable.Repeat("|---", headings.Length)) + "|\n";
        return Row(headings) + rule + string.Concat(findings.Select(cells).Select(Row));
    }

    private static string Row(string[] cells) => $"| {string.Join(" | ", cells)} |\n";
}
