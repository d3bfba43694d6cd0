using Faultline.Checking.Verdicts;
using Faultline.Model.Randomness;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Moments;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Searches;
using Faultline.Workbench.Shrinking;

namespace Faultline.Workbench.Tests.Programs;

/// <summary>The entry <c>search</c> of a file with programs.</summary>
public sealed class SearchedWorkloadTests : IDisposable
{
    private const string Programs = $$"""
        options:
          client: { default: plain, values: [plain, wide, unsafe], summary: The client }
          operations: { type: list, default: put, values: [put, get, watch, compact], summary: What it does }
          pause: { type: number, default: 100, summary: Its pace }
        nodes: { count: 3, {{ClusterFile.Idle}} }
        clients:
          command: echo {nodes} {operations}; case {operations}:{pause} in *watch*:5) echo failed; exit 1;; esac
        check: none
        faults: crash
        for: 6s

        """;

    private const string Search = """
        search:
          - options: { pause: [100, 50] }
          - weight: 3
            nodes: [1, 3, 5]
            for: [5s, 6s, 1h]
            faults: pause
            options: { client: wide, operations: [put, get, watch, compact], pause: [20, 5] }
        """;

    private readonly ClusterFile _file = new();

    [Fact]
    public void New_runs_draw_from_one_item_with_its_faults()
    {
        var trials = Trials(static settings => settings);
        var wide = trials.Where(static trial => trial.Settings.Options.ContainsKey("client")).ToList();

        Assert.Equal([1, 3, 5], wide.Select(static trial => trial.Settings.Nodes).Distinct().Order());
        Assert.Equal([5, 6], wide.Select(static trial => trial.Settings.Duration.TotalSeconds).Distinct().Order());
        Assert.Equal(["20", "5"], Values(wide, "pause"));
        Assert.Contains("get,compact", Values(wide, "operations"));
        Assert.Equal(["pause"], Kinds(wide));
        Assert.Equal(["", "50"], Values(trials.Except(wide), "pause"));
        Assert.Equal(["crash"], Kinds(trials.Except(wide)));
    }

    [Fact]
    public void What_the_user_has_set_stays()
    {
        var trials = Trials(static settings => settings.WithOption("pause", "7") with
        {
            Nodes = 5,
            Faults = "power-loss",
            Duration = TimeSpan.FromSeconds(9),
        });

        Assert.All(trials, static trial => Assert.Equal(5, trial.Settings.Nodes));
        Assert.All(trials, static trial => Assert.Equal(9, trial.Settings.Duration.TotalSeconds));
        Assert.Equal(["7"], Values(trials, "pause"));
        Assert.Equal(["wide"], Values(trials, "client"));
        Assert.Equal(["power-loss"], Kinds(trials));
    }

    [Fact]
    public void A_choice_that_no_item_has_is_searched_as_it_is() =>
        Assert.Equal([""], Values(Trials(static settings => settings.WithOption("client", "unsafe")), "pause"));

    [Fact]
    public void New_runs_seldom_have_what_all_runs_of_a_frequent_failure_had()
    {
        int Watching(params string[] failed) => Trials(static run => run.WithOption("client", "wide"), failed).Take(60)
            .Count(static trial => Values([trial], "operations")[0].Contains("watch", StringComparison.Ordinal));

        Assert.InRange(Watching("put,watch"), 25, 60);
        Assert.InRange(Watching("put,watch", "get,watch"), 1, 15);
    }

    [Fact]
    public void New_runs_seldom_have_the_value_that_all_runs_of_a_frequent_failure_had()
    {
        var source = Source(static run => run.WithOption("client", "wide"), out var settings);
        foreach (var operations in (string[])["put", "get"])
            Fail(source, settings.WithOption("operations", operations).WithOption("pause", "5"));

        Assert.InRange(Enumerable.Range(0, 60).Count(_ => source.Fresh().Settings.Options["pause"] == "5"), 1, 15);
    }

    [Fact]
    public void Faults_wait_only_for_what_runs_with_their_kinds_have_reached()
    {
        var source = Source(static run => run, out var settings);
        source.Learn(new Trial(settings, FaultPlan.Empty), [(new Moment { Event = Moment.Rename, Type = "log" }, 1)]);

        var aimed = Enumerable.Range(0, 60).SelectMany(_ => source.Fresh().Plan.Faults)
            .Where(static fault => fault.When?.Event == Moment.Rename);

        Assert.Equal(["crash"], aimed.Select(static fault => fault.Kind).Distinct());
    }

    [Fact, Slow]
    public void Shrinking_simplifies_options_only_within_their_item()
    {
        var run = _file.Run(Programs + Search, static settings => settings.WithOption("client", "wide")
            .WithOption("operations", "get,watch,compact").WithOption("pause", "5") with
        { Nodes = 5, Faults = "none" });
        var shrunk = Shrinker.Shrink(run, new ShrinkOptions { Threads = 1 }).Run;

        Assert.Equal(["5 get,watch,compact", "failed"], ClusterFile.Lines(run, "c1"));
        Assert.Equal(["1 watch", "failed"], ClusterFile.Lines(shrunk, "c1"));
        Assert.Equal("wide", shrunk.Setup.Settings.Options["client"]);
    }

    [Theory]
    [InlineData("search: { options: { pace: 1 } }", "pace")]
    [InlineData("search: { options: { pause: [1, x] } }", "option pause cannot be \"x\"")]
    [InlineData("search: { options: { pause: [] } }", "pause is empty")]
    [InlineData("search: { options: { operations: [put, cut] } }", "option operations cannot have \"cut\"")]
    [InlineData("search: { nodes: [0] }", "nodes cannot have \"0\"")]
    [InlineData("search: { for: [10s, soon] }", "for cannot have \"soon\"")]
    [InlineData("search: { faults: fire }", "fire")]
    [InlineData("search: [a]", "each of search must be a mapping")]
    public void A_wrong_item_is_refused(string search, string words) =>
        Assert.Contains(words, _file.Refusal(Programs + search), StringComparison.Ordinal);

    [Fact]
    public void Only_listed_numbers_of_nodes_run() => Assert.EndsWith(
        "runs with 1 or 3 or 5",
        Assert.Throws<BadInputException>(() => _file.Run(Programs + Search, static run => run with { Nodes = 2 })).Message,
        StringComparison.Ordinal);

    [Fact, Slow]
    public void Failures_of_one_guarantee_are_told_apart_by_the_operation_that_shows_them()
    {
        _file.Write("client.sh", """
            say() { echo "$1"; sleep 0.1; }
            say '{"type": "invoke", "f": "put", "op": {"f": "put", "key": "a", "value": "1"}}'
            say '{"type": "ok", "f": "put", "result": {"f": "kv", "applied": true}}'
            say '{"type": "invoke", "f": "read", "op": {"f": "kv-'$1'", "key": "a", "end": "", "limit": 1, "from": 2}}'
            [ $1 = range ] && result='"kv-page", "revision": 1' || result='"kv-changes", "next": 3'
            say '{"type": "ok", "f": "read", "result": {"f": '"$result"', "items": []}}'
            """);
        var run = _file.Run($$"""
            options: { read: { default: range, values: [range, watch], summary: The read } }
            nodes: { {{ClusterFile.Idle}} }
            clients: { command: "sh client.sh {read}" }
            faults: none
            search: { options: { read: [range, watch] } }
            """);
        var report = BugSearch.Run(
            run.Setup.System, run.Setup.Settings, new SearchOptions { Runs = 8, Threads = 1, KeepGoing = true });

        Assert.Equal(Verdict.Broken, run.Report.Verdict);
        Assert.Equal(["linearizable", "linearizable"], report.Findings.Select(static found => found.Guarantee));
    }

    [Fact, Slow]
    public void A_run_counts_only_for_what_it_has_checked()
    {
        _file.Write("client.sh", """
            echo '{"type": "invoke", "f": "write", "value": 1}'
            echo '{"type": "ok", "f": "write", "value": 1}'
            echo '{"type": "invoke", "f": "read"}'
            echo '{"type": "ok", "f": "read", "value": 1}'
            """);
        var setup = _file.Run($$"""
            options: { check: { default: linearizable, values: [linearizable, set-elements], summary: The check } }
            nodes: { {{ClusterFile.Idle}} }
            clients: { command: sh client.sh }
            check: "{check}"
            faults: none
            search: { options: { check: [linearizable, set-elements] } }
            """).Setup;
        var search = BugSearch.Run(setup.System, setup.Settings, new SearchOptions { Seed = 3, Runs = 8, Threads = 1 });
        var seeds = Campaign.Run(
            setup.Settings, new CampaignSeeds(1, 8) { Vary = true },
            cancellation: TestContext.Current.CancellationToken);

        Assert.All([CampaignTally.Of(search, ""), CampaignTally.Of(seeds)], static tally =>
        {
            var sets = Assert.Single(tally.Findings);
            Assert.StartsWith("check cannot be \"set-elements\" for a register", sets.Detail, StringComparison.Ordinal);
            Assert.Equal(sets.Count, tally.UndecidedRuns);
            Assert.Equal(
                [("invariants", 8, 0), ("linearizable", 8 - sets.Count, 0), ("set-elements", 0, sets.Count)],
                tally.Guarantees.OrderBy(static one => one.Name, StringComparer.Ordinal)
                    .Select(static one => (one.Name, one.Held, one.Undecided)));
        });
    }

    public void Dispose() => _file.Dispose();

    private static string[] Values(IEnumerable<Trial> trials, string option) =>
        [.. trials.Select(trial => trial.Settings.Options.GetValueOrDefault(option, "")).Distinct().Order(StringComparer.Ordinal)];

    private static string[] Kinds(IEnumerable<Trial> trials) =>
        [.. trials.SelectMany(static trial => trial.Plan.Faults).Select(static fault => fault.Kind).Distinct()];

    private static void Fail(TrialSource source, RunSettings run) =>
        source.Avoid(new SearchFinding(new Trial(run, FaultPlan.Empty), "linearizable", "", 1, default));

    /// <summary>New runs, and runs that are varied from two of them.</summary>
    private List<Trial> Trials(Func<RunSettings, RunSettings> change, params string[] failed)
    {
        var source = Source(change, out var settings);
        foreach (var (number, operations) in failed.Index())
            Fail(source, settings.WithOption("operations", operations).WithOption("pause", $"{number}"));
        var trials = Enumerable.Range(0, 60).Select(_ => source.Fresh()).ToList();
        return [.. trials, .. trials.Zip(trials.Skip(1), source.Vary)];
    }

    private TrialSource Source(Func<RunSettings, RunSettings> change, out RunSettings settings)
    {
        ProgramStore.SkipWhereImpossible();
        settings = change(Scenario.Read(_file.Write("cluster.yaml", Programs + Search)).Settings);
        return new(SystemRegistry.Find(settings.System), settings, Prng.Stream(1, "trials")) { FreshWorkloads = 60 };
    }
}
