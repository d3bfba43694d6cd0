using Faultline.Model.Nodes;
using Faultline.Model.Randomness;
using Faultline.Programs;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Moments;
using Faultline.Simulation.Searches;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Searches;
using Faultline.Workbench.Tests.Programs;

namespace Faultline.Workbench.Tests.Searches;

/// <summary>The strategies of a search. What earlier runs of programs have shown is invented.</summary>
public sealed class StrategyTests : IDisposable
{
    private const string Store = """
        nodes: { count: 3, command: 'sleep 99{nodes}', actions: { compact: 'true' } }
        clients: { count: 3, command: sleep 99 }
        faults: all
        for: 20s

        """;

    private const string Application = """
        nodes:
          - { name: db, command: sleep 99, dependency: true }
          - { name: app, command: cat }
        clients: { command: sleep 99 }

        """;

    private static readonly NodeId Database = NodeId.Node(1), App = NodeId.Node(2);

    private readonly ClusterFile _file = new();

    [Fact]
    public void No_strategy_is_off_for_programs()
    {
        var used = StrategiesOf(_file.Settings(Store + "mayLose: minority"))
            .Concat(StrategiesOf(_file.Settings(Store + "search: { firstStart: true }")));

        Assert.Empty(Strategy.OfPrograms.Except(used));
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("search: { weight: 1 }", true)]
    public void Replicas_get_faults_without_an_aim_only_if_their_file_has_workloads(string entry, bool isUsed)
    {
        var used = StrategiesOf(_file.Settings(Store + entry));

        Assert.Equal((isUsed, isUsed), (used.Contains(Strategy.Few), used.Contains(Strategy.Long)));
    }

    [Fact]
    public void A_variation_leaves_an_action_on_a_node_that_has_it()
    {
        var settings = _file.Settings("""
            nodes: [{ command: sleep 99, actions: { compact: 'true' } }, { count: 2, command: cat }]
            clients: { command: sleep 99 }
            faults: action
            """);
        var source = new TrialSource(SystemRegistry.Of(settings), settings, new Prng(1));
        var kept = source.Ordinary();

        var faults = Enumerable.Range(0, 200).SelectMany(_ => source.Vary(kept, kept).Plan.Faults);

        Assert.Equal([NodeId.Node(1)], faults.OfType<ActionFault>().SelectMany(static one => one.Nodes).Distinct());
    }

    [Fact]
    public void No_strategy_is_off_for_simulated_nodes() =>
        Assert.Empty(Strategy.OfNodes.Except(StrategiesOf(RunSetup.DefaultsOf("kv-paxos"))));

    [Fact]
    public void No_strategy_is_off_for_programs_of_Maelstrom() => Assert.Empty(
        Strategy.OfNodes.Except(StrategiesOf(
            RunSetup.DefaultsOf("maelstrom").WithOption("program", "cat") with { Faults = "all" })));

    [Fact]
    public void The_report_counts_each_strategy_and_says_what_an_unused_one_needs()
    {
        var settings = RunSetup.DefaultsOf("kv-paxos") with { Duration = TimeSpan.FromSeconds(5), Faults = "loss" };
        var report = BugSearch.Run(SystemRegistry.Find("kv-paxos"), settings, new() { Runs = 4, Threads = 1 });
        var tally = CampaignTally.Of(report, "kv-paxos");

        Assert.Equal(4, tally.Strategies.Take(4).Sum(static one => one.Runs));
        Assert.Contains(
            "| changing majorities | 0 | a minority that can be taken away |", CampaignFiles.Summary(tally),
            StringComparison.Ordinal);
    }

    [Fact]
    public void Replicas_change_their_majority_at_the_pace_of_their_failovers()
    {
        double Length(double failover) => Trials(_file.Settings(Store), TimeSpan.FromSeconds(failover))
            .Where(static trial => trial.Strategy == Strategy.Majorities || trial.Strategy == Strategy.Handovers)
            .SelectMany(static trial => trial.Plan.Faults).Where(static fault => fault is PartitionFault { When: null })
            .Average(static fault => (fault.End - fault.Start).TotalSeconds);

        Assert.InRange(Length(0.2), 0.15, 0.6);
        Assert.InRange(Length(2), 1.5, 6);
    }

    [Theory]
    [InlineData("count: 3, command: sleep 99", "", new[] { 3, 12 })]
    [InlineData("write: 'PUT http://n1/{value}', read: 'GET http://n1/'", "", new[] { 1, 4 })]
    [InlineData("command: sleep 99", "", new[] { 1 })]
    [InlineData("count: 3, command: sleep 99", "check: none", new[] { 3 })]
    [InlineData("count: 3, command: sleep 99", "search: { weight: 1 }", new[] { 3 })]
    [InlineData("command: sleep 99", "search: { clients: [1, 7] }", new[] { 1, 7 })]
    public void Clients_become_more_unless_they_may_rely_on_their_number(string clients, string more, int[] numbers) =>
        Assert.Equal(numbers, Trials(_file.Settings($$"""
            nodes: { command: sleep 99 }
            clients: { {{clients}} }
            {{more}}
            """)).Select(static trial => trial.Settings.Clients).Distinct().Order());

    [Fact, Slow]
    public void A_client_that_fails_only_in_a_crowd_is_no_finding()
    {
        _file.Write("client.sh", """
            [ $1 -le 2 ] || exit 1
            echo '{"type": "invoke", "f": "write", "value": 1}'; sleep 1; echo '{"type": "ok", "f": "write"}'
            echo '{"type": "invoke", "f": "read"}'; sleep 1; echo '{"type": "ok", "f": "read", "value": 1}'
            """);
        var report = ClusterFile.Search(_file.Settings($$"""
            nodes: { {{ClusterFile.Idle}} }
            clients: { count: 2, command: 'sh client.sh {number}' }
            faults: none
            """), 12);

        Assert.Empty(report.Findings);
        var refused = Assert.Single(CampaignTally.Of(report, "").Refusals);
        Assert.Equal(1, refused.Count);
        Assert.Contains("in a run with 8 clients, and the file has 2", refused.Reason, StringComparison.Ordinal);
    }

    [Theory, Slow]
    [InlineData(2, 0)]
    [InlineData(0, 1)]
    public void Clients_that_starve_are_a_finding_only_under_the_load_of_their_file(int served, int findings)
    {
        _file.Write("client.sh", $$"""
            echo '{"type": "invoke", "f": "write", "value": 1}'; sleep 1; echo '{"type": "ok", "f": "write"}'
            echo '{"type": "invoke", "f": "read"}'; [ $1 -le {{served}} ] || sleep 999
            sleep 1; echo '{"type": "ok", "f": "read", "value": 1}'
            """);
        var report = ClusterFile.Search(_file.Settings($$"""
            nodes: { {{ClusterFile.Idle}} }
            clients: { count: 2, command: 'sh client.sh {number}' }
            faults: none
            """), 12);

        Assert.Equal(findings, report.Findings.Count);
        Assert.All(report.Findings, static found => Assert.Equal(2, found.Trial.Settings.Clients));
        if (findings == 0)
        {
            var refused = Assert.Single(CampaignTally.Of(report, "").Refusals);
            Assert.Contains("may be overload", refused.Reason, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("", new[] { DiskModel.Ext4, DiskModel.Xfs, DiskModel.Posix })]
    [InlineData("diskModel: ext4", new[] { DiskModel.Ext4 })]
    [InlineData("diskModel: xfs", new[] { DiskModel.Xfs })]
    public void The_disk_model_varies_unless_it_is_named(string entry, DiskModel[] models) => Assert.Equal(
        models, Trials(_file.Settings(Store + entry)).Select(static one => one.Settings.DiskModel).Distinct().Order());

    [Fact]
    public void A_clock_is_set_by_minutes_to_a_day_for_good_and_a_node_restarts_then_if_the_budget_allows()
    {
        var trials = Trials(_file.Settings(Store)).FindAll(static trial => trial.Strategy == Strategy.ClockSteps);

        var restarted = trials.Count(static trial =>
        {
            var step = Assert.Single(trial.Plan.Faults.OfType<ClockJumpFault>());
            Assert.True(step.Forever);
            Assert.InRange(step.Jump.Duration(), TimeSpan.FromMinutes(1), TimeSpan.FromDays(1));
            return trial.Plan.Faults.Any(one => one is CrashFault or PowerLossFault && one.Start >= step.Start);
        });

        Assert.True(2 * restarted > trials.Count, $"{restarted} of {trials.Count}");
    }

    [Fact]
    public void Default_faults_break_the_connections_of_an_application_and_seldom_restart_it()
    {
        var settings = _file.Settings(Application);
        var seeds = Enumerable.Range(1, 60).Select(seed => RunSetup.Create(settings with { Seed = (ulong)seed }).Plan);
        foreach (var plans in new[] { seeds.ToList(), Trials(settings).ConvertAll(static trial => trial.Plan) })
        {
            var faults = plans.SelectMany(static plan => plan.Faults).ToList();
            Assert.Superset(
                new HashSet<string> { ConnectionResetFault.Name, IdleTimeoutFault.Name, DnsOutageFault.Name },
                faults.Select(static fault => fault.Kind).ToHashSet());
            Assert.InRange(plans.Count(static plan => plan.Faults.Any(MayRestartApp)), 1, plans.Count / 2);
            Assert.DoesNotContain(faults, static one =>
                one is HostFault { Nodes: var nodes } and (DiskFault or PowerLossFault) && nodes.Contains(Database));
        }
    }

    [Theory]
    [InlineData("cat, after: db", true)]
    [InlineData("sleep 98, after: db", false)]
    [InlineData("cat", false)]
    public void A_node_that_waits_for_another_program_is_an_application(string second, bool isApplication)
    {
        var settings = _file.Settings($$"""
            nodes: [{ name: db, command: sleep 99 }, { command: {{second}} }]
            clients: { command: sleep 99 }
            """);
        var faults = RunSetup.Create(settings with { Seed = 2, Duration = TimeSpan.FromMinutes(10) }).Plan.Faults;

        Assert.Equal(isApplication, faults.Any(static fault => fault is ConnectionResetFault));
        Assert.Equal(!isApplication, faults.Any(MayRestartApp));
        Assert.Contains(faults, static fault => fault is PowerLossFault { Nodes: var all } && all.Contains(Database));
    }

    [Fact]
    public void Faults_that_a_file_names_strike_its_application_in_any_seed() => Assert.Contains(
        RunSetup.Create(_file.Settings(Application + "faults: crash\nfor: 10m") with { Seed = 2 }).Plan.Faults,
        MayRestartApp);

    public void Dispose() => _file.Dispose();

    private static bool MayRestartApp(Fault fault) =>
        fault is HostFault some and (CrashFault or PowerLossFault or DiskFault)
        && (some.Nodes.Contains(App) || fault.Aim is not null);

    private static HashSet<Strategy> StrategiesOf(RunSettings settings) =>
        [.. Trials(settings).SelectMany(trial => trial.StrategiesBeside(settings))];

    private static List<Trial> Trials(RunSettings settings, TimeSpan? failover = null)
    {
        var source = new TrialSource(SystemRegistry.Of(settings), settings, new Prng(1)) { FreshWorkloads = 0 };
        List<Trial> trials = [source.Ordinary()];
        if (settings.HasPrograms)
        {
            source.Learn(
            [
                (new Moment { Event = Moment.Election }, 2),
                .. new[] { Moment.Write, Moment.Sync, Moment.Prints, Moment.Ack }
                    .Select(static name => (new Moment { Event = name, Type = "log" }, 9L)),
            ]);
            source.Learn(trials[0], new ProgramWork(1_000, 100, default(TimeSpan), 0, [10])
            {
                HasThreads = true,
                Failovers = [failover ?? TimeSpan.FromSeconds(1)],
            });
        }

        trials.AddRange(Enumerable.Range(0, 400).Select(_ => source.Fresh()));
        return [.. trials, .. trials.Take(10).Select(trial => source.Vary(trial, trial))];
    }
}
