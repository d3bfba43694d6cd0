using Faultline.Programs.Machines;

namespace Faultline.Programs.Sockets;

/// <summary>The sockets of programs that others can reach.</summary>
internal sealed class LocalNetwork
{
    private readonly List<SimulatedSocket> _bound = [];
    private int _names;

    /// <summary>Gets or sets what carries the packets that leave a host; null if the world's links do.</summary>
    public IGateway? Gateway { get; set; }

    /// <summary>Gets or sets the networks of an engine; null if all hosts reach each other.</summary>
    public ContainerNetworks? Containers { get; set; }

    /// <summary>Gets the host whose address and ports a process uses.</summary>
    public ProgramHost HostOf(ProgramProcess process) => Containers?.OwnerOf(process.Host) ?? process.Host;

    /// <summary>Gets the sockets of one kind on a host, the oldest first.</summary>
    public IEnumerable<T> On<T>(ProgramHost host)
        where T : SimulatedSocket => _bound.OfType<T>().Where(socket => socket.Host == host);

    /// <summary>Gets whether a program accepts connections from other hosts.</summary>
    /// <param name="host">Its host.</param>
    /// <param name="port">The port; null for any.</param>
    public bool IsListening(ProgramHost host, int? port) => host.Live?.Ports.Has(port) ?? _bound.Exists(socket =>
        socket.Host == host && socket.IsListening && IsPublic(socket) && (port is null || socket.Own.Port == port));

    /// <summary>Gets a name for a Unix socket whose program does not care.</summary>
    public string DrawName() => FormattableString.Invariant($"\0{++_names:x5}");

    /// <summary>Lets others find a socket.</summary>
    public void Add(SimulatedSocket socket)
    {
        if (_bound.Contains(socket)) return;
        if (Gateway is not null && IsFirst(socket)) Gateway.Change(socket, isOpen: true);
        _bound.Add(socket);
    }

    /// <summary>Removes a socket that has been closed.</summary>
    public void Remove(SimulatedSocket socket)
    {
        if (_bound.Remove(socket) && Gateway is not null && IsFirst(socket)) Gateway.Change(socket, isOpen: false);
    }

    private static bool IsPublic(SimulatedSocket socket) =>
        socket.Family is AF_INET or AF_INET6 && !socket.Own.Endpoint.IsLoopback();

    /// <summary>Gets whether others reach a port only through this socket.</summary>
    private bool IsFirst(SimulatedSocket socket) => IsPublic(socket) && !On<SimulatedSocket>(socket.Host)
        .Any(other => other.Kind == socket.Kind && IsPublic(other) && other.Own.Port == socket.Own.Port);
}
