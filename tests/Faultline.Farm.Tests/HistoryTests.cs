namespace Faultline.Farm.Tests;

public sealed class HistoryTests
{
    private static readonly Finding Lost = new(new Failure("durability", Seed: 17, "a write is lost"), Run: 16, VirtualSeconds: 1, Count: 2);

    [Fact]
    public void A_failure_is_traced_back_to_the_first_commit_that_had_it()
    {
        CampaignStatus[] campaigns =
        [
            Night(6, "f", runs: 17, Lost), Night(5, "e", runs: 100) with { Title = "another" }, Night(4, "d", runs: 17, Lost), Night(3, "c", runs: 16),
            Night(2, "b", runs: 100), Night(1, "a", runs: 17, Lost),
        ];

        Assert.Equal(
            "durability failed in 2 runs, first with seed 17; seen since commit d, not in b", new FarmStatus([], campaigns).Describe(campaigns[0], Lost));
    }

    private static CampaignStatus Night(int day, string commit, int runs, params Finding[] findings) =>
        new($"{day}", "run kv-paxos", commit, DateTimeOffset.UnixEpoch.AddDays(day), new Tally(findings) { Runs = runs });
}
