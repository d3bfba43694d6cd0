using Faultline.Model.Randomness;
using Faultline.Model.Systems;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Searches;
using static Faultline.Simulation.Tests.Nodes.TestWorld;

namespace Faultline.Simulation.Tests.Searches;

public sealed class FaultVariationTests
{
    /// <summary>Otherwise more nodes than the system tolerates would be faulty at once, and it would stop.</summary>
    [Fact]
    public void Where_majorities_change_nodes_lie_only_while_all_are_there()
    {
        var frame = new FaultFrame(Cluster(4, 2), Ms(500), TimeSpan.FromSeconds(58)) { Tolerance = new FaultTolerance { LostNodes = 1, LyingNodes = 1 } };
        var variation = new FaultVariation(FaultKinds.OfProfile("partition,crash,byzantine"), new Prng(1));
        var lies = 0;
        for (var seed = 1UL; seed <= 50; seed++)
        {
            var faults = variation.DrawChangingMajority(seed, frame).Faults;
            foreach (var lie in faults.OfType<ByzantineFault>())
            {
                lies++;
                Assert.DoesNotContain(faults, fault => fault is not ByzantineFault && fault.Start < lie.End && fault.End > lie.Start);
            }
        }

        Assert.InRange(lies, 50, int.MaxValue);
    }

    [Theory]
    [InlineData("slow-disk,power-loss,crash", 10, 60)]
    [InlineData("slow-disk,crash", 0, 0)]
    public void In_some_runs_of_programs_a_majority_loses_power_while_its_disks_stall(string kinds, int least, int most)
    {
        var frame = new FaultFrame(Cluster(3, 2), Ms(2000), Ms(10_000)) { Programs = new ProgramLimits(Ms(30_000), 0) };
        var variation = new FaultVariation(FaultKinds.OfProfile(kinds), new Prng(1));

        var runs = Enumerable.Range(1, 200).Select(seed => variation.Draw((ulong)seed, frame).Faults)
            .Count(static faults => faults is [SlowDiskFault { Stalls: true, Nodes.Count: > 1 } stall, var next, ..]
                && next is PowerLossFault loss && loss.Nodes.SequenceEqual(stall.Nodes) && loss.Start < stall.End);

        Assert.InRange(runs, least, most);
    }

    [Theory]
    [InlineData("partition,crash", 20, 80)]
    [InlineData("partition,pause", 0, 0)]
    public void In_some_runs_of_programs_all_others_restart_while_a_node_is_cut_off(string kinds, int least, int most)
    {
        var frame = new FaultFrame(Cluster(3, 2), Ms(2000), Ms(16_000)) { Programs = new ProgramLimits(Ms(30_000), 0) };
        var variation = new FaultVariation(FaultKinds.OfProfile(kinds), new Prng(1));

        var runs = Enumerable.Range(1, 200).Select(seed => variation.Draw((ulong)seed, frame).Faults)
            .Count(static faults => faults is [PartitionFault cut, CrashFault { Nodes.Count: 2 } crash, ..]
                && crash.Nodes.SequenceEqual(cut.Other) && crash.Start <= cut.End);

        Assert.InRange(runs, least, most);
    }
}
