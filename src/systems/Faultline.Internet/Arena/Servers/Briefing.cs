using Faultline.Internet.Arena.Rules;
using Faultline.Internet.Arena.Wire;

namespace Faultline.Internet.Arena.Servers;

/// <summary>Chooses the content of each snapshot for one player, and keeps it as a baseline for delta encoding.</summary>
/// <remarks>
/// Each snapshot includes the players who may soon be visible, or who have died or respawned. The others take turns, unless there are few.
/// </remarks>
internal sealed class Briefing(int place, int players)
{
    /// <summary>The maximum number of players in a snapshot who cannot be visible soon.</summary>
    private const int MaxHidden = 32;

    /// <summary>The priority above every player that is waiting for its turn.</summary>
    private const int Now = 1_000;

    private const int PlaceBits = 6;

    private readonly View[] _sent = [.. Enumerable.Range(0, SnapshotWire.OldestBaseline + 1).Select(_ => new View(players))];
    private readonly int[] _waits = new int[players];
    private readonly int[] _order = new int[players];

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
    /// <param name="isNear">For each other player, whether this one may see it soon.</param>
    public View Next(int now, View? baseline, PlayerState[] states, Body[] bodies, ReadOnlySpan<bool> isNear)
    {
        var view = _sent[now % _sent.Length];
        Invariant.Holds(now > Last, $"a tick has one snapshot, in order: {now} after {Last}");
        Invariant.Holds(view != baseline, $"a snapshot never overwrites its baseline: {now} overwrites {view.Tick}");
        (view.Tick, view.Self, Last) = (now, states[place].Self, now);
        var (count, due) = (0, 0);
        for (var other = 0; other < players; other++)
        {
            view.Scores[other] = states[other].Score;
            if (other == place) continue;
            var known = view.Bodies[other] = baseline?.Bodies[other] ?? default;
            var isDue = isNear[other] || known.IsAlive != bodies[other].IsAlive;
            if (isDue) due++;
            _order[count++] = ((isDue ? Now : ++_waits[other]) << PlaceBits) | other;
        }

        // Without a baseline, the snapshot has to contain all players.
        var told = baseline is null ? count : Math.Min(count, due + MaxHidden);
        if (told < count) _order.AsSpan(0, count).Sort(static (one, other) => other.CompareTo(one));
        for (var i = 0; i < told; i++)
        {
            var other = _order[i] & ((1 << PlaceBits) - 1);
            (view.Bodies[other], _waits[other]) = (bodies[other], 0);
        }

        return view;
    }
}
