using System.Xml.Linq;
using Faultline.Checking.Verdicts;
using Faultline.Programs;
using Faultline.Simulation.Searches;
using Faultline.Workbench.Assertions;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Files;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Searches;
using Faultline.Workbench.Shrinking;

namespace Faultline.Workbench.Tests.Programs;

/// <summary>What assertions inside programs mean for runs, campaigns and searches.</summary>
public sealed class AssertionTests : IDisposable
{
    private const string Functions = """
        send() { echo "{\"antithesis_$1\": {\"message\": \"$2\", $3}}" >"$ANTITHESIS_OUTPUT_DIR/sdk.jsonl"; }
        say() { send assert "$2" "\"assert_type\": \"$1\", $3"; }
        near() { send guidance gap "\"guidance_type\": \"numeric\", \"guidance_data\": {\"left\": $1, \"right\": 0}"; }

        """;

    /// <summary>One assertion always fails, and another one only after a restart.</summary>
    private const string TwoBugs = """
        say reachability known '"must_hit": false'
        test -f begun && say always "starts once" '"condition": false, "details": "'$(printf '\342\201\243')'"'
        touch begun
        """;

    private readonly ClusterFile _file = new();

    [Theory]
    [InlineData(AssertionKind.Always, "never reached", "held", "broken", "broken")]
    [InlineData(AssertionKind.AlwaysOrUnreachable, "held", "held", "broken", "broken")]
    [InlineData(AssertionKind.Sometimes, "never reached", "held", "never true", "held")]
    [InlineData(AssertionKind.Reachable, "never reached", "held")]
    [InlineData(AssertionKind.Unreachable, "held", "broken")]
    public void Results_over_runs_that_were_neither_true_false_and_both(AssertionKind kind, params string[] results)
    {
        var none = new AssertionCount("m", kind, "", 0, 0);
        var (yes, no) = (none with { TrueRuns = 1 }, none with { FalseRuns = 1 });
        AssertionCount[][] campaigns = [[none, none], [none, yes], [no, none], [yes, no]];

        Assert.Equal(
            results, campaigns.Take(results.Length).Select(static runs => AssertionCount.Sum(runs).Single().Result));
    }

    [Fact, Slow]
    public void Each_failure_is_a_finding_that_repeats_and_shrinks_by_itself()
    {
        var run = Run(TwoBugs, """
            faults:
              - { kind: pause, start: 1s, end: 2s, nodes: [n1] }
              - { kind: crash, start: 3s, end: 4s, nodes: [n1] }
            """);

        Assert.Equal(
            ["assertion: known", "assertion: starts once"],
            run.Report.Promises.Where(static one => one.Result.Verdict == Verdict.Broken)
                .Select(static one => one.Name));
        Assert.StartsWith("false on n1 at 4", run.Report.Promises[1].Result.Detail, StringComparison.Ordinal);
        Assert.Contains("faultline: assertion failed: known", ClusterFile.Lines(run, "n1"));
        var file = RunFile.Parse(RunFile.From(run).ToJson(), "run.json");
        Assert.Equal(run.Report.Assertions, file.Result.Assertions);
        Assert.Equal(run.Report.TraceHash, ClusterFile.Run(file.Setup()).Report.TraceHash);
        var shrunk = Shrinker.Shrink(run, new ShrinkOptions { Promise = "assertion: starts once" });
        Assert.Equal("crash", Assert.Single(shrunk.Run.Plan.Faults).Kind);
    }

    [Theory, Slow]
    [InlineData("", Verdict.Undecided, "failure")]
    [InlineData("allow: unreached", Verdict.Held, "skipped")]
    public void What_no_seed_reaches_keeps_only_a_campaign_from_holding(string entry, Verdict verdict, string outcome)
    {
        var run = Run("""
            say reachability snapshot '"hit": false'
            say sometimes full '"condition": false'
            say always sorted '"condition": true'
            """, $"faults: none\n{entry}");

        var campaign = Campaign.Run(
            run.Setup.Settings, new CampaignSeeds(1, 2), cancellation: TestContext.Current.CancellationToken);

        var tally = CampaignTally.Of(campaign);
        Assert.Equal((Verdict.Held, verdict, verdict), (run.Report.Verdict, campaign.Verdict, tally.Verdict));
        Assert.Contains(
            "| `full` | Sometimes | never true | 0 | 2 |\n| `snapshot` | Reachable | never reached | 0 | 0 |\n"
            + "| `sorted` | Always | held | 2 | 0 |\n", CampaignFiles.Summary(tally), StringComparison.Ordinal);
        Assert.Equal(
            ["Sometimes: full", "Reachable: snapshot"],
            XDocument.Parse(CampaignFiles.JUnit(tally)).Descendants(outcome)
                .Select(static one => one.Parent!.Attribute("name")!.Value));
        var seed = SeedReport.From(run.Report, ObjectiveChoice.None);
        var codec = new SeedCodec(run.Setup);
        Assert.Equal(seed.Assertions, codec.Decode(codec.Encode(seed)).Assertions);
    }

    [Fact, Slow]
    public void A_known_failure_hides_no_other_from_a_search()
    {
        var run = Run(TwoBugs, "faults: [{ kind: crash, start: 3s, end: 4s, nodes: [n1] }]");
        var options = new SearchOptions
        {
            Runs = 1,
            Threads = 1,
            KeepGoing = true,
            Corpus = [new Trial(run.Setup.Settings, run.Plan)],
        };

        var search = BugSearch.Run(run.Setup.System, run.Setup.Settings with { Faults = "crash" }, options);

        Assert.Equal(
            ["assertion: known", "assertion: starts once"], search.Findings.Select(static one => one.Guarantee));
        Assert.NotEmpty(search.Corpus);
        Assert.Equal(["invariants"], CampaignTally.Of(search, "").Guarantees.Select(static one => one.Name));
    }

    [Theory, Slow]
    [InlineData("near 5; near 900", "near 5; near 70; near 901", false)]
    [InlineData("near 5; near 900", "near 4; near 900", true)]
    [InlineData("near 5; near 900", "near 5; near 1200", true)]
    [InlineData("say sometimes m '\"condition\": false'", "say sometimes m '\"condition\": true'", true)]
    public void New_results_and_extremes_are_new_behavior(string first, string second, bool isNew)
    {
        IEnumerable<int> Features(string script)
        {
            var (setup, features) = (Run(script, "faults: none").Setup, new RunFeatures(ReflectedShape.Of));
            var options = BugSearch.OptionsFor(number: 0, features, new(), TestContext.Current.CancellationToken);
            BugSearch.Hear(Runner.Run(setup, options), features);
            return [.. features.Met.Select(static one => one.Feature)];
        }

        Assert.Equal(isNew, Features(second).Except(Features(first)).Any());
    }

    [Fact, Slow]
    public void Clients_wait_until_the_setup_is_complete()
    {
        _file.Write("node.sh", Functions + """sleep 3; (send setup '' '"status": "complete"'); sleep 100""");

        var run = _file.Run("""
            nodes: { command: sh node.sh, ready: antithesis_setup }
            clients: { command: date +%S }
            check: none
            faults: none
            """);

        Assert.Equal(["03"], ClusterFile.Lines(run, "c1"));
    }

    [Fact, Slow]
    public void An_assertion_that_cannot_be_read_is_bad_input()
    {
        const string script = """say always m '"condition": 0'""";

        var error = Assert.Throws<BadInputException>(() => Run(script, "faults: none"));

        Assert.StartsWith("sh on n1 sends a message that needs the condition", error.Message, StringComparison.Ordinal);
        Assert.Equal(Verdict.Held, Run(script, "faults: none\nallow: bad-lines").Report.Verdict);
    }

    public void Dispose() => _file.Dispose();

    private CompletedRun Run(string script, string entries)
    {
        _file.Write("node.sh", $"{Functions}{script}\necho up; sleep 100");
        return _file.Run("""
            nodes: { command: sh node.sh, ready: output up }
            clients: { command: sleep 6 }
            check: none
            for: 8s

            """ + entries);
    }
}
