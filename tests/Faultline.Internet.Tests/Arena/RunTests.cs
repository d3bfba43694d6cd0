using Faultline.Systems.Tests.Sweeps;

namespace Faultline.Internet.Tests.Arena;

/// <summary>The whole game in the simulator.</summary>
public sealed class RunTests
{
    [Fact, Slow]
    public void It_keeps_its_promises_under_all_faults() => Sweep.Holds(Sweep.Of("arena"), 5);

    /// <summary>Nobody ever comes into sight, and still each shot ends.</summary>
    [Fact]
    public void A_player_who_is_alone_shoots_as_well() => Sweep.HoldsInAll(Sweep.Of("arena") with { Clients = 1, Faults = "none" }, 1);

    [Fact, Slow]
    public void It_keeps_its_promises_with_200_seeds() => Sweep.Holds(Sweep.Of("arena"), 200);

    [Fact]
    public void Differences_from_a_state_that_was_lost_are_found() =>
        Sweep.Breaks(Sweep.Of("arena", ("mistake", "lost-baseline")) with { Faults = "loss" }, 3, "same-game");

    [Fact]
    public void A_state_of_the_server_without_the_steps_since_is_found() =>
        Sweep.Breaks(Sweep.Of("arena", ("mistake", "skipped-replay")) with { Faults = "none" }, 1, "no-jumps");

    [Fact]
    public void A_jump_is_found_with_its_time_and_both_players()
    {
        var settings = Sweep.Of("arena", ("mistake", "stale-players")) with
        {
            Faults = "none",
            Duration = TimeSpan.FromSeconds(10),
        };

        var broken = Sweep.Run(settings, 1).FirstBroken!.NotHeld.Single(static check => check.Name == "no-jumps");

        Assert.Matches(@"^at [\d.]+s, (c\d+) saw (?!\1 )c\d+ jump by [\d.]+ units", broken.Result.Detail);
    }

    [Theory, Slow]
    [InlineData("speed")]
    [InlineData("fire-rate")]
    public void A_cheat_gains_much_only_without_checks(string cheat)
    {
        Sweep.Holds(Sweep.Of("arena", ("cheat", cheat)) with { Faults = "none", Rate = 20 }, 1);
        Sweep.Breaks(Sweep.Of("arena", ("cheat", cheat), ("cheat-checks", "off")) with { Faults = "none", Rate = 20 }, 1, "fair-play");
    }
}
