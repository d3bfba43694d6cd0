using System.Diagnostics;
using Faultline.Checking.Verdicts;
using Faultline.Model.Nodes;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Tests.RealRuns;

public sealed class ObservedRunTests
{
    /// <summary>The only server should be back at 3 s, and its clients get no answer before 20 s.</summary>
    [Theory]
    [InlineData(20, Verdict.Held)]
    [InlineData(3, Verdict.Broken)]
    public void Progress_counts_from_when_a_node_was_really_back(int back, Verdict expected)
    {
        var settings = RunSetup.DefaultsOf("kv-central") with { Duration = TimeSpan.FromSeconds(40), Rate = 20 };
        var crash = new CrashFault { Start = TimeSpan.FromSeconds(2), End = TimeSpan.FromSeconds(3), Nodes = [NodeId.Node(1)] };
        var seen = Runner.Run(RunSetup.Create(settings, new FaultPlan([crash with { End = TimeSpan.FromSeconds(20) }])), new RunOptions()).Report;
        var run = new ObservedRun
        {
            Setup = RunSetup.Create(settings, new FaultPlan([crash])),
            Scenario = null,
            History = seen.History,
            Wanted = seen.Wanted,
            Events = [],
            Faults = [(new FaultEffect(), TimeSpan.FromSeconds(back))],
            Network = seen.Network,
            Fallen = null,
            Clock = Stopwatch.StartNew(),
        };

        var report = run.Report(CancellationToken.None);

        Assert.Equal(expected, report.Promises.Single(static promise => promise.Name == "progress").Result.Verdict);
        Assert.Equal(TimeSpan.FromSeconds(back), Assert.Single(report.Faults).End);
    }
}
