using Faultline.Checking.Verdicts;
using Faultline.Model.Nodes;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Searches;
using Faultline.Workbench.Shrinking;

namespace Faultline.Workbench.Tests.Programs;

public sealed class RunDeadlineTests : IDisposable
{
    /// <summary>After a restart, this node retries in a tight loop.</summary>
    private const string Nodes = """
        nodes:
          command: "if [ -e ran ]; then while :; do true <ran; done; fi; true >ran; sync; echo up; sleep 1000"
          ready: output up
        """;

    private const string Spinning = $$"""
        {{Nodes}}
        clients: { command: sleep 5 }
        check: none
        faults: crash
        for: 6s
        recovery: 24h

        """;

    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    private readonly ClusterFile _file = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public void No_run_is_stopped_before_the_limit_or_without_patience()
    {
        var (late, early) = (new Timers(), new Timers());
        RunDeadline[] deadlines = [new(TimeSpan.Zero, late), new(500 * Hour, early)];

        foreach (var deadline in deadlines.Concat(deadlines)) deadline.TryRun(static _ => 0, Cancellation, out _);

        Assert.Equal(TimeSpan.FromMinutes(15), late.Waits[0]);
        Assert.InRange(late.Waits[1], TimeSpan.FromMinutes(2), TimeSpan.FromMinutes(14));
        Assert.All(early.Waits, static wait => Assert.InRange(wait, 499 * Hour, 500 * Hour));
    }

    [Fact]
    public void Without_a_limit_nothing_is_stopped()
    {
        var timers = new Timers();

        foreach (var limit in (TimeSpan?[])[null, TimeSpan.MaxValue])
            new RunDeadline(limit, timers).TryRun(static _ => 0, Cancellation, out _);

        Assert.Empty(timers.Waits);
    }

    [Fact]
    public void The_users_cancellation_stays_one()
    {
        var deadline = new RunDeadline(Hour, new Timers(firing: 1));

        Assert.Throws<OperationCanceledException>(() => deadline.TryRun<int>(
            static stop => throw new OperationCanceledException(stop), new CancellationToken(canceled: true), out _));
    }

    [Fact]
    public void A_search_stops_a_run_that_spins_and_hands_it_over()
    {
        var (settings, stopped) = (_file.Settings(Spinning), new List<RunSetup>());
        var crash = new CrashFault { Start = Seconds(2), End = Seconds(3), Nodes = [NodeId.Node(1)] };

        var report = BugSearch.Run(settings.Programs!, settings, new SearchOptions
        {
            Runs = 2,
            Threads = 1,
            TimeLimit = Hour,
            Corpus = [new(settings, FaultPlan.Empty), new(settings, new FaultPlan([crash]))],
            Timers = new Timers(firing: 2, after: Seconds(1)),
            Stopped = stopped.Add,
            Cancellation = Cancellation,
        });

        Assert.Equal((1, false), (report.Tally!.Runs, report.Tally.IsStopped));
        Assert.Contains("a very slow run was stopped", Assert.Single(report.Tally.Refusals).Reason);
        var scenario = Scenario.Parse(ScenarioWriter.Write(Assert.Single(stopped), Verdict.Held, "-"), "stopped.yaml");
        Assert.Equal(crash.Start, Assert.IsType<CrashFault>(Assert.Single(scenario.Plan!.Faults)).Start);
    }

    [Fact]
    public void A_test_runs_no_experiment_after_its_time_limit()
    {
        ProgramStore.SkipWhereImpossible();
        var path = _file.Write("idle.yaml", $"nodes: {{ {ClusterFile.Idle} }}\n");
        var test = ProjectTest.Prepare(ProjectTest.Read(path, new()).Settings, new TestOptions
        {
            Threads = 1,
            TimeLimit = Hour,
            Timers = new Timers(firing: 2),
            Cancellation = Cancellation,
        });

        test.Run();

        Assert.All(test.Report.Experiments, static one => Assert.Equal(ExperimentOutcome.NotRun, one.Outcome));
        Assert.Contains("Give a longer --time-limit", test.Report.Sentence);
        Assert.Equal(Verdict.Undecided, test.Report.Verdict);
    }

    [Fact, Slow]
    public void An_experiment_from_a_snapshot_names_the_thread_that_spins()
    {
        ProgramStore.SkipWhereImpossible();
        var (path, told) = (_file.Write("spins.yaml", Nodes), "");
        using var stop = new CancellationTokenSource(TimeSpan.FromMinutes(5));
        var test = ProjectTest.Prepare(ProjectTest.Read(path, new()).Settings, new TestOptions
        {
            Threads = 1,
            Notice = sentence =>
            {
                told = sentence;
                stop.Cancel();
            },
            Cancellation = stop.Token,
        });

        test.Run();

        Assert.True(test.Plan!.Probed.Runner.Snapshots is { Resumed: > 0 } or { Obstacle: not null });
        Assert.Contains("on n1", told);
    }

    [Fact]
    public void Shrinking_that_has_stopped_a_run_does_not_call_its_result_minimal()
    {
        var run = _file.Run($$"""
            nodes: { {{ClusterFile.Idle}} }
            clients: { count: 2, command: exit 1 }
            check: none
            faults: none
            for: 6s
            """);

        var shrunk = Shrinker.Shrink(
            run, new ShrinkOptions { Threads = 1, TimeLimit = Hour, Timers = new Timers(firing: 1) });

        Assert.Equal((ShrinkEnd.OutOfTime, Verdict.Broken), (shrunk.End, shrunk.Run.Report.Verdict));
    }

    public void Dispose() => _file.Dispose();

    private static TimeSpan Seconds(double seconds) => TimeSpan.FromSeconds(seconds);

    /// <summary>Notes what its timers are asked to wait. Only the one with a number, from 1, ever fires.</summary>
    private sealed class Timers(int firing = 0, TimeSpan after = default) : TimeProvider
    {
        public List<TimeSpan> Waits { get; } = [];

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Waits.Add(dueTime);
            if (Waits.Count == firing && after == default) callback(state);
            return base.CreateTimer(callback, state, Waits.Count == firing ? after : Timeout.InfiniteTimeSpan, period);
        }
    }
}
