namespace Faultline.Simulation.Transport;

/// <summary>Which sockets and connections of a host have which ports.</summary>
/// <param name="random">Draws the first ephemeral port, so that a host does not reuse those of its last boot.</param>
internal sealed class TcpPorts(Prng random)
{
    /// <summary><c>ip_local_port_range</c>.</summary>
    private const int FirstEphemeral = 32_768, EphemeralCount = 28_232;

    private readonly Dictionary<int, List<TcpSocket>> _bound = [];
    private readonly Dictionary<int, Dictionary<ConnectionKey, TcpConnection>> _connected = [];
    private int _next = random.Below(EphemeralCount);

    /// <summary>Gets all connections, in no fixed order.</summary>
    public IEnumerable<TcpConnection> Connections => _connected.Values.SelectMany(static atPort => atPort.Values);

    public void Add(TcpSocket socket)
    {
        if (!_bound.TryGetValue(socket.Bound.Port, out var sockets)) _bound.Add(socket.Bound.Port, sockets = []);
        sockets.Add(socket);
    }

    public void Remove(TcpSocket socket)
    {
        if (_bound.TryGetValue(socket.Bound.Port, out var sockets) && sockets.Remove(socket) && sockets.Count == 0)
            _bound.Remove(socket.Bound.Port);
    }

    public void Add(TcpConnection connection)
    {
        var port = connection.Key.Local.Port;
        if (!_connected.TryGetValue(port, out var atPort)) _connected.Add(port, atPort = []);
        atPort.Add(connection.Key, connection);
    }

    public void Remove(TcpConnection connection)
    {
        if (Find(connection.Key) != connection) return;
        var atPort = _connected[connection.Key.Local.Port];
        atPort.Remove(connection.Key);
        if (atPort.Count == 0) _connected.Remove(connection.Key.Local.Port);
    }

    public TcpConnection? Find(ConnectionKey key) =>
        _connected.GetValueOrDefault(key.Local.Port)?.GetValueOrDefault(key);

    /// <summary>
    /// Finds the listener with the most exact address. Those of <c>SO_REUSEPORT</c> share the openers.
    /// </summary>
    public TcpSocket? FindListener(ConnectionKey key)
    {
        var listeners = _bound.GetValueOrDefault(key.Local.Port)?.FindAll(socket =>
            socket.State == TcpState.Listen && socket.Bound.Covers(key.Local, socket.Options.IsV6Only));
        if (listeners is not { Count: > 1 }) return listeners?.FirstOrDefault();
        var best = listeners.Max(Exactness);
        listeners.RemoveAll(socket => Exactness(socket) < best);
        return listeners[(int)(StableHash.Mix(key.Remote.V4, (ulong)key.Remote.Port) % (ulong)listeners.Count)];

        static int Exactness(TcpSocket socket) => (socket.Bound.IsAny ? 0 : 2) + (socket.Bound.IsV4 ? 1 : 0);
    }

    /// <summary>Gets whether something else has an address, and does not share it with a socket.</summary>
    public bool IsTaken(TcpSocket socket, Endpoint address)
    {
        var own = socket.Options;
        return (_bound.TryGetValue(address.Port, out var sockets) && sockets.Exists(other =>
                other != socket && Conflicts(other.Bound, other.Options, other.State == TcpState.Listen)))
            || (_connected.TryGetValue(address.Port, out var connections) && connections.Values.Any(other =>
                Conflicts(other.Key.Local, other.Options, isListening: false)));

        bool Conflicts(Endpoint bound, TcpOptions other, bool isListening) =>
            (bound.Covers(address, other.IsV6Only) || address.Covers(bound, own.IsV6Only))
            && !(own.ReusesAddress && other.ReusesAddress && !isListening) && !(own.ReusesPort && other.ReusesPort);
    }

    /// <summary>Gets an ephemeral port that nothing has; 0 if there is none.</summary>
    public int DrawUnused() => Draw(port => !_connected.ContainsKey(port));

    /// <summary>Gets an ephemeral port from which there is no connection to an address; 0 if there is none.</summary>
    public int DrawFor(ConnectionKey key) => Draw(port =>
    {
        var local = key.Local with { Port = port };
        return local != key.Remote && IsFree(key with { Local = local });
    });

    /// <summary>
    /// Gets whether a new connection can have a key. Within a host, <c>tcp_tw_reuse</c> ends TIME_WAIT.
    /// </summary>
    public bool IsFree(ConnectionKey key) =>
        Find(key) is not { } old || (old.State == TcpState.TimeWait && key.Local.Address == key.Remote.Address);

    private int Draw(Func<int, bool> isFree)
    {
        for (var tries = 0; tries < EphemeralCount; tries++)
        {
            _next = (_next + 1) % EphemeralCount;
            if (!_bound.ContainsKey(FirstEphemeral + _next) && isFree(FirstEphemeral + _next))
                return FirstEphemeral + _next;
        }

        return 0;
    }
}
