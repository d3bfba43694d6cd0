using System.Net.Sockets;
using Faultline.Simulation.Transport;
using Faultline.Testing.Hosts;

namespace Faultline.Testing.Networks;

/// <summary>The sockets of one process. The kernel of its host does their work, and closes them when it dies.</summary>
internal sealed class ProcessNetwork(HostProcess process, StreamOptions options)
{
    private const int FirstEphemeralPort = 49_152;
    private const int LastPort = 65_535;

    /// <summary>
    /// Its sockets of TCP in the order of their opening, each with what says what its code waits for.
    /// </summary>
    private readonly OrderedDictionary<TcpSocket, Func<string?>?> _sockets = [];

    private readonly SortedDictionary<int, DatagramSocket> _datagrams = [];

    /// <summary>What has happened while the process was paused or busy.</summary>
    private readonly Queue<Action> _untold = [];

    private int? _lastPort;

    public NetworkStack Kernel => field ??= NetworkStack.Of(process.Simulation.World, process.Host.Id);

    /// <summary>The maximum number of connections that wait to be accepted.</summary>
    public int Backlog => options.Backlog;

    /// <summary>Describes what the host's code is waiting for.</summary>
    public IEnumerable<string> Waits =>
    [
        .. _sockets.Values.Select(static wait => wait?.Invoke()).OfType<string>(),
        .. _datagrams.Where(static one => one.Value.IsWaiting)
        .Select(static one => $"waits for datagrams at port {one.Key}"),
    ];

    /// <summary>A host's name.</summary>
    public string NameOf(NodeId host) => process.Simulation.HostOf(host).Name;

    /// <summary>Creates a socket with the options that .NET gives it.</summary>
    public TcpSocket CreateSocket() => new(Kernel, new TcpOptions
    {
        SegmentBytes = options.SegmentBytes,
        BufferBytes = options.BufferBytes,
        OpenTimeout = options.OpenTimeout,
        GiveUpAfter = options.GiveUpAfter,
        LeastTimeout = options.LeastTimeout,
        CutsStream = options.CutsStreams,
        ReusesAddress = true,
    });

    /// <summary>Makes a socket one of this process.</summary>
    /// <param name="socket">The socket.</param>
    /// <param name="changed">Called in a turn of the process when the network has changed the socket.</param>
    /// <param name="wait">Describes what code waits for on it.</param>
    public void Add(TcpSocket socket, Action changed, Func<string?>? wait = null)
    {
        _sockets.Add(socket, wait);
        socket.Changed = () => Tell(changed);
    }

    public void Close(TcpSocket socket)
    {
        if (!_sockets.Remove(socket)) return;
        socket.Close();
        process.Touch();
    }

    /// <summary>Binds a socket to a port of all addresses; 0 asks for any.</summary>
    public static TcpError Bind(TcpSocket socket, int port) => socket.Bind(Endpoint.OfV4(0, port));

    /// <summary>Begins to connect a socket, or tells how that has ended.</summary>
    public TcpError Connect(TcpSocket socket, NodeId peer, Endpoint address)
    {
        process.Touch();
        var source = address.IsV4 && address.V4 >> 24 == 127 ? address : Endpoint.OfV4(Kernel.Address, 0);
        return socket.Connect(peer, source.Address, address);
    }

    /// <summary>Opens a stream to the first address behind a name that accepts it.</summary>
    /// <exception cref="SocketException">There is no such name, nobody listens, or nobody answers.</exception>
    public async Task<SimulatedStream> ConnectAsync(string name, int port, CancellationToken cancellation)
    {
        process.MustRun();
        var hosts = Resolve(name);
        for (var i = 0; ; i++)
        {
            var stream = new SimulatedStream(process, CreateSocket());
            var error = await stream.ConnectAsync(hosts[i].Host, hosts[i].Address with { Port = port }, cancellation)
                .ConfigureAwait(false);
            if (error == TcpError.None) return stream;
            if (i < hosts.Length - 1) continue;
            var cause = new SocketException((int)SocketErrors.Of(error));
            throw new SocketException((int)cause.SocketErrorCode, $"{NameOf(hosts[i].Host)}:{port}: {cause.Message}");
        }
    }

    /// <summary>
    /// Gets the addresses behind a name or the text of an address, in the order in which to try them.
    /// </summary>
    /// <exception cref="SocketException">There is none, or names do not resolve now.</exception>
    public (NodeId Host, Endpoint Address)[] Resolve(string name)
    {
        if (System.Net.IPAddress.TryParse(name, out var given) && Find(Endpoint.Of(given, 0)) is { } owner)
            return [(owner, Endpoint.Of(given, 0))];
        if (FailsToResolve(name))
            throw new SocketException((int)SocketError.TryAgain, $"the name \"{name}\" does not resolve now");
        return process.Simulation.Names.Find(name) is { Length: > 0 } hosts
            ? [.. hosts.Select(static host => (host.Id, Endpoint.Of(host.Address, 0)))]
            : throw HostNames.Unknown(name);
    }

    /// <summary>Finds the host that takes packets for an address; null if there is none.</summary>
    public NodeId? Find(Endpoint address) => address.IsV4 ? Kernel.FindHost(address.V4) : null;

    /// <summary>Whether a fault keeps the host from resolving a name. It counts as an effect of that fault.</summary>
    public bool FailsToResolve(string name)
    {
        if (Kernel.DnsOutages is not [var outage, ..] || name == process.Host.Name) return false;
        outage.Add(Faultline.Simulation.Faults.EffectUnit.LookupsFailed, 1);
        return true;
    }

    /// <summary>Listens for connections.</summary>
    /// <param name="port">Port; 0 for any free port.</param>
    /// <exception cref="SocketException">Another listener has the port.</exception>
    public StreamListener Listen(int port)
    {
        process.MustRun();
        var socket = CreateSocket();
        if (Bind(socket, port) == TcpError.None && socket.Listen(Backlog - 1) == TcpError.None)
            return new StreamListener(process, socket);
        socket.Close();
        throw new SocketException((int)SocketError.AddressAlreadyInUse);
    }

    /// <summary>Opens a socket for datagrams.</summary>
    /// <param name="port">Port; 0 for any free port.</param>
    /// <exception cref="SocketException">Another socket has the port.</exception>
    public DatagramSocket Bind(int port)
    {
        process.MustRun();
        while (port == 0) port = NextPort() is var free && _datagrams.ContainsKey(free) ? 0 : free;
        var socket = new DatagramSocket(process, port);
        if (!_datagrams.TryAdd(port, socket)) throw new SocketException((int)SocketError.AddressAlreadyInUse);
        if (_datagrams.Count == 1) Kernel.Datagrams += Receive;
        return socket;
    }

    public void Send(NodeId peer, Endpoint address, int port, ReadOnlySpan<byte> bytes)
    {
        var from = Endpoint.OfV4(Kernel.Address, port).Address;
        Kernel.Send(peer,
            new Datagram(port, address.Port, bytes.ToArray()) { FromAddress = from, ToAddress = address.Address });
        process.Touch();
    }

    public void Forget(DatagramSocket socket)
    {
        if (_datagrams.Remove(socket.Port) && _datagrams.Count == 0) Kernel.Datagrams -= Receive;
    }

    /// <summary>The process has a turn again, and hears what has happened.</summary>
    public void CatchUp()
    {
        while (_untold.TryDequeue(out var changed)) changed();
    }

    /// <summary>The process has died: its kernel closes its sockets.</summary>
    public void CloseAll()
    {
        foreach (var socket in _sockets.Keys) socket.Close();
        _sockets.Clear();
        Kernel.Datagrams -= Receive;
        Kernel.Flush();
    }

    private void Receive(NodeId from, Datagram datagram)
    {
        if (_datagrams.TryGetValue(datagram.ToPort, out var socket)) Tell(() => socket.Receive(from, datagram));
    }

    private void Tell(Action changed)
    {
        if (!process.IsRunning) return;
        if (_untold.Count == 0 && !Kernel.IsProcessHeldUp)
        {
            process.Simulation.Turn = process;
            changed();
            return;
        }

        _untold.Enqueue(changed);
        if (_untold.Count > 1) return;
        process.Context.SetTimer(HostProcess.NetworkNews, TimeSpan.Zero);
        process.Touch();
    }

    /// <summary>
    /// Each process begins elsewhere, so that it gets no answers to the datagrams of the one before it.
    /// </summary>
    private int NextPort()
    {
        var last = _lastPort ?? FirstEphemeralPort
            + Prng.Stream(process.Simulation.Seed, $"ports of {process.Host.Id}", process.Host.Starts)
                .Below(LastPort - FirstEphemeralPort + 1);
        _lastPort = last == LastPort ? FirstEphemeralPort : last + 1;
        return _lastPort.Value;
    }
}
