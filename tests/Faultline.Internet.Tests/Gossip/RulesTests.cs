using Faultline.Internet.Gossip.Members;
using Faultline.Model.Randomness;

namespace Faultline.Internet.Tests.Gossip;

/// <summary>Times and counts that depend on the size of the network: the figures of memberlist's own tests.</summary>
public sealed class RulesTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Theory]
    [InlineData(0, 30_000)]
    [InlineData(1, 16_000)]
    [InlineData(2, 7_810)]
    [InlineData(3, 2_000)]
    [InlineData(4, 2_000)]
    public void Each_confirmation_shortens_a_suspicion(int confirmed, int expected) => Assert.Equal(
        expected, SwimRules.Suspicion(TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(30), expected: 3, confirmed).TotalMilliseconds, 10.0);

    [Theory]
    [InlineData(5, 1000)]
    [InlineData(10, 1000)]
    [InlineData(50, 1698)]
    [InlineData(100, 2000)]
    [InlineData(500, 2698)]
    [InlineData(1000, 3000)]
    public void A_suspicion_grows_with_the_logarithm_of_the_number_of_members(int members, int expected)
    {
        Assert.Equal(expected, SwimRules.ScaledByMembers(members, Second).TotalMilliseconds, 1.0);
        Assert.Equal(4 * SwimRules.ScaledByMembers(members, Second), SwimRules.ShortestSuspicion(members, Second, factor: 4));
        Assert.Equal(24 * SwimRules.ScaledByMembers(members, Second), SwimRules.LongestSuspicion(SwimRules.ShortestSuspicion(members, Second, factor: 4)));
    }

    /// <summary>The comments of memberlist say log(N + 1), but mean the decimal logarithm, rounded up.</summary>
    [Theory]
    [InlineData(1, 4)]
    [InlineData(9, 4)]
    [InlineData(10, 8)]
    [InlineData(99, 8)]
    [InlineData(100, 12)]
    [InlineData(10_000, 20)]
    public void News_is_sent_on_as_often_as_the_number_of_members_asks_for(int members, int expected) =>
        Assert.Equal(expected, SwimRules.SendLimit(members));

    [Theory]
    [InlineData(32, 1)]
    [InlineData(33, 2)]
    [InlineData(64, 2)]
    [InlineData(65, 3)]
    [InlineData(128, 3)]
    [InlineData(129, 4)]
    public void Large_networks_compare_less_often(int members, int expected) => Assert.Equal(expected * Second, SwimRules.SyncEvery(Second, members));

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(5)]
    [InlineData(64)]
    [InlineData(1000)]
    public void A_round_visits_everybody_once_in_another_order_each_time(int places)
    {
        var (round, random) = (new ShuffledRound(), new Prng(1));
        var first = Enumerable.Range(0, places).Select(_ => round.Next(places, random)).ToArray();
        var second = Enumerable.Range(0, places).Select(_ => round.Next(places, random)).ToArray();

        Assert.Equal(Enumerable.Range(0, places), first.Order());
        Assert.Equal(Enumerable.Range(0, places), second.Order());
        if (places > 5) Assert.NotEqual(first, second);
    }
}
