using Faultline.Internet.Arena.Rules;
using Faultline.Internet.Arena.Wire;

namespace Faultline.Internet.Arena.Servers;

/// <summary>Creates the snapshots for one player, and keeps them as baselines for delta encoding.</summary>
/// <remarks>
/// Each snapshot includes every player. The server cannot tell who will be in sight when it is shown: the receiver has
/// moved on by then, by as much as its latency allows. A player with stale news is extrapolated, and jumps.
/// </remarks>
internal sealed class Briefing(ArenaSettings settings, int place, int players)
{
    /// <summary>With the planted mistake, a player is included in one of this many snapshots.</summary>
    private const int Turns = 4;

    private readonly View[] _sent = [.. Enumerable.Range(0, SnapshotWire.OldestBaseline + 1).Select(_ => new View(players))];
    private int _turn;

    /// <summary>The tick of the last snapshot.</summary>
    public int Last { get; private set; }

    /// <summary>Gets the view sent at a tick, if it can still be a baseline.</summary>
    public View? Find(int? tick, int now)
    {
        if (tick is not { } sought || sought <= 0 || now - sought is < 1 or > SnapshotWire.OldestBaseline) return null;
        var view = _sent[sought % _sent.Length];
        return view.Tick == sought ? view : null;
    }

    /// <summary>Creates the next snapshot.</summary>
    /// <param name="now">The server's tick.</param>
    /// <param name="baseline">The newest view that the player has acknowledged, or null.</param>
    /// <param name="states">The states of all players.</param>
    /// <param name="bodies">The same states as other players see them.</param>
    public View Next(int now, View? baseline, PlayerState[] states, Body[] bodies)
    {
        var view = _sent[now % _sent.Length];
        Invariant.Holds(now > Last, $"a tick has one snapshot, in order: {now} after {Last}");
        Invariant.Holds(view != baseline, $"a snapshot never overwrites its baseline: {now} overwrites {view.Tick}");
        (view.Tick, view.Self, Last) = (now, states[place].Self, now);
        _turn = (_turn + 1) % Turns;
        var takesTurns = settings.Mistake == ArenaSettings.StalePlayers && baseline is not null;
        for (var other = 0; other < players; other++)
        {
            view.Scores[other] = states[other].Score;
            if (other == place) continue;
            view.Bodies[other] = takesTurns && other % Turns != _turn ? baseline!.Bodies[other] : bodies[other];
        }

        return view;
    }
}
