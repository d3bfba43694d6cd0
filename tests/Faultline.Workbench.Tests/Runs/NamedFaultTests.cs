using Faultline.Checking.Verdicts;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Tests.Runs;

public sealed class NamedFaultTests
{
    [Theory]
    [InlineData("kv-pbft", "byzantine", 20)]
    [InlineData("kv-paxos", "crash,partition,pause", 25)]
    [InlineData("kv-paxos", "disk,clock", 25)]
    public void Each_seed_injects_each_named_fault_and_keeps_its_own(string system, string faults, int seconds)
    {
        var names = faults.Split(',');
        int Missing(FaultPlan plan) => names.Count(name =>
            !plan.Faults.Select(FaultKinds.Of).Any(kind => kind.Name == name || kind.Group == name));
        var setups = Enumerable.Range(1, 50).Select(seed => Setup(system, faults, seconds, (uint)seed)).ToList();

        Assert.Contains(setups, setup => Missing(setup.PlanOfSeed) > 0);
        foreach (var setup in setups)
        {
            Assert.Equal(0, Missing(setup.Plan));
            Assert.Equal(setup.PlanOfSeed.Faults, setup.Plan.Faults.Where(setup.PlanOfSeed.Faults.Contains));
            Assert.Equal(setup.PlanOfSeed.Faults.Count + Missing(setup.PlanOfSeed), setup.Plan.Faults.Count);
        }
    }

    [Theory]
    [InlineData("crash", 5, Verdict.Undecided)]
    [InlineData("crash", 25, Verdict.Held)]
    [InlineData("all", 5, Verdict.Held)]
    public void A_run_without_its_named_fault_is_undecided_also_in_a_replay(string faults, int seconds, Verdict verdict)
    {
        var run = Runner.Run(Setup("kv-central", faults, seconds), new RunOptions());
        var file = RunFile.Parse(RunFile.From(run).ToJson(), "run.json");

        Assert.Equal(verdict, run.Report.Verdict);
        Assert.Equal(verdict, Runner.Run(file.Setup(), new RunOptions()).Report.Verdict);
    }

    private static RunSetup Setup(string system, string faults, int seconds, uint seed = 1) => RunSetup.Create(
        RunSetup.DefaultsOf(system) with { Faults = faults, Duration = TimeSpan.FromSeconds(seconds), Seed = seed });
}
