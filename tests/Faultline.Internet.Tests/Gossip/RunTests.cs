using Faultline.Systems.Tests.Sweeps;
using Faultline.Workbench.Runs;

namespace Faultline.Internet.Tests.Gossip;

/// <summary>The whole system in the simulator.</summary>
public sealed class RunTests
{
    [Fact, Slow]
    public void It_keeps_its_promises_under_all_faults() => Sweep.Holds(Of(), 5);

    /// <summary>A run and its repetition with decoded messages have the same trace.</summary>
    [Fact]
    public void Messages_are_the_same_after_their_way_over_the_wire()
    {
        var setup = RunSetup.Create(Of() with { Duration = TimeSpan.FromMinutes(3) });

        var report = Runner.Run(setup, new RunOptions()).Report;

        Assert.Equal(report.TraceHash, Runner.Run(setup, new RunOptions { CarryBytes = true }).Report.TraceHash);
    }

    [Fact]
    public void Members_that_stay_dead_after_a_restart_are_found() => Sweep.Breaks(Of(("mistake", "stays-dead")), 5, "live-members");

    [Fact]
    public void Dead_members_that_are_forgotten_too_early_come_back_to_life_and_are_found() =>
        Sweep.Breaks(Of(("mistake", "early-forget")), 10, "own-lives");

    [Fact]
    public void News_that_is_sent_by_an_old_number_of_members_is_found() =>
        Sweep.Breaks(Of(("mistake", "stale-size")) with { Faults = "none" }, 1, "enough-sends");

    [Fact, Slow]
    public void News_for_all_at_once_is_found() => Sweep.Breaks(Of(("mistake", "tells-all")) with { Faults = "none", Nodes = 60 }, 1, "flat-load");

    /// <summary>Peers that only get the number of an announcement must ask for the rest.</summary>
    [Fact, Slow]
    public void Peers_that_never_ask_for_what_they_miss_are_found() =>
        Sweep.Breaks(Of(("protocol", "plumtree"), ("mistake", "no-graft")), 5, "same-news");

    [Fact]
    public void Searches_that_end_with_the_first_answer_are_found() =>
        Sweep.Breaks(Of(("protocol", "kademlia"), ("mistake", "hasty-search"), ("width", "3")) with { Faults = "none" }, 2, "found-values");

    [Theory, Slow]
    [InlineData("plumtree", "timeout")]
    [InlineData("plumtree", "phi")]
    [InlineData("kademlia", "timeout")]
    public void The_other_protocols_keep_their_promises_as_well(string protocol, string detector) =>
        Sweep.Holds(Of(("protocol", protocol), ("detector", detector)), 3);

    private static RunSettings Of(params (string Name, string Value)[] options) =>
        Sweep.Of("gossip", options) with { Duration = TimeSpan.FromMinutes(5) };
}
