using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Shared;

namespace Faultline.Internet.Dns.Resolving;

/// <summary>The response times of servers, and which ones to avoid for a while.</summary>
/// <param name="avoids">Whether servers that fail are avoided.</param>
internal sealed class ServerTable(bool avoids)
{
    /// <summary>Servers so much slower than the fastest one are asked as well.</summary>
    private static readonly TimeSpan Band = TimeSpan.FromMilliseconds(400);

    /// <summary>The timeout for a server without measurements.</summary>
    private static readonly TimeSpan Unknown = TimeSpan.FromMilliseconds(376);

    private static readonly TimeSpan Shortest = TimeSpan.FromMilliseconds(50);

    /// <summary>The maximum timeout, so that seven tries fit into a lookup.</summary>
    private static readonly TimeSpan Longest = TimeSpan.FromMilliseconds(1400);

    /// <summary>For servers that are silent.</summary>
    private static readonly Backoff Silence = new(TimeSpan.FromMilliseconds(500), TimeSpan.FromSeconds(10));

    /// <summary>For servers that do not know the zone that they should serve.</summary>
    private static readonly TimeSpan Lame = TimeSpan.FromSeconds(30);

    private readonly SortedDictionary<NodeId, Server> _servers = [];
    private readonly BoundedCache<(NodeId, DnsName), long> _lame = new(1000);

    /// <summary>Chooses one of the fastest servers at random, except for those that are avoided.</summary>
    public NodeId Choose(IReadOnlyList<NodeId> candidates, DnsName zone, NodeId last, long now, Prng random)
    {
        if (!avoids) return random.Pick(candidates);
        var ready = candidates.Where(node => ReadyAt(node, zone) <= now).ToArray();

        // If all are left alone, the one whose time is over first; another than the last one if possible.
        if (ready.Length == 0) return candidates.OrderBy(node => node == last).ThenBy(node => ReadyAt(node, zone)).First();
        var fastest = ready.Min(node => Of(node).Timeout);
        ready = [.. ready.Where(node => Of(node).Timeout <= fastest + Band)];
        var others = ready.Where(node => node != last).ToArray();
        return random.Pick(others.Length > 0 ? others : ready);
    }

    /// <summary>The timeout for a server.</summary>
    public TimeSpan TimeoutOf(NodeId node) => avoids ? Of(node).Timeout : Unknown;

    /// <summary>A server has answered.</summary>
    public void Answered(NodeId node, TimeSpan took)
    {
        // As TCP does it (RFC 6298).
        var server = Of(node);
        if (server.IsKnown)
        {
            server.Variance += ((took - server.Mean).Duration() - server.Variance) / 4;
            server.Mean += (took - server.Mean) / 8;
        }
        else
        {
            (server.Mean, server.Variance, server.IsKnown) = (took, took / 2, true);
        }

        server.Failures = 0;
        server.ReadyAt = 0;
        var timeout = server.Mean + (4 * server.Variance);
        server.Timeout = timeout < Shortest ? Shortest : timeout > Longest ? Longest : timeout;
    }

    /// <summary>A server has not answered in time.</summary>
    public void TimedOut(NodeId node, long now)
    {
        var server = Of(node);
        server.Timeout = 2 * server.Timeout > Longest ? Longest : 2 * server.Timeout;

        // One lost message is no reason to leave it alone.
        server.ReadyAt = now + Silence.After(++server.Failures - 1).Ticks;
    }

    /// <summary>A server cannot answer for a zone.</summary>
    public void MarkLame(NodeId node, DnsName zone, long now) => _lame.Set((node, zone), now + Lame.Ticks);

    private long ReadyAt(NodeId node, DnsName zone) =>
        Math.Max(Of(node).ReadyAt, _lame.TryGet((node, zone), out var until) ? until : 0);

    private Server Of(NodeId node)
    {
        if (!_servers.TryGetValue(node, out var server)) _servers.Add(node, server = new Server());
        return server;
    }

    private sealed class Server
    {
        public bool IsKnown { get; set; }

        public TimeSpan Mean { get; set; }

        public TimeSpan Variance { get; set; }

        public TimeSpan Timeout { get; set; } = Unknown;

        public int Failures { get; set; }

        /// <summary>The time until which the server is avoided, in ticks.</summary>
        public long ReadyAt { get; set; }
    }
}
