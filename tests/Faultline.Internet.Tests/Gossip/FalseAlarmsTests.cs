using Faultline.Checking.Verdicts;
using Faultline.Model.Nodes;
using Faultline.Simulation.Faults;
using Faultline.Systems.Tests.Sweeps;
using Faultline.Workbench.Runs;

namespace Faultline.Internet.Tests.Gossip;

public sealed class FalseAlarmsTests
{
    private static readonly NodeId N1 = NodeId.Node(1);
    private static readonly NodeId N2 = NodeId.Node(2);
    private static readonly NodeId N3 = NodeId.Node(3);

    [Theory]
    [InlineData("0", Verdict.Broken)]
    [InlineData("3", Verdict.Held)]
    public void One_broken_link_causes_false_alarms_only_without_indirect_probes(string helpers, Verdict expected)
    {
        var settings = Sweep.Of("gossip", ("helpers", helpers)) with { Nodes = 20 };
        var cut = new PartitionFault
        {
            Start = TimeSpan.FromSeconds(20),
            End = TimeSpan.FromSeconds(280),
            Side = [N1],
            Other = [N2],
        };

        Assert.Equal(expected, VerdictOf(settings, [cut]));
    }

    [Fact]
    public void Suspecting_a_member_that_has_just_crashed_is_no_false_alarm() =>
        HoldsIfRepeated(static (start, end) => new CrashFault { Start = start, End = end, Nodes = [N2] });

    [Fact]
    public void Suspecting_a_member_that_has_just_been_cut_off_is_no_false_alarm() => HoldsIfRepeated(
        static (start, end) => new PartitionFault { Start = start, End = end, Side = [N2], Other = [N1, N3] });

    private static void HoldsIfRepeated(Func<TimeSpan, TimeSpan, Fault> fault)
    {
        var starts = Enumerable.Range(1, 9).Select(static round => TimeSpan.FromSeconds(30 * round));
        Fault[] faults = [.. starts.Select(start => fault(start, start + TimeSpan.FromSeconds(5)))];

        Assert.Equal(Verdict.Held, VerdictOf(Sweep.Of("gossip") with { Nodes = 3 }, faults));
    }

    private static Verdict VerdictOf(RunSettings settings, Fault[] faults)
    {
        var setup = RunSetup.Create(settings with { Duration = TimeSpan.FromMinutes(5) }, new FaultPlan(faults));
        var report = Runner.Run(setup, new RunOptions()).Report;
        return report.Promises.Single(static promise => promise.Name == "false-alarms").Result.Verdict;
    }
}
