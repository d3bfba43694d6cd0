using System.Xml.Linq;
using Faultline.Checking.Verdicts;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Tests.Campaigns;

public sealed class CampaignTallyTests
{
    private const Verdict Held = Verdict.Held, Broken = Verdict.Broken;
    private const Verdict Undecided = Verdict.Undecided, Exceeded = Verdict.Exceeded;

    [Theory]
    [InlineData(false, Undecided, "failure", new[] { Held, Undecided })]
    [InlineData(false, Exceeded, "failure", new[] { Held, Undecided, Exceeded })]
    [InlineData(true, Held, "system-out", new[] { Held, Undecided, Exceeded })]
    [InlineData(true, Undecided, "failure", new[] { Undecided, Undecided })]
    [InlineData(true, Exceeded, "failure", new[] { Undecided, Exceeded })]
    [InlineData(true, Broken, "failure", new[] { Held, Broken })]
    [InlineData(true, Undecided, "error", new Verdict[0])]
    public void JUnit_fails_unless_the_campaign_holds(bool isSearch, Verdict verdict, string outcome, Verdict[] runs)
    {
        var tally = isSearch
            ? CampaignTally.ForSearch("paxos")
            : CampaignTally.For(RunSetup.DefaultsOf("paxos"), new CampaignSeeds(1, 3));

        foreach (var run in runs) tally.Add(Run(run));

        var test = Assert.Single(XDocument.Parse(CampaignFiles.JUnit(tally)).Descendants("testcase"));
        Assert.Equal((verdict, outcome), (tally.Verdict, Assert.Single(test.Elements()).Name.LocalName));
    }

    [Fact]
    public void A_report_with_other_runs_has_their_verdict()
    {
        var report = new CampaignReport(
            RunSetup.DefaultsOf("paxos"), new CampaignSeeds(1, 2), [Run(Held), Run(Broken)], TimeSpan.Zero);

        Assert.Equal((Broken, Held), (report.Verdict, (report with { Runs = [report.Runs[0]] }).Verdict));
    }

    private static SeedReport Run(Verdict verdict) => new(
        1, verdict, "", verdict == Held ? [] : [new PromiseReport("agreement", "", new CheckResult(verdict, "why"))],
        0, 0, 0, 0, TimeSpan.Zero, [])
    {
        Checked = [("agreement", "")],
    };
}
