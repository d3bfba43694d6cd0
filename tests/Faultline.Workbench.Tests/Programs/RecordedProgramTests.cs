using Faultline.Checking.Verdicts;
using Faultline.Model.Nodes;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Comparisons;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Stages;
using Faultline.Workbench.Stepping;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Tests.Programs;

/// <summary>Users can step through the recorded runs of programs, watch them and compare them.</summary>
[Slow]
public sealed class RecordedProgramTests : IDisposable
{
    private readonly ProgramStore _store = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public void A_run_can_be_stepped_through_and_watched_without_running_again()
    {
        ProgramStore.SkipWhereImpossible();
        var scenario = _store.Write("", "sh -c 'echo hello from {name}; exec python3 client.py {name}-'");
        var setup = RunSetup.Create(scenario.Settings, scenario.Plan);
        var moments = new RunMoments(setup);
        var run = Runner.Run(setup, new RunOptions { Moments = moments, Cancellation = Stop });
        Directory.Delete(_store.Folder, recursive: true);
        Directory.CreateDirectory(_store.Folder);

        var stepper = new Stepper(setup, moments);
        Assert.Empty(stepper.OutputOf(setup.Hosts.Clients[0]));
        Assert.True(stepper.ForwardUntil(Breakpoint.Parse("c1 prints hello").IsHit, Stop));
        Assert.Equal(["hello from c1"], stepper.OutputOf(setup.Hosts.Clients[0]));
        var (place, words) = (stepper.Position, stepper.Last.Select(static entry => TraceWords.Of(entry)).ToList());
        stepper.GoTo(TimeSpan.FromSeconds(3), Stop);
        Assert.InRange(stepper.History.Entries.Count, 1, run.Report.History.Entries.Count - 1);
        stepper.GoTo(place, Stop);
        Assert.Equal(words, stepper.Last.Select(static entry => TraceWords.Of(entry)));

        var stage = new StageFeed(setup, moments).Next(TimeSpan.Zero, setup.Settings.Duration, maxMessages: 1_000);
        Assert.Equal(run.Report.History.Entries.Count, stage.Operations.Count);
        Assert.Contains(stage.Messages, static message => message.Name == "c1-0");
        Assert.Contains(stage.Changes, static change => change is { Kind: StageChangeKind.News, Text: "prints hello from c1" });
    }

    [Fact]
    public void Two_values_of_an_option_are_compared_with_the_same_seeds_and_faults()
    {
        ProgramStore.SkipWhereImpossible();
        var path = _store.Write("").Path;
        var report = Comparison.Run(new ComparisonRequest([path, path + ":reads=old"])
        {
            Seeds = new CampaignSeeds(1, 1),
            Faults = FaultChoice.Parse("slow-links"),
            ProgramDuration = TimeSpan.FromMinutes(2),
        }, cancellation: Stop);

        Assert.Equal([SituationKind.NoFault, SituationKind.Chosen], report.Situations);
        Assert.Equal(Verdict.Held, report.Systems[0][SituationKind.NoFault].Verdict);

        // The clients end before the first fault.
        Assert.Equal(
            [Verdict.Undecided, Verdict.Broken],
            report.Systems.Select(static system => system[SituationKind.Chosen].Verdict));
        Assert.Equal($"{path} reads=old", report.Systems[1].Name);
        Assert.NotEmpty(report.Systems[0][SituationKind.Chosen].Runs[0].Faults);
        Assert.Equal(report.Systems[0][SituationKind.Chosen].Runs[0].Faults, report.Systems[1][SituationKind.Chosen].Runs[0].Faults);
        Assert.Empty(report.Advice);
        Assert.DoesNotContain(ComparisonStudy.Of(report).Tables[0].Rows, static row => row.Name == "anyone may join");
    }

    [Fact]
    public void Objectives_are_measured_under_faults()
    {
        ProgramStore.SkipWhereImpossible();
        var pause = new PauseFault { Start = TimeSpan.FromSeconds(1), End = TimeSpan.FromSeconds(3), Nodes = [NodeId.Node(1)] };
        var setup = RunSetup.Create(_store.Write("").Settings, new FaultPlan([pause]));
        var run = Runner.Run(setup, new RunOptions { Cancellation = Stop });

        Assert.NotNull(Assert.Single(run.With(ObjectiveChoice.Read(["p99<1us"]), Stop).Report.Objectives).Report.BudgetSpent);
    }

    public void Dispose() => _store.Dispose();
}
