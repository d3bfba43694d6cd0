using System.Net;
using System.Net.Sockets;
using Faultline.Testing.Hosts;

namespace Faultline.Testing.Networks;

/// <summary>A host's part of the network, as its operating system keeps it for one process: ports, connections, datagrams.</summary>
internal sealed class NetworkStack(HostProcess process, StreamOptions options)
{
    private const int FirstEphemeralPort = 49_152;
    private const int LastPort = 65_535;

    private readonly Dictionary<ConnectionKey, SimulatedConnection> _connections = [];
    private readonly Dictionary<long, SimulatedConnection> _byNumber = [];
    private readonly Dictionary<int, StreamListener> _listeners = [];
    private readonly Dictionary<int, DatagramSocket> _datagrams = [];
    private readonly List<SimulatedConnection> _owing = [];

    /// <summary>The connections to an address that their peer has left.</summary>
    private readonly HashSet<ConnectionKey> _stranded = [];

    /// <summary>
    /// Draws the first port. Each process begins elsewhere, as on Linux: otherwise it would take the ports of the one before it, and so end
    /// the connections that a power loss has left half open.
    /// </summary>
    private readonly Prng _ports = Prng.Stream(process.Simulation.Seed, $"ports of {process.Host.Id}", process.Host.Starts);

    private int? _lastPort;
    private long _opened;
    private TimeSpan _askedAt = TimeSpan.MinValue;
    private long _answer;

    /// <summary>The settings of streams.</summary>
    public StreamOptions Options { get; } = options;

    /// <summary>The host's monotonic clock, in ticks.</summary>
    public long Now
    {
        get
        {
            // Each segment asks for it several times.
            var now = process.Simulation.Now;
            if (now != _askedAt) (_askedAt, _answer) = (now, process.Time.GetTimestamp());
            return _answer;
        }
    }

    /// <summary>All connections, the oldest first.</summary>
    public IEnumerable<SimulatedConnection> Connections => _byNumber.OrderBy(static entry => entry.Key).Select(static entry => entry.Value);

    /// <summary>Describes what the host's code is waiting for.</summary>
    public IEnumerable<string> Waits =>
    [
        .. Connections.Where(static connection => connection.Wait is not null).Select(connection =>
            $"waits {connection.Wait} {NameOf(connection.Key.Peer)}:{connection.Key.PeerPort}, from its port {connection.Key.Port}"),
        .. _listeners.Where(static one => one.Value.IsWaiting).Select(static one => one.Key).Order()
            .Select(static port => $"waits for connections at port {port}"),
        .. _datagrams.Where(static one => one.Value.IsWaiting).Select(static one => one.Key).Order()
            .Select(static port => $"waits for datagrams at port {port}"),
    ];

    /// <summary>A host's name.</summary>
    public string NameOf(NodeId host) => process.Simulation.HostOf(host).Name;

    /// <summary>A host's address.</summary>
    public IPAddress AddressOf(NodeId host) => process.Simulation.HostOf(host).Address;

    /// <summary>Opens a stream to the first of the hosts behind a name that accepts it.</summary>
    /// <exception cref="SocketException">There is no such name, nobody listens, or nobody answers.</exception>
    public async Task<SimulatedStream> ConnectAsync(string name, int port, CancellationToken cancellation)
    {
        var hosts = process.Simulation.Resolve(name);
        foreach (var host in hosts[..^1])
        {
            try
            {
                return await ConnectAsync(host.Id, port, cancellation).ConfigureAwait(false);
            }
            catch (SocketException)
            {
                // The next one may do.
            }
        }

        return await ConnectAsync(hosts[^1].Id, port, cancellation).ConfigureAwait(false);
    }

    private async Task<SimulatedStream> ConnectAsync(NodeId peer, int port, CancellationToken cancellation)
    {
        var connection = Connect(peer, port);
        try
        {
            await connection.Opened.WaitAsync(cancellation).ConfigureAwait(false);
        }
        catch (IOException error) when (error.InnerException is SocketException refused)
        {
            throw new SocketException((int)refused.SocketErrorCode, $"{NameOf(peer)}:{port}: {refused.Message}");
        }
        catch (OperationCanceledException)
        {
            connection.Close();
            throw;
        }

        return new SimulatedStream(process, connection);
    }

    /// <summary>Begins to open a stream.</summary>
    public SimulatedConnection Connect(NodeId peer, int port)
    {
        process.MustRun();
        ConnectionKey key;
        do key = new ConnectionKey(peer, port, NextPort());
        while (_connections.ContainsKey(key));
        var connection = Add(key, process.Context.Random.NextUInt64(), isOpener: true);
        connection.Open();
        process.Touch();
        return connection;
    }

    /// <summary>Finds a free port; 0 asks for any.</summary>
    /// <returns>The port; 0 if it is in use.</returns>
    public int TryReserve(int port)
    {
        while (port == 0) port = NextPort() is var free && _listeners.ContainsKey(free) ? 0 : free;
        return _listeners.ContainsKey(port) ? 0 : port;
    }

    /// <summary>Listens for connections.</summary>
    /// <param name="port">Port; 0 for any free port.</param>
    /// <exception cref="SocketException">Another listener has the port.</exception>
    public StreamListener Listen(int port)
    {
        process.MustRun();
        while (port == 0) port = NextPort() is var free && _listeners.ContainsKey(free) ? 0 : free;
        var listener = new StreamListener(this, port);
        return _listeners.TryAdd(port, listener) ? listener : throw new SocketException((int)SocketError.AddressAlreadyInUse);
    }

    /// <summary>Opens a socket for datagrams.</summary>
    /// <param name="port">Port; 0 for any free port.</param>
    /// <exception cref="SocketException">Another socket has the port.</exception>
    public DatagramSocket Bind(int port)
    {
        process.MustRun();
        while (port == 0) port = NextPort() is var free && _datagrams.ContainsKey(free) ? 0 : free;
        var socket = new DatagramSocket(process, port);
        return _datagrams.TryAdd(port, socket) ? socket : throw new SocketException((int)SocketError.AddressAlreadyInUse);
    }

    /// <summary>A packet has come.</summary>
    public void Receive(NodeId from, Packet packet)
    {
        if (packet is Datagram datagram)
        {
            if (_datagrams.TryGetValue(datagram.ToPort, out var socket)) socket.Receive(from, datagram);
            return;
        }

        var segment = (Segment)packet;
        var key = new ConnectionKey(from, segment.FromPort, segment.ToPort);
        if (_connections.TryGetValue(key, out var connection) && connection.Id == segment.Connection)
        {
            connection.Receive(segment);
        }
        else if (segment.Kind == SegmentKind.Open && _listeners.TryGetValue(segment.ToPort, out var listener))
        {
            // One of before a restart of the other end is gone, whatever is known of it here.
            connection?.Receive(segment.Refusal());
            if (!listener.IsFull) Add(key, segment.Connection, isOpener: false).Open();
        }
        else if (!segment.Kind.HasFlag(SegmentKind.Reset))
        {
            Send(from, segment.Refusal());
        }
    }

    /// <summary>A connection's timer rings.</summary>
    public void Ring(long connection)
    {
        if (_byNumber.TryGetValue(connection, out var one)) one.Ring();
    }

    /// <summary>Sends the acknowledgements that nothing else has carried.</summary>
    public void Settle()
    {
        foreach (var connection in _owing) connection.Settle();
        _owing.Clear();
    }

    /// <summary>A host has left its address: nothing that is sent on the present connections reaches it any more.</summary>
    public void Strand(NodeId peer) => _stranded.UnionWith(_connections.Keys.Where(key => key.Peer == peer));

    internal void Send(NodeId peer, Packet packet)
    {
        if (HostMoves.IsVacant(peer)) return;
        if (packet is Segment && _stranded.Contains(new ConnectionKey(peer, packet.ToPort, packet.FromPort))) return;
        process.Context.Send(peer, packet);
        process.Touch();
    }

    internal void SetTimer(SimulatedConnection connection, long ticks)
    {
        process.Context.SetTimer(HostProcess.Retransmission, new TimeSpan(ticks), connection.Number);
        process.Touch();
    }

    internal void Owe(SimulatedConnection connection)
    {
        _owing.Add(connection);
        process.Touch();
    }

    internal void Accept(SimulatedConnection connection)
    {
        if (_listeners.TryGetValue(connection.Key.Port, out var listener)) listener.Add(new SimulatedStream(process, connection));
        else connection.Abort();
    }

    internal void Forget(SimulatedConnection connection)
    {
        if (!_byNumber.Remove(connection.Number)) return;
        _connections.Remove(connection.Key);
        _stranded.Remove(connection.Key);
    }

    internal void Forget(StreamListener listener) => _listeners.Remove(listener.Port);

    internal void Forget(DatagramSocket socket) => _datagrams.Remove(socket.Port);

    private SimulatedConnection Add(ConnectionKey key, ulong id, bool isOpener)
    {
        var connection = new SimulatedConnection(this, key, id, ++_opened, isOpener);
        _connections[key] = connection;
        _byNumber.Add(connection.Number, connection);
        return connection;
    }

    private int NextPort()
    {
        var last = _lastPort ?? _ports.Below(LastPort - FirstEphemeralPort + 1) + FirstEphemeralPort;
        _lastPort = last == LastPort ? FirstEphemeralPort : last + 1;
        return _lastPort.Value;
    }
}
