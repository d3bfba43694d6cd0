using Faultline.Model.Randomness;
using Faultline.Programs;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Searches;
using Faultline.Workbench.Tests.Programs;

namespace Faultline.Workbench.Tests.Searches;

/// <summary>What a search of programs spends on starts, restarts and operations. The costs are invented.</summary>
public sealed class ProgramBudgetTests : IDisposable
{
    private const long Rest = 100_000, Quick = 300, Slow = 200_000;

    private readonly ClusterFile _file = new();

    [Fact]
    public void Slow_restarts_are_rare_and_quick_ones_are_not()
    {
        double Restarts(long cost) => Search(Quick, cost).Skip(20).Average(RestartsIn);

        Assert.InRange(Restarts(Slow), 0.05, 1);
        Assert.InRange(Restarts(Quick), 3, 100);
    }

    [Fact]
    public void Slow_starts_are_shared_and_every_option_of_the_nodes_still_gets_its_turn()
    {
        var trials = Search(Slow, Quick);

        Assert.InRange(trials.DistinctBy(static trial => trial.Settings.BootSeed).Count(), 8, 40);
        Assert.All(
            trials.GroupBy(static trial => trial.Settings.BootSeed),
            static same =>
                Assert.Single(same.DistinctBy(static trial => trial.Settings.Options.GetValueOrDefault("cache"))));
        Assert.Equal(8, trials.DistinctBy(static trial => trial.Settings.Options.GetValueOrDefault("cache")).Count());
        Assert.All(trials.Skip(1).SelectMany(static trial => trial.Plan.Faults), static fault =>
            Assert.True(fault.Start > TimeSpan.FromSeconds(3)));
    }

    [Fact]
    public void Quick_starts_are_not_shared() =>
        Assert.All(Search(Quick, Quick).Skip(1), static trial => Assert.Null(trial.Settings.BootSeed));

    [Theory]
    [InlineData(20_000, 1, 4)]
    [InlineData(500_000, 0.05, 0.2)]
    public void Clients_are_busy_for_about_half_the_work_of_the_rest_of_a_run(long second, double least, double most) =>
        Assert.InRange(
            Search(Quick, Quick, second).Skip(20).Average(static trial => BusyIn(trial).TotalSeconds), least, most);

    [Theory]
    [InlineData(300, 1, 240)]
    [InlineData(80, 1, 60)]
    [InlineData(300, 1.9, 100)]
    [InlineData(300, 2.5, 2)]
    [InlineData(300, 3, 60)]
    public void A_pause_is_short_in_a_busy_period_and_long_before_it_unless_the_client_works_hard_anyway(
        int longest, double now, int expected) => Assert.Equal(expected, BusyPeriods.Of("2s..3s")!.Adjust(
            TimeSpan.FromMilliseconds(60), TimeSpan.FromMilliseconds(longest), TimeSpan.FromSeconds(now))
            .TotalMilliseconds, 0.01);

    [Fact]
    public void Busy_periods_are_near_faults()
    {
        var periods = Search(Quick, Slow, second: 500_000).Skip(20).Where(static trial => trial.Plan.Faults.Count > 0)
            .SelectMany(static trial => (BusyPeriods.Of(trial.Settings.Busy)?.All ?? []).Select(period =>
                trial.Plan.Faults.Any(fault =>
                    period.End >= fault.Start && period.Start <= fault.End + TimeSpan.FromSeconds(2))))
            .ToList();

        Assert.InRange(periods.Count(static isNear => isNear), periods.Count * 9 / 10, periods.Count);
    }

    [Theory]
    [InlineData("echo {until}", true)]
    [InlineData("sleep 50", false)]
    public void A_run_ends_soon_after_its_faults_if_its_clients_are_told_and_keeps_its_quiet_time(
        string client, bool ends)
    {
        var trials = Search(Quick, Slow, client: client);

        Assert.Equal(ends, trials.Exists(static trial => trial.Settings.Duration < TimeSpan.FromSeconds(45)));
        Assert.All(trials, static trial =>
        {
            var end = trial.Settings.Programs!.Times.EndIn(trial.Settings);
            Assert.Equal(TimeSpan.FromSeconds(20), trial.Settings.Duration - end);
            Assert.All(trial.Plan.Faults, fault => Assert.True(fault.End <= end));
        });
    }

    [Fact]
    public void Variations_begin_after_some_work_that_earlier_searches_may_have_done()
    {
        bool IsVaried(long earlier)
        {
            var settings = Settings("echo {until}");
            var source = new TrialSource(settings.Programs!, settings, new Prng(1))
            {
                FreshWork = 1_000,
                Effort = new(0, earlier),
            };
            var kept = source.Fresh();
            for (var i = 0; i < 10; i++) source.Vary(kept, kept);
            return source.Effort.NewRuns < 11;
        }

        Assert.Equal([false, true], [IsVaried(999), IsVaried(1_000)]);
    }

    public void Dispose() => _file.Dispose();

    private static int RestartsIn(Trial trial) =>
        trial.Plan.Faults.OfType<CrashFault>().Sum(static one => one.Nodes.Count);

    private static TimeSpan BusyIn(Trial trial) => BusyPeriods.Of(trial.Settings.Busy)?.Length ?? default;

    /// <summary>Gets new and varied runs, each of which has learnt from all before it.</summary>
    private List<Trial> Search(long start, long restart, long second = 100_000, string client = "echo {until}")
    {
        var settings = Settings(client);
        var (source, trials) =
            (new TrialSource(settings.Programs!, settings, new Prng(1)) { FreshWorkloads = 200 }, new List<Trial>());
        while (trials.Count < 240)
        {
            var trial = trials.Count < 200
                ? source.Fresh()
                : source.Vary(trials[trials.Count - 150], trials[trials.Count - 99]);
            var busy = (long)(second * BusyIn(trial).TotalSeconds);
            long[] restarts = [.. Enumerable.Repeat(restart, RestartsIn(trial))];
            source.Learn(trial,
                new ProgramWork(start + Rest + busy + restarts.Sum(), start, TimeSpan.FromSeconds(3), busy, restarts));
            trials.Add(trial);
        }

        return trials;
    }

    private RunSettings Settings(string client)
    {
        ProgramStore.SkipWhereImpossible();
        return Scenario.Read(_file.Write("cluster.yaml", $$"""
            options:
              cache: { type: number, default: 1, summary: An option of the nodes }
              keys: { type: number, default: 1, summary: An option of the clients }
            nodes: { count: 3, command: 'sleep 99{cache}' }
            clients: { command: '{{client}} {keys}' }
            check: none
            faults: crash,partition
            quiet: 20s
            search: { options: { cache: [1, 2, 3, 4, 5, 6, 7, 8], keys: [1, 2, 3] } }
            """)).Settings;
    }
}
