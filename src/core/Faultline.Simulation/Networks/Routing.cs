using Faultline.Simulation.Faults;

namespace Faultline.Simulation.Networks;

/// <summary>The wrong forwarding decision of a faulty router or node.</summary>
/// <param name="At">Its index.</param>
/// <param name="To">The index of the receiver whose messages it affects; -1 for all.</param>
/// <param name="Next">The index of the next hop instead; -1 for none.</param>
/// <param name="Effect">Counts the misrouted messages.</param>
internal sealed record Detour(int At, int To, int Next, FaultEffect Effect);

/// <summary>The routes of a network that is not a mesh: the current ones, and their changes.</summary>
/// <remarks>
/// Routes are the shortest by the median latencies of the links. A change of the network takes effect after the convergence time; until
/// then, messages follow the old routes.
/// </remarks>
internal sealed class Routing
{
    /// <summary>The maximum number of hops before a message is dropped, like the time to live of IP.</summary>
    public const int MaxHops = 64;

    private readonly NetworkGraph _graph;
    private readonly List<FaultEffect>[] _deaths;
    private RouteTable _used;
    private RouteTable _newest;

    public Routing(NetworkGraph graph)
    {
        _graph = graph;
        _deaths = [.. graph.Vertices.Select(static _ => new List<FaultEffect>())];
        _used = _newest = graph.ShortestWays();
    }

    public NetworkGraph Graph => _graph;

    /// <summary>The wrong turns of the moment, in the order in which they began.</summary>
    public List<Detour> Detours { get; } = [];

    /// <summary>The faults of the moment that keep routes from changing.</summary>
    public List<FaultEffect> Stale { get; } = [];

    /// <summary>The faults that have killed the router at a place.</summary>
    public List<FaultEffect> DeathsOf(int router) => _deaths[router];

    /// <summary>Gets the next hop of a message.</summary>
    /// <param name="at">The place where it is.</param>
    /// <param name="to">The place of its receiver.</param>
    /// <param name="isOwn">Whether it was sent there; a black hole drops only forwarded messages.</param>
    /// <param name="lost">The reason for the loss, if there is no next hop.</param>
    /// <returns>The place; -1 for nowhere.</returns>
    public int Next(int at, int to, bool isOwn, out LossReason lost)
    {
        var next = _used.Next(at, to);
        lost = LossReason.NoRoute;
        if (Stale.Count > 0 && _newest.Next(at, to) != next) Stale[0].Add(EffectUnit.MessagesMisrouted, 1);
        foreach (var detour in Detours)
        {
            if (detour.At != at || (detour.To >= 0 && detour.To != to) || detour.Next == next) continue;
            if (detour.Next >= 0)
            {
                detour.Effect.Add(EffectUnit.MessagesMisrouted, 1);
                return detour.Next;
            }

            if (isOwn) continue;
            detour.Effect.Add(EffectUnit.MessagesDropped, 1);
            lost = LossReason.BlackHole;
            return -1;
        }

        return next;
    }

    /// <summary>Computes the shortest routes for the current network. They are used at once, unless a fault keeps the old ones.</summary>
    /// <param name="isDown">Whether nothing passes through a place.</param>
    /// <param name="isCut">Whether nothing passes a link.</param>
    public void Recompute(Func<int, bool> isDown, Func<int, int, bool> isCut)
    {
        var down = new bool[_graph.Vertices.Count];
        for (var place = 0; place < down.Length; place++) down[place] = isDown(place);
        var cut = new HashSet<(int, int)>();
        for (var from = 0; from < down.Length; from++)
            foreach (var to in _graph.NeighboursOf(from))
                if (isCut(from, to))
                    cut.Add((from, to));
        _newest = new RouteTable(_graph, down, (from, to) => cut.Contains((from, to)));
        CatchUp();
    }

    /// <summary>Uses the newest routes, unless a fault still keeps the old ones.</summary>
    public void CatchUp()
    {
        if (Stale.Count == 0) _used = _newest;
    }
}
