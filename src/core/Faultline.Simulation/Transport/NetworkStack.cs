using Faultline.Simulation.Faults;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Transport;

/// <summary>The network code of a host's kernel, for programs and services alike.</summary>
/// <remarks>
/// It answers while the host's process is paused or has crashed. Without power it sends nothing, and forgets all.
/// </remarks>
internal sealed class NetworkStack
{
    /// <summary><c>TCP_TIMEWAIT_LEN</c>.</summary>
    private const long TimeWaitTicks = 60 * TimeSpan.TicksPerSecond;

    private readonly World _world;
    private readonly Host _host;
    private readonly Prng _random;
    private readonly Queue<(NodeId To, IpPacket Packet, TcpConnection? Sender)> _outgoing = [];
    private readonly Queue<(long Until, TcpConnection Connection)> _inTimeWait = [];
    private readonly List<uint> _addresses;
    private TcpPorts _ports;
    private bool _isFlushing;

    private NetworkStack(World world, Host host)
    {
        (_world, _host, _random) = (world, host, world.Random($"connections of {host.Id}"));
        (_ports, _addresses) = (new TcpPorts(_random), [FirstAddressOf(host.Id)]);
        Cuts = new StreamCuts(world.Random($"cuts of {host.Id}"));
    }

    public NodeId Id => _host.Id;

    public long Now => _world.Events.Now;

    /// <summary>Gets the host's IPv4 address, the first byte highest.</summary>
    public uint Address => _addresses[^1];

    /// <summary>Gets whether the host's process has to wait before it can act on what has come.</summary>
    public bool IsProcessHeldUp => _host.PausedUntil > Now || _host.Processor is not null;

    /// <summary>Gets whether packets wait for a <see cref="Flush"/>.</summary>
    public bool HasPackets => _outgoing.Count > 0;

    public StreamCuts Cuts { get; }

    public Backoffs Backoffs { get; } = new();

    /// <summary>
    /// Gets the other hosts that have begun to talk to it, each with the first port that it has used.
    /// </summary>
    public SortedDictionary<NodeId, int> Callers { get; } = [];

    /// <summary>Gets or sets who learns of each connection that it accepts from a host, with its own port.</summary>
    public Action<NodeId, int>? Accepted { get; set; }

    /// <summary>Gets or sets who learns of each datagram from another host.</summary>
    public Action<NodeId>? DatagramArrived { get; set; }

    /// <summary>Gets or sets how often it has asked another host for a connection, or in vain for a name.</summary>
    public long Attempts { get; set; }

    /// <summary>Gets the effects of the faults that keep the host from resolving names.</summary>
    public List<FaultEffect> DnsOutages { get; } = [];

    /// <summary>Gets or sets what is called when one of them begins or ends.</summary>
    public Action? DnsChanged { get; set; }

    /// <summary>Gets the ports. TIME_WAIT ends here, so that it needs no event.</summary>
    public TcpPorts Ports
    {
        get
        {
            while (_inTimeWait.TryPeek(out var oldest) && oldest.Until <= Now)
                _ports.Remove(_inTimeWait.Dequeue().Connection);
            return _ports;
        }
    }

    /// <summary>Gets or sets whether a packet to the host itself arrives within the same flush, as on Linux.</summary>
    /// <remarks>Not for code that runs in no time: if it talked to itself, the clock would stand still.</remarks>
    public bool LoopsBackAtOnce { get; set; }

    /// <summary>
    /// Gets or sets whether no router is between it and other hosts, so that they notice a free address.
    /// </summary>
    public bool IsNeighbor { get; set; }

    /// <summary>Gets or sets whose packets reach it; null for those of all hosts.</summary>
    public Func<NodeId, bool>? Hears { get; set; }

    /// <summary>
    /// Gets or sets whether the programs of other hosts use it too. Without power it is then only cut off.
    /// </summary>
    public bool IsShared { get; set; }

    /// <summary>Gets or sets who takes datagrams, with their sender.</summary>
    public Action<NodeId, Datagram>? Datagrams { get; set; }

    /// <summary>Gets or sets who learns that another host has refused a datagram.</summary>
    public Action<Datagram>? Refusals { get; set; }

    /// <summary>
    /// Gets or sets who sees a request for a connection before any listener, and says if it is taken.
    /// </summary>
    public Func<Segment, bool>? Gateway { get; set; }

    /// <summary>Gets or sets what taps an end of a connection of this host, before its first segment.</summary>
    public Func<NodeId, IConnectionEnd, IStreamTap?>? Tap { get; set; }

    /// <summary>Gets or sets the real kernel that takes the host's packets; null if this code does.</summary>
    public IWire? Wire { get; set; }

    /// <summary>Gets the host's ends of connections.</summary>
    public IEnumerable<IConnectionEnd> Ends => Wire?.Ends ?? Ports.Connections;

    /// <summary>Gets the stack of a host.</summary>
    public static NetworkStack Of(World world, NodeId id) => world.Hosts[id].Stack ??= new(world, world.Hosts[id]);

    /// <summary>Gets the address with which a host begins: 10.0.0.1 for n1, and 10.1.0.1 for c1.</summary>
    public static uint FirstAddressOf(NodeId id) =>
        (id.IsClient ? 0x0A01_0000u : 0x0A00_0000u) | (ushort)Math.Abs(id.Number);

    /// <summary>
    /// Finds the host to which the network takes packets for an address, even if it has left that address.
    /// </summary>
    /// <returns>The host; null if there is no route.</returns>
    public NodeId? FindHost(uint address)
    {
        for (var place = 0; place < _world.Hosts.Count; place++)
        {
            var host = _world.Hosts[place];
            if (host.Stack?._addresses.Contains(address) ?? FirstAddressOf(host.Id) == address) return host.Id;
        }

        return null;
    }

    /// <summary>Chooses the address of a host that has not used the network yet.</summary>
    public void Assign(uint address) => _addresses[0] = address;

    /// <summary>Gives the host another address. Nobody answers at the old one.</summary>
    public void Move(uint address) => _addresses.Add(address);

    /// <summary>Moves the world's time towards that of a program, which is ahead of it between two events.</summary>
    public void CatchUp(long time)
    {
        var events = _world.Events;
        events.Now = Math.Max(events.Now, events.Count > 0 ? Math.Min(time, events.NextTime) : time);
    }

    /// <summary>Gets whether packets to a host need no link.</summary>
    public bool IsAtOnce(NodeId peer) => LoopsBackAtOnce && peer == Id;

    /// <summary>Gets whether nothing can happen to packets on their way to a host.</summary>
    public bool IsClear(NodeId peer) => IsAtOnce(peer) || _world.Messages.IsClear(_host, peer);

    /// <summary>Keeps a packet for the next <see cref="Flush"/>.</summary>
    public void Send(NodeId to, IpPacket packet, TcpConnection? sender = null) =>
        _outgoing.Enqueue((to, packet, sender));

    /// <summary>Sends all packets that wait.</summary>
    public void Flush()
    {
        if (_isFlushing) return;
        _isFlushing = true;
        while (_outgoing.TryDequeue(out var next))
        {
            var isCutOff = _host.BlackOuts > 0;
            Invariant.Holds(!isCutOff || IsShared, $"a host without power sends nothing: {Id} sends {next.Packet}");
            if (isCutOff && !IsAtOnce(next.To)) continue;
            if (IsAtOnce(next.To)) Receive(Id, next.Packet);
            else if (next.Sender is not { } sender) _world.Messages.Say(_host, next.To, next.Packet);
            else sender.LastArrival = _world.Messages.SayInOrder(_host, next.To, next.Packet, sender.LastArrival);
        }

        _isFlushing = false;
    }

    /// <summary>A packet has come.</summary>
    public void Receive(NodeId from, IpPacket packet)
    {
        if (_addresses.IndexOf(packet.To().V4) is >= 0 and var index && index < _addresses.Count - 1)
        {
            if (IsNeighbor && packet is Segment { Kind: SegmentKind.Open } request) Of(_world, from)
                .FindNobody(request);
            return;
        }

        if (Hears?.Invoke(from) == false) return;
        if (packet is Datagram && from != Id && !Of(_world, from).Callers.ContainsKey(Id))
            Callers.TryAdd(from, packet.ToPort);
        if (packet is Datagram { IsRefusal: false } && from != Id) DatagramArrived?.Invoke(from);
        if (Wire is { } wire) wire.Deliver(from, packet);
        else if (packet is Segment segment) Take(from, segment);
        else if (packet is Datagram { IsRefusal: true } refusal) Refusals?.Invoke(refusal);
        else Datagrams?.Invoke(from, (Datagram)packet);
        Flush();
    }

    /// <summary>Asks for a connection.</summary>
    /// <returns>The connection; null if another one has its key.</returns>
    public TcpConnection? Open(NodeId peer, ConnectionKey key, TcpOptions options)
    {
        if (!Ports.IsFree(key)) return null;
        Ports.Find(key)?.Finish(TcpError.None);
        var connection = new TcpConnection(this, peer, key, _random.NextUInt64(), options);
        Ports.Add(connection);
        if (peer != Id) Attempts++;
        connection.Open();
        return connection;
    }

    /// <summary>Lets a listener answer a request for a connection.</summary>
    public void Offer(NodeId from, Segment request, TcpSocket listener)
    {
        if (listener.IsFull) return;
        OnAccepted(from, request.ToPort);
        var key = new ConnectionKey(request.To(), request.From());
        var connection = new TcpConnection(this, from, key, request.Connection, listener.Options with { });
        Ports.Add(connection);
        connection.Agree(request, listener);
    }

    /// <summary>A listener has agreed to a connection.</summary>
    public void OnAccepted(NodeId from, int port)
    {
        if (from == Id) return;
        Callers.TryAdd(from, port);
        Accepted?.Invoke(from, port);
    }

    /// <summary>Forgets all sockets and connections, without a word to anybody.</summary>
    public void LosePower()
    {
        if (IsShared) return;
        foreach (var connection in _ports.Connections.ToList()) connection.Finish(TcpError.None);
        _ports = new TcpPorts(_random);
        _inTimeWait.Clear();
        _outgoing.Clear();
    }

    public void Forget(TcpConnection connection) => _ports.Remove(connection);

    public void KeepInTimeWait(TcpConnection connection) => _inTimeWait.Enqueue((Now + TimeWaitTicks, connection));

    public void At(long time, WorldAction action) => _world.Events.At(time, action);

    /// <summary>A request for a connection fails when ARP has asked for its address three times.</summary>
    private void FindNobody(Segment request) => At(Now + (3 * TimeSpan.TicksPerSecond), new("ARP gives up", () =>
    {
        if (Ports.Find(new ConnectionKey(request.From(), request.To())) is not { State: TcpState.SynSent } end) return;
        end.Finish(TcpError.EHOSTUNREACH);
        end.Owner?.Changed?.Invoke();
    }));

    private void Take(NodeId from, Segment segment)
    {
        var key = new ConnectionKey(segment.To(), segment.From());
        var connection = Ports.Find(key);
        if (connection?.Id == segment.Connection)
        {
            connection.Receive(segment);
            return;
        }

        if (segment.Kind == SegmentKind.Open)
        {
            if (Gateway?.Invoke(segment) == true) return;
            if (Ports.FindListener(key) is { } listener)
            {
                // An older connection is gone at the other end, whatever is known of it here.
                connection?.Receive(segment.Refusal());
                Offer(from, segment, listener);
                return;
            }
        }

        if (!segment.Kind.HasFlag(SegmentKind.Reset)) Send(from, segment.Refusal());
    }
}
