using System.Text.RegularExpressions;
using static Faultline.Workbench.Tests.Repository.FindingRecord;

namespace Faultline.Workbench.Tests.Repository;

/// <summary>Our claims about other people's software come from <c>findings/records.json</c>.</summary>
public sealed partial class FindingRecordTests
{
    private static readonly string[] Drafts =
        [.. new DirectoryInfo(Path.Combine(Checkout.Root, "findings")).GetDirectories().Select(static one => one.Name)];

    public static TheoryData<string> Pages =>
    [
        "README.md", "docs/reference/findings.md", "findings/README.md",
        .. Drafts.Select(static id => $"findings/{id}/README.md"),
    ];

    [Theory]
    [MemberData(nameof(Pages))]
    public void The_tables_of_a_page_agree_with_the_records(string page)
    {
        var actual = File.ReadAllText(Path.Combine(Checkout.Root, page));
        Assert.Matches(Generated, actual);

        var expected = Generated.Replace(
            actual, match => $"{match.Groups["start"]}\n{TableOf(match.Groups["name"].Value, page)}\n");
        if (expected == actual) return;

        var copy = Path.Combine(Checkout.Root, "artifacts/generated", page);
        Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
        File.WriteAllText(copy, expected);
        Assert.Fail($"The page differs from findings/records.json. Update it: mv artifacts/generated/{page} {page}");
    }

    [Fact]
    public void Each_draft_has_one_record() =>
        Assert.All(Drafts, static id => Assert.Single(All, finding => finding.Id == id));

    [Fact]
    public void Each_record_has_a_scenario_and_a_simulated_version() => Assert.All(All, static finding =>
    {
        Assert.True(File.Exists(Path.Combine(Checkout.Root, finding.Scenario)));
        Assert.NotEmpty(finding.Simulated);
    });

    /// <summary>The tables show the evidence of a bug only once.</summary>
    [Fact]
    public void The_symptoms_of_one_bug_have_the_same_evidence() => Assert.All(All.Except(Bugs), static symptom =>
    {
        var bug = Assert.Single(Bugs, bug => bug.Id == symptom.SameBugAs);
        Assert.Equal(bug.System, symptom.System);
        Assert.Equal(bug.Simulated, symptom.Simulated);
        Assert.Equal(bug.Confirmed, symptom.Confirmed);
        Assert.Equal(bug.EarlierReports, symptom.EarlierReports);
    });

    private static string TableOf(string name, string page) => name switch
    {
        "summary" => FindingTables.Summary(Bugs.Where(static finding => finding.InReadme)),
        "new" => FindingTables.Overview(Bugs.Where(static finding => !finding.IsKnown)),
        "known" => FindingTables.Overview(Bugs.Where(static finding => finding.IsKnown)),
        "details" => FindingTables.Details(Bugs),
        "evidence" => FindingTables.Evidence(All.Where(finding => page == $"findings/{finding.Id}/README.md")),
        _ => throw new InvalidDataException($"{page} asks for the unknown table \"{name}\"."),
    };

    [GeneratedRegex(@"(?s)(?<start><!-- generated from findings/records\.json: (?<name>\w+) -->\n).*?(?=<!-- end -->)")]
    private static partial Regex Generated { get; }
}
