using Faultline.Simulation.Networks;
using Faultline.Systems.Tests.Sweeps;
using Faultline.Workbench.Runs;

namespace Faultline.Systems.Tests.Bitcoin.Scenarios;

/// <summary>Every guarantee is seen to fail if a bug is planted.</summary>
[Slow]
public sealed class PlantedMistakeTests
{
    [Fact]
    public void A_block_that_counts_too_early_is_taken_back() =>
        Sweep.Breaks(Forking("early-decision"), 3, "integrity", "agreement");

    [Fact]
    public void A_node_that_never_leaves_its_chain_stays_behind_for_ever() =>
        Sweep.Breaks(Forking("no-reorganization"), 3, "agreement", "progress");

    [Fact]
    public void A_node_that_leaves_only_one_block_of_its_chain_stays_behind_after_a_longer_fork() =>
        Sweep.Breaks(Forking("short-reorganizations"), 3, "agreement", "progress");

    [Fact]
    public void Coins_from_nothing_are_found() =>
        Sweep.Breaks(Forking("unchecked-subsidy"), 1, "conservation");

    [Fact]
    public void Without_a_mistake_the_same_runs_keep_every_promise() => Sweep.Holds(Forking("none"), 1);

    /// <summary>Blocks every 20 s that take a second or more to propagate: there are forks, but hardly any six blocks deep.</summary>
    private static RunSettings Forking(string mistake) => Sweep.Of("bitcoin", ("block-interval", "20"), ("mistake", mistake)) with
    {
        Duration = TimeSpan.FromHours(1.5),
        Rate = 0.02m,
        Faults = "none",
        Latency = LatencyDistribution.Constant(TimeSpan.FromSeconds(1)),
    };
}
