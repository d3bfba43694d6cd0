using Faultline.Systems.Tests.Sweeps;
using Faultline.Workbench;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Searches;

namespace Faultline.Sweeps;

/// <summary>A short search finds nothing in correct systems, and finds a planted bug.</summary>
public sealed class Searches
{
    [Theory]
    [InlineData("kv-paxos", "all", 200)]
    [InlineData("kv-pbft", "all,byzantine", 100)]
    [InlineData("streams", "all", 60)]
    [InlineData("chat-replicated", "all", 60)]
    public void Sound_systems_hold(string system, string faults, ulong all)
    {
        var runs = (int)Sweep.Sampled(all);

        var report = Search(Sweep.Of(system) with { Faults = faults }, runs);

        Assert.True(report.Findings.Count == 0, string.Join('\n', report.Findings));
        Assert.Equal(runs, report.Progress.Runs);
    }

    /// <summary>A slow failover alone is not a finding.</summary>
    [Fact]
    public void Leaders_of_a_sound_system_decide_as_soon_as_they_can()
    {
        var report = Search(Sweep.Of("kv-pbft") with { Faults = "partition,crash" }, (int)Sweep.Sampled(150), TimeSpan.FromMilliseconds(300));

        Assert.True(report.Findings.Count == 0, string.Join('\n', report.Findings));
    }

    [Fact]
    public void A_primary_that_forgets_what_its_own_view_proposes_is_found() =>
        Assert.NotEmpty(Search(Sweep.Of("kv-pbft", ("mistake", "forgets-new-view")), 600).Findings);

    private static SearchReport Search(RunSettings settings, int runs, TimeSpan? leaderDecidesWithin = null) => BugSearch.Run(
        SystemRegistry.Find(settings.System), settings,
        new SearchOptions
        {
            Runs = runs,

            // With more threads, the order in which runs end affects the search, and a failure cannot be reproduced.
            Threads = 1,
            TimeLimit = TimeSpan.FromHours(1),
            LeaderDecidesWithin = leaderDecidesWithin,
            Cancellation = TestContext.Current.CancellationToken,
        });
}
