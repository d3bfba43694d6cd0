using Faultline.Checking.Verdicts;
using Faultline.Simulation.Faults;
using Faultline.Workbench;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Sweeps;

/// <summary>Systems such as etcd as their users install them. Those that are missing here are skipped.</summary>
public sealed class InstalledSystemTests
{
    private const int MostSeeds = 20;

    public static TheoryData<string> Names => [.. SystemRegistry.Installed.Select(static installed => installed.System.Name)];

    public static TheoryData<string> Scenarios =>
        [.. Checkout.Files("systems", ".yaml").Where(static path => path.Contains("/scenarios/", StringComparison.Ordinal))
            .Select(static path => Path.GetRelativePath(Checkout.Root, path))];

    [Theory]
    [MemberData(nameof(Names))]
    public void A_system_keeps_its_guarantees(string name)
    {
        var report = Run(Short(name));

        // A short run can end before clients read what they have written.
        Assert.True(report.Verdict is Verdict.Held or Verdict.Undecided, report.Verdict.ToString());
        Assert.True(report.ServiceLevels.Ok > 0, "no operation has succeeded");
    }

    [Theory(Explicit = true)]
    [MemberData(nameof(Names))]
    public void A_system_repeats_its_runs(string name) => Assert.Equal(Run(Short(name)).TraceHash, Run(Short(name)).TraceHash);

    [Theory(Explicit = true)]
    [MemberData(nameof(Scenarios))]
    public void A_scenario_comes_to_the_verdict_that_it_expects(string path)
    {
        var scenario = Scenario.Read(Path.Combine(Checkout.Root, path));

        // Programs may do something else on another machine, so that a failure needs another seed.
        var seeds = Enumerable.Range(0, scenario.Expect == "held" ? 1 : MostSeeds).Select(more => scenario.Settings.Seed + (ulong)more);
        var report = seeds.Select(seed => Run(scenario.Settings with { Seed = seed }, scenario.Plan)).FirstOrDefault(run => scenario.Expects(run.Verdict));

        Assert.NotNull(report);
        Assert.InRange(report.History.Entries.Count, 1, 9);
    }

    /// <summary>A system that takes long to start says so by the time before its first fault.</summary>
    private static RunSettings Short(string name)
    {
        var usual = RunSetup.DefaultsOf(name);
        return usual with { Duration = TimeSpan.FromSeconds(15) + InstalledSystems.Find(name)!.Times.Calm };
    }

    private static RunReport Run(RunSettings settings, FaultPlan? plan = null)
    {
        RunSetup? setup = null;
        try
        {
            setup = RunSetup.Create(settings, plan);
        }
        catch (BadInputException error) when (error.Message.Contains("is not installed", StringComparison.Ordinal)
            || error.Message.Contains("no program \"python3\"", StringComparison.Ordinal))
        {
            Assert.Skip(error.Message);
        }

        return Runner.Run(setup!, new RunOptions { Cancellation = TestContext.Current.CancellationToken }).Report;
    }
}
