using Faultline.Checking.Verdicts;
using Faultline.Model.Nodes;
using Faultline.Model.Randomness;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Tests.Programs;

/// <summary>The store keeps its value in memory, so a crash takes it.</summary>
[Slow]
public sealed class ProgramCauseTests : IDisposable
{
    private const string Script = "1s c1 write, 5s c1 read";

    private static readonly CrashFault Crash = new() { Start = Seconds(2), End = Seconds(3), Nodes = [NodeId.Node(1)] };

    private static readonly SlowLinksFault Slow =
        new() { Start = Seconds(0.5), End = Seconds(1.5), Delay = Seconds(0.01), Chance = Chance.Always };

    private readonly ProgramStore _store = new();

    private static RunOptions Options => new() { Cancellation = TestContext.Current.CancellationToken };

    [Fact]
    public void The_fault_that_matters_is_named_and_the_other_is_not()
    {
        var run = Run("", Slow, Crash);

        var report = TraceRecorder.Explain(run, Options).Report;

        Assert.False(report.Faults[0].IsInert);
        Assert.Equal((FaultRole.Cause, "crash"), (report.Cause?.Role, Assert.Single(report.Cause!.Faults).Kind));
        Assert.Contains("Cause: crash of store from 2s to 3s.", FailureCause.Of(report), StringComparison.Ordinal);

        // A run that is too dear is not repeated.
        var large = run with { Report = run.Report with { Events = ProgramCauseSearch.MaxEvents } };
        Assert.Null(ProgramCauseSearch.Find(large, Options));
    }

    [Fact]
    public void No_fault_is_blamed_for_what_happens_without_it() =>
        Assert.Equal(FaultRole.NotNeeded, TraceRecorder.Explain(Run(" old", Slow), Options).Report.Cause?.Role);

    [Theory]
    [InlineData("echo up; sleep 99", FaultRole.Cause)]
    [InlineData("echo up; sleep 5; exit 1", FaultRole.NotNeeded)]
    public void A_failure_needs_no_fault_only_if_an_empty_plan_shows_it(string first, FaultRole? expected)
    {
        using var file = new ClusterFile();
        var run = file.Run($$"""
            nodes: { command: {{first}}, later: exit 1, ready: output up }
            clients: { command: sleep 20 }
            check: none
            faults: [{ kind: crash, start: 1s, end: 2s, nodes: [n1] }, { kind: crash, start: 7s, end: 8s, nodes: [n1] }]
            """);

        Assert.Equal(Verdict.Broken, run.Report.Verdict);
        Assert.Equal(expected, ProgramCauseSearch.Find(run, Options)?.Role);
    }

    public void Dispose() => _store.Dispose();

    private static TimeSpan Seconds(double seconds) => TimeSpan.FromSeconds(seconds);

    private CompletedRun Run(string argument, params Fault[] faults)
    {
        ProgramStore.SkipWhereImpossible();
        var settings = _store.Write(argument, "python3 client.py {name}- {script}").Settings
            .WithOption("script", Script);
        var run = Runner.Run(RunSetup.Create(settings, new FaultPlan(faults)), Options);
        Assert.Equal(Verdict.Broken, run.Report.Verdict);
        return run;
    }
}
