using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>The ports of UDP on a host: which socket has which, and where its datagrams go.</summary>
/// <param name="host">The host.</param>
internal sealed class UdpPorts(ProgramHost host)
{
    /// <summary><c>ip_local_port_range</c>.</summary>
    private const int FirstPort = 32_768, LastPort = 60_999;

    /// <summary>After so many refusals, another host gets only one in a second (<c>icmp_ratelimit</c>).</summary>
    private const int RefusalsAtOnce = 6;

    /// <summary>How much of a datagram its refusal has room for.</summary>
    private const int QuotedByFour = 520, QuotedBySix = 1184;

    /// <summary>For each other host, up to when the refusals that it has got would have lasted at that rate.</summary>
    private readonly Dictionary<NodeId, long> _refusedUntil = [];
    private int _port = FirstPort;

    private IEnumerable<DatagramSocket> Sockets => host.Machine.Network.On<DatagramSocket>(host);

    /// <summary>Gets a free port for a program that does not care; 0 if there is none.</summary>
    public int Draw()
    {
        for (var tries = FirstPort; tries <= LastPort; tries++)
        {
            _port = _port == LastPort ? FirstPort : _port + 1;
            if (!Sockets.Any(socket => socket.Own.Port == _port)) return _port;
        }

        return 0;
    }

    /// <summary>Gets whether another socket has an address, and does not share it.</summary>
    public bool IsTaken(DatagramSocket socket, Endpoint address) => Sockets.Any(other =>
        other.Own.Port == address.Port
        && (other.Covers(address) || address.Covers(other.Own.Endpoint, socket.IsSixOnly))
        && (other.Option(SOL_SOCKET, SO_REUSEADDR) & socket.Option(SOL_SOCKET, SO_REUSEADDR)) == 0
        && (other.Option(SOL_SOCKET, SO_REUSEPORT) & socket.Option(SOL_SOCKET, SO_REUSEPORT)) == 0);

    /// <summary>Sends a datagram. One for a group goes to each host by itself.</summary>
    /// <param name="datagram">The datagram.</param>
    /// <param name="route">Its way.</param>
    /// <param name="loopsBack">Whether the members of a group on this host get it too.</param>
    public void Send(Datagram datagram, Route route, bool loopsBack)
    {
        host.CatchUp();
        if (route.Peer is { } peer) host.Stack.Send(peer, datagram);
        if (host.IsGroup(route.Target))
        {
            if (loopsBack || route.Interface.IsLoopback) DeliverToGroup(datagram, route.Interface);
            var leaves = !route.Interface.IsLoopback && datagram.HopLimit > 0 && host.Machine.Network.Gateway is null;
            foreach (var other in host.Machine.Hosts.Where(other => leaves && other != host))
                host.Stack.Send(other.Host.Id, datagram);
        }

        host.Stack.Flush();
    }

    /// <summary>Gives a datagram that has come to the sockets at its address, or refuses it.</summary>
    public void Deliver(Datagram datagram)
    {
        var (to, from) = (datagram.To(), datagram.From());
        if (host.IsGroup(to))
        {
            DeliverToGroup(datagram, NetworkInterface.Ethernet(host));
        }
        else if (to == NameServer.Address)
        {
            if (NameServer.Answer(host, datagram.Bytes.Span) is { } response) Deliver(datagram.Reply(response));
        }
        else if (host.Has(to))
        {
            var way = to.IsLoopback() ? NetworkInterface.Loopback : NetworkInterface.Ethernet(host);
            if (FindReceiver(to, from) is { } receiver) receiver.Arrive(datagram, way);
            else Refuse(datagram);
        }
    }

    /// <summary>Tells a socket that nobody has taken its datagram.</summary>
    public void DeliverRefusal(Datagram refusal) => FindReceiver(refusal.To(), refusal.From())?.TakeRefusal(refusal);

    private IEnumerable<DatagramSocket> Receivers(Endpoint to, Endpoint from) => Sockets.Where(socket =>
        socket.Own.Port == to.Port && socket.Covers(to) && (socket.Peer is not { } peer || peer.Endpoint == from));

    private void DeliverToGroup(Datagram datagram, NetworkInterface way)
    {
        var to = datagram.To();
        var isWanted = !to.IsMulticast() || Memberships.IsJoined(host, to, way);
        foreach (var socket in Receivers(to, datagram.From()))
        {
            var hearsAll = !to.IsMulticast() || socket.Option(IPPROTO_IP, IP_MULTICAST_ALL) != 0;
            if (isWanted && (hearsAll || socket.Groups.Has(to, way))) socket.Arrive(datagram, way);
        }
    }

    /// <summary>
    /// Finds the socket with the most exact addresses. Those of <c>SO_REUSEPORT</c> share the senders.
    /// </summary>
    private DatagramSocket? FindReceiver(Endpoint to, Endpoint from)
    {
        var sockets = Receivers(to, from).ToList();
        if (sockets.Count <= 1) return sockets.FirstOrDefault();
        var best = sockets.Max(Exactness);
        sockets.RemoveAll(socket => Exactness(socket) < best);
        return sockets[^1].Option(SOL_SOCKET, SO_REUSEPORT) == 0
            ? sockets[^1]
            : sockets[(int)(StableHash.Mix(from.V4, (ulong)from.Port) % (ulong)sockets.Count)];

        static int Exactness(DatagramSocket socket) =>
            (socket.Peer is null ? 0 : 4) + (socket.Own.Endpoint.IsAny ? 0 : 2) + (socket.Family == AF_INET ? 1 : 0);
    }

    private void Refuse(Datagram datagram)
    {
        var quoted = Math.Min(datagram.Bytes.Length, datagram.To().IsV4 ? QuotedByFour : QuotedBySix);
        var refusal = datagram.Reply(datagram.Bytes[..quoted]) with { IsRefusal = true };
        if (host.Has(datagram.From()))
        {
            DeliverRefusal(refusal);
        }
        else if (host.Machine.Network.Gateway is null && host.Stack.FindHost(datagram.From().V4) is { } peer)
        {
            var until = Math.Max(_refusedUntil.GetValueOrDefault(peer), host.Stack.Now) + TimeSpan.TicksPerSecond;
            if (until > host.Stack.Now + (RefusalsAtOnce * TimeSpan.TicksPerSecond)) return;
            _refusedUntil[peer] = until;
            host.Stack.Send(peer, refusal);
        }
    }
}
