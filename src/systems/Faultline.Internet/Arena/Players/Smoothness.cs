using Faultline.Internet.Arena.Rules;

namespace Faultline.Internet.Arena.Players;

/// <summary>Measures how smoothly a player and all others in sight move on its screen, during one session.</summary>
/// <param name="settings">The options.</param>
/// <param name="game">The session.</param>
/// <param name="start">The time at which the session began.</param>
internal sealed class Smoothness(ArenaSettings settings, Playing game, long start)
{
    /// <summary>The longest gap between two snapshots, and the longest delay of one, that must stay hidden.</summary>
    private static readonly long HiddenGap = TimeSpan.FromMilliseconds(100).Ticks;

    /// <summary>The time after a longer gap or delay within which all positions are correct again.</summary>
    private static readonly long Recovery = TimeSpan.FromSeconds(1).Ticks;

    private readonly (bool IsAlive, Spot Spot, int Deaths)[] _drawn = new (bool, Spot, int)[game.Players];
    private long _newsAt = start;
    private long _steadyFrom = start + Recovery;
    private int _newsTick;
    private long _late;
    private int _ticks;
    private int _snapshots;
    private int _jump;
    private int _stutter;

    /// <summary>Notes that a new snapshot has arrived.</summary>
    public void OnSnapshot(long now)
    {
        // If packets queue up, they arrive regularly but with a growing delay. A constant delay is forgotten after
        // some seconds.
        const int memory = 64;
        var (tick, gap) = (game.Others.Newest!.Tick, now - _newsAt);
        var later = gap - ((tick - _newsTick) * TickClock.Length);
        _late = _newsTick == 0 ? 0 : Math.Max(0, _late - (_late / memory) + later);
        if (gap > HiddenGap || _late > HiddenGap || game.Others.HasRestarted) _steadyFrom = now + Recovery;
        (_newsAt, _newsTick) = (now, tick);
        _snapshots++;
    }

    /// <summary>Compares the screen with that of the tick before, and reports the counts once a second.</summary>
    public void OnTick(NodeContext context, long now)
    {
        var isSteady = settings.Interpolates && now >= _steadyFrom && now - _newsAt <= HiddenGap;
        var own = game.Own.Drawn;
        _jump = Math.Max(_jump, Draw(game.Place, game.Own.Self.IsAlive, own));
        for (var place = 0; place < game.Players; place++)
        {
            if (place == game.Place) continue;
            var other = game.Others.At(place, game.Others.Time);
            var jump = Draw(place, other.IsAlive, other.Spot);
            if (jump <= (isSteady ? _stutter : _jump) || !ArenaRules.IsInSight(own, other.Spot)) continue;
            _jump = Math.Max(_jump, jump);
            if (!isSteady) continue;
            _stutter = jump;
            context.Emit(new NodeEvent(NodeEventKind.Counted, jump, (ulong)place, ArenaEvents.Stuttered));
        }

        if (++_ticks % ArenaRules.Rate != 0) return;
        ArenaEvents.Count(context, ArenaEvents.Snapshots, _snapshots);
        ArenaEvents.Count(context, ArenaEvents.Jumped, _jump);
        (_snapshots, _jump, _stutter) = (0, 0, 0);
    }

    /// <summary>Notes where a player is shown.</summary>
    /// <returns>How much further than one step it has moved; 0 if it has died, since it then respawns.</returns>
    private int Draw(int place, bool isAlive, Spot spot)
    {
        var (before, deaths) = (_drawn[place], game.Others.Newest?.Scores[place].Deaths ?? 0);
        _drawn[place] = (isAlive, spot, deaths);
        if (!isAlive || !before.IsAlive || deaths != before.Deaths) return 0;
        return Math.Max(Math.Abs(spot.X - before.Spot.X), Math.Abs(spot.Y - before.Spot.Y)) - ArenaRules.Step;
    }
}
