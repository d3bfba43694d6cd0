using Faultline.Checking.Verdicts;
using Faultline.Model.Nodes;
using Faultline.Simulation.Faults;
using Faultline.Workbench;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Sweeps.Installed;

/// <summary>Tests of a system such as etcd, as its users install it. They are skipped if it is missing.</summary>
/// <remarks>Each system has a class of its own, because <c>.ci/run</c> chooses whole classes.</remarks>
public abstract class InstalledSystem(string name)
{
    private const int MaxSeeds = 20;

    public string Name => name;

    [Fact]
    public void It_keeps_its_guarantees_and_repeats_its_run()
    {
        // A system that takes long to start says so by the time before its first fault.
        var settings = RunSetup.DefaultsOf(name) with
        {
            Seed = Seeds.First,
            Duration = TimeSpan.FromSeconds(15) + InstalledSystems.Find(name)!.Times.Calm,
        };
        var report = Run(settings);

        // A short run can end before clients read what they have written.
        Assert.True(report.Verdict is Verdict.Held or Verdict.Undecided, $"{report.Verdict}: {report.Command}");
        Assert.True(report.ServiceLevels.Ok > 0, $"no operation has succeeded: {report.Command}");
        Assert.Equal(report.TraceHash, Run(settings).TraceHash);
    }

    [Fact]
    public void From_snapshots_it_takes_the_course_of_a_run_that_was_never_copied()
    {
        Assert.SkipUnless(System.Runtime.Intrinsics.X86.X86Base.IsSupported, "snapshots need x64");
        TimeSpan At(double second) => InstalledSystems.Find(name)!.Times.Calm + TimeSpan.FromSeconds(second);
        var settings = RunSetup.DefaultsOf(name) with { Seed = Seeds.First, Duration = At(12) };
        var plan = new FaultPlan(
        [
            new CrashFault { Start = At(2), End = At(3), Nodes = [NodeId.Node(1)] },
            new PowerLossFault { Start = At(6), End = At(7), Nodes = [NodeId.Node(settings.Nodes)] },
        ]);
        var setup = SetupOf(settings, plan);
        var options = new RunOptions { Snapshots = new(), Cancellation = TestContext.Current.CancellationToken };

        // Each goes on from the one before: at work, while a node is down, while it recovers, and before the loss.
        foreach (var second in (double[])[1, 2.5, 3.25, 5.5, 8])
        {
            using var part = new ProgramRun(setup, options);
            part.SaveAt(At(second));
        }

        var (copied, expected) = (Runner.Run(setup, options), Runner.Run(setup, options with { Snapshots = null }));

        Assert.True(options.Snapshots.Obstacle is null, options.Snapshots.Obstacle);
        Assert.Equal(5, options.Snapshots.Resumed);
        Assert.All(expected.Logs, log => Assert.Equal(log.Value.Split('\n'), copied.Logs[log.Key].Split('\n')));
        Assert.Equal(expected.Report.TraceHash, copied.Report.TraceHash);
        Assert.Equal(expected.Report.History.Entries.Count, copied.Report.History.Entries.Count);
    }

    [Theory]
    [MemberData("Scenarios")]
    public void A_scenario_comes_to_the_verdict_that_it_expects(string path)
    {
        var scenario = Scenario.Read(Path.Combine(Checkout.Root, path));

        // Programs may do something else on another machine, so that a failure needs another seed.
        var seeds = Enumerable.Range(0, scenario.Expect == "held" ? 1 : MaxSeeds)
            .Select(more => scenario.Settings.Seed + (ulong)more);
        var report = seeds.Select(seed => Run(scenario.Settings with { Seed = seed }, scenario.Plan))
            .FirstOrDefault(run => scenario.Expects(run.Verdict));

        Assert.NotNull(report);

        // Some published bugs need a load. If a server never starts, no client does.
        if (!Path.GetFileName(path).StartsWith("bug-", StringComparison.Ordinal))
            Assert.InRange(report.History.Entries.Count, report.Verdict == Verdict.Undecided ? 0 : 1, 9);
    }

    protected static TheoryData<string> ScenariosOf(string name) =>
        [.. Checkout.Files($"systems/{name}/scenarios", ".yaml")
            .Select(static path => Path.GetRelativePath(Checkout.Root, path))];

    private static RunReport Run(RunSettings settings, FaultPlan? plan = null) => Runner.Run(
        SetupOf(settings, plan), new RunOptions { Cancellation = TestContext.Current.CancellationToken }).Report;

    private static RunSetup SetupOf(RunSettings settings, FaultPlan? plan)
    {
        RunSetup? setup = null;
        try
        {
            setup = RunSetup.Create(settings, plan);
        }
        catch (BadInputException error) when (error.Message.Contains("is not installed", StringComparison.Ordinal)
            || error.Message.StartsWith("--program: ", StringComparison.Ordinal)
            || error.Message.Contains("no program \"python3\"", StringComparison.Ordinal))
        {
            Assert.Skip(error.Message);
        }

        return setup!;
    }
}
