using Faultline.Systems.Tests.Sweeps;

namespace Faultline.Sweeps.Internet;

/// <summary>Games of ten minutes with 16 players under all faults: nobody has another state than the server.</summary>
public sealed class ArenaSweeps
{
    [Fact]
    public void Long_games_stay_the_same_for_all() => Sweep.Holds(Sweep.Of("arena") with { Clients = 16, Duration = TimeSpan.FromMinutes(10) }, 4);

    [Fact(Explicit = true)]
    public void Five_hundred_long_games_stay_the_same_for_all() =>
        Sweep.Holds(Sweep.Of("arena") with { Clients = 16, Duration = TimeSpan.FromMinutes(10) }, 500);

    /// <summary>Packets have the lowest 16 bits of ticks, which begin again after 17 minutes.</summary>
    [Fact]
    public void Games_go_on_when_ticks_begin_again() => Sweep.Holds(Sweep.Of("arena") with { Clients = 4, Duration = TimeSpan.FromMinutes(20) }, 2);

    /// <summary>At the default rate, a player's first shot after the faults may come too late for a verdict.</summary>
    [Fact]
    public void Sixty_four_players_play() => Sweep.Holds(Sweep.Of("arena") with { Clients = 64, Rate = 32 }, 20);
}
