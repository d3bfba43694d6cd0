using System.Text.Json.Serialization;
using Faultline.Simulation.Moments;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Transport;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Faults;

/// <summary>A fault of the connections of some hosts, to whomever they lead.</summary>
/// <remarks>
/// Simulated nodes have no connections of their own: for them it is the message that finds one broken.
/// </remarks>
public abstract record ConnectionFault : HostFault
{
    private protected override Action Strike(Host host, World world, FaultEffect effect) =>
        world.Messages.Install(CreateMiddlebox(host, world, effect));

    private protected abstract Middlebox CreateMiddlebox(Host host, World world, FaultEffect effect);

    /// <summary>Gets the other end of a message of a host; null if the message does not enter or leave it.</summary>
    private protected static Host? PeerOf(Host host, Host from, Host to) =>
        from == to ? null : from == host ? to : to == host ? from : null;
}

/// <summary>
/// A connection is reset while it carries data: the data is lost, and both ends get <c>ECONNRESET</c>.
/// </summary>
public sealed record ConnectionResetFault : ConnectionFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "connection-reset";

    /// <summary>The probability that a segment with data resets its connection. Default: 100%.</summary>
    public Chance Chance { get; init; } = Chance.Always;

    /// <summary>
    /// Whether it strikes only the connection of the send for which it has waited. Only for Linux programs.
    /// Default: false.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool OneCall { get; init; }

    /// <summary>The other end of the connections that it strikes. Default: null, any host.</summary>
    public NodeId? Peer { get; init; }

    /// <summary>Whether it also strikes, when it begins, the open connections that are idle. Default: false.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Idle { get; init; }

    /// <summary>
    /// Whether neither end is told. The connection then loses all its packets, also after the fault, as when a NAT or a
    /// load balancer has forgotten it. Default: false.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Silent { get; init; }

    [JsonIgnore]
    public override string Where => base.Where + (Peer is { } peer ? $" with {peer}" : "")
        + $", {(OneCall ? "one call" : Chance)}{(Idle ? ", idle ones too" : "")}{(Silent ? ", silently" : "")}";

    internal override string[]? Calls => OneCall ? [Moment.Send] : null;

    internal static ConnectionResetFault Draw(FaultDraw draw) =>
        draw.At<ConnectionResetFault>(draw.OneNode()) with { Chance = draw.Chance(minPercent: 2, maxPercent: 50) };

    private protected override string? ValidateCore(Cluster cluster) =>
        OneCall && (Idle || Silent || Peer is not null) ? "`oneCall` cannot be combined with `peer`, `idle` or `silent`"
        : Unlikely(Chance) ?? Unknown(Peer is { } peer ? [peer] : [], cluster) ?? base.ValidateCore(cluster);

    private protected override Fault Renamed(Func<NodeId, NodeId> rename) =>
        (ConnectionResetFault)base.Renamed(rename) with { Peer = Peer is { } peer ? rename(peer) : null };

    private protected override Middlebox CreateMiddlebox(Host host, World world, FaultEffect effect)
    {
        var random = Prng.Stream(world.Seed, $"resets of {host.Id}", world.Events.Now);
        var forgotten = new HashSet<ulong>();
        if (Silent)
            world.Messages.Install((_, _, message) => message is Segment one && forgotten.Contains(one.Connection));
        foreach (var idle in (Idle ? host.Stack?.Ends ?? [] : [])
            .Where(one => one.State == TcpState.Established && one.Peer != host.Id && (Peer ?? one.Peer) == one.Peer)
            .OrderBy(static one => one.Id))
            Break(host, world.Hosts[idle.Peer], PathReset.SegmentOf(idle));
        return (from, to, message) =>
        {
            if (PeerOf(host, from, to) is not { } peer || (Peer ?? peer.Id) != peer.Id) return false;
            if (message is Datagram or Segment { Bytes.IsEmpty: true } || !random.Happens(Chance)) return false;
            Break(from, to, message as Segment);
            return true;
        };

        void Break(Host from, Host to, Segment? segment)
        {
            effect.Add(EffectUnit.ConnectionsReset, 1);
            if (segment is null) return;
            if (Silent) forgotten.Add(segment.Connection);
            else PathReset.Send(world, from, to, segment);
        }
    }
}

/// <summary>
/// A firewall or NAT in front of a host forgets idle connections, and then drops their packets silently.
/// </summary>
public sealed record IdleTimeoutFault : ConnectionFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "idle-timeout";

    /// <summary>
    /// The time without a packet after which a connection is forgotten. It counts from the fault's start.
    /// </summary>
    public required TimeSpan After { get; init; }

    [JsonIgnore]
    public override string Where => $"{base.Where}, after {Duration.Format(After)}";

    internal static IdleTimeoutFault Draw(FaultDraw draw) => draw.At<IdleTimeoutFault>(draw.OneNode()) with
    {
        After = DelayFault.HalfOf(draw.Between(TimeSpan.Zero, draw.End - draw.Start)),
    };

    private protected override string? ValidateCore(Cluster cluster) =>
        After <= TimeSpan.Zero ? "its `after` is not above zero" : base.ValidateCore(cluster);

    private protected override Middlebox CreateMiddlebox(Host host, World world, FaultEffect effect)
    {
        var (start, lastSeen) = (world.Events.Now, new Dictionary<(int Peer, ulong Connection), long>());
        return (from, to, message) =>
        {
            if (PeerOf(host, from, to) is not { } peer || message is Datagram) return false;
            var (segment, now) = (message as Segment, world.Events.Now);
            var key = (peer.Index, segment?.Connection ?? 0);
            var isForgotten = segment?.Kind != SegmentKind.Open
                && now - lastSeen.GetValueOrDefault(key, start) > After.Ticks;

            // A node notices with the lost message, and connects again.
            if (!isForgotten || segment is null) lastSeen[key] = now;
            if (isForgotten) effect.Add(EffectUnit.MessagesDropped, 1);
            return isForgotten;
        };
    }
}

/// <summary>A host cannot resolve the names of other hosts. Addresses and open connections still work.</summary>
/// <remarks>A simulated node that starts meanwhile reaches only those that have written to it since.</remarks>
public sealed record DnsOutageFault : ConnectionFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "dns-outage";

    internal static DnsOutageFault Draw(FaultDraw draw) => draw.At<DnsOutageFault>(draw.OneNode());

    private protected override Action Strike(Host host, World world, FaultEffect effect)
    {
        var (stack, remove) = (NetworkStack.Of(world, host.Id), base.Strike(host, world, effect));
        stack.DnsOutages.Add(effect);
        stack.DnsChanged?.Invoke();
        return () =>
        {
            remove();
            stack.DnsOutages.Remove(effect);
            stack.DnsChanged?.Invoke();
        };
    }

    private protected override Middlebox CreateMiddlebox(Host host, World world, FaultEffect effect)
    {
        var (connected, known) = (host.Incarnation, new HashSet<(int Incarnation, int Peer)>());
        return (from, to, message) =>
        {
            if (message is IpPacket || host.Incarnation == connected || PeerOf(host, from, to) is not { } peer)
                return false;
            if (to == host) known.Add((host.Incarnation, peer.Index));
            if (known.Contains((host.Incarnation, peer.Index))) return false;
            effect.Add(EffectUnit.LookupsFailed, 1);
            return true;
        };
    }
}
