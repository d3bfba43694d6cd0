using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>A socket for single messages (<c>udp(7)</c>, <c>unix(7)</c>).</summary>
/// <param name="machine">The simulation in which it was opened.</param>
/// <param name="host">Its host.</param>
/// <param name="family">Its family of addresses.</param>
internal sealed class DatagramSocket(Machine machine, ProgramHost host, AddressFamily family)
    : SimulatedSocket(machine, host, family)
{
    /// <summary>The largest datagram of IPv4. IPv6 does not count its header, and Unix needs some of the buffer.</summary>
    private const int MaxBytes = 65_507, HeaderBytes = 20, UnixReserve = 32;

    private readonly Queue<(byte[] Content, SocketAddress From)> _arrived = [];
    private SocketAddress _lastSender;
    private SocketAddress _chosen = new(family, 0, 0);
    private bool _isReadShut;
    private bool _isWriteShut;
    private int _used;
    private int _error;

    public override int Kind => SOCK_DGRAM;

    public override bool IsReachable => true;

    public override bool IsConnected => Peer.Ip != 0 || Peer.Path is not null;

    public override int Available => _arrived.TryPeek(out var first) ? first.Content.Length : 0;

    public override Readiness Readiness =>
        POLLOUT | (_arrived.Count > 0 ? POLLIN : 0) | (_error != 0 ? POLLERR : 0)
        | (_isReadShut ? POLLIN | POLLRDHUP : 0) | (_isReadShut && _isWriteShut ? POLLHUP : 0);

    public override SocketAddress? LastSender => _lastSender.Family == AF_UNIX && _lastSender.Path is null ? null : _lastSender;

    public override int TakeError()
    {
        (var error, _error) = (_error, 0);
        return error;
    }

    public override long Bind(SocketAddress address)
    {
        if (address.Family != Family) return Family == AF_INET6 ? -EINVAL : -EAFNOSUPPORT;
        if (Own.Port != 0) return -EINVAL;
        if (!Host.Has(address.Ip)) return -EADDRNOTAVAIL;
        if (address.Port != 0 && Machine.Network.IsTaken(this, address)) return -EADDRINUSE;
        Own = _chosen = address;
        TakePort();
        return 0;
    }

    /// <summary>Sets the only address with which it exchanges messages; <c>AF_UNSPEC</c> takes that back.</summary>
    public long Connect(SocketAddress address)
    {
        if (address.Family == AF_UNSPEC)
        {
            Peer = new SocketAddress(Family, 0, 0);
            if (Family == AF_UNIX) return 0;

            // Only what the program has chosen itself stays.
            Machine.Network.Remove(this);
            Own = _chosen;
            if (Own.Port != 0) Machine.Network.Add(this);
            return 0;
        }

        if (Check(ref address) is < 0 and var error) return error;
        Peer = address.As(Family);
        if (Family == AF_UNIX) return 0;
        if (Own.Ip == 0) Own = Host.SourceFor(Peer) with { Port = Own.Port };
        TakePort();
        return 0;
    }

    /// <summary>Stops one or both directions. Even without a connection, that ends the calls that wait.</summary>
    public long Shutdown(bool reading, bool writing)
    {
        (_isReadShut, _isWriteShut) = (_isReadShut || reading, _isWriteShut || writing);
        Notify();
        return IsConnected || Family == AF_UNIX ? 0 : -ENOTCONN;
    }

    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        if (_error != 0) return -TakeError();
        if (!_arrived.TryPeek(out var message))
            return _isReadShut && !IsNonblocking && !flags.HasFlag(MSG_DONTWAIT) ? 0 : -EAGAIN;
        if (!flags.HasFlag(MSG_PEEK)) _used -= CostOf(_arrived.Dequeue().Content.Length);
        _lastSender = message.From.As(Family);
        return GiveMessage(thread, memory, message.Content, flags);
    }

    public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) =>
        IsConnected ? Send(thread, memory, Peer) : Family == AF_UNIX ? -ENOTCONN : -EDESTADDRREQ;

    /// <summary>Sends a message to an address.</summary>
    public long Send(ProgramThread thread, ReadOnlySpan<Block> memory, SocketAddress to)
    {
        if (Check(ref to) is < 0 and var error) return error;
        if (Family != AF_UNIX && to.Port == 0) return -EINVAL;
        var most = Family == AF_UNIX ? Option(SO_SNDBUF) - UnixReserve : MaxBytes + (to.IsSixLoopback ? HeaderBytes : 0);
        if (Length(memory) > most) return -EMSGSIZE;
        if (_error != 0) return -TakeError();
        if (_isWriteShut) return -EPIPE;
        var content = new byte[Length(memory)];
        if (thread.Tracee.Gather(memory, content) < content.Length) return -EFAULT;
        Machine.Log.Add(content);
        if (Family == AF_UNIX) Machine.Network.Find<DatagramSocket>(Host, to)!.Arrive(content, Own);
        else SendPacket(content, to);
        return content.Length;
    }

    /// <summary>Gets whether it takes the datagrams of a sender.</summary>
    public bool Hears(SocketAddress sender) => !IsConnected || Peer == sender.As(Family);

    /// <summary>A message has arrived. UDP drops it if the buffer is full.</summary>
    public void Arrive(byte[] content, SocketAddress from)
    {
        if (Family != AF_UNIX && _used > 0 && _used + CostOf(content.Length) > Option(SO_RCVBUF)) return;
        _arrived.Enqueue((content, from));
        _used += CostOf(content.Length);
        NotifyFromOutside();
    }

    /// <summary>Nobody receives at the address to which it has sent. Most unconnected sockets ignore that.</summary>
    public void Refuse()
    {
        if (!IsConnected && Options[IPPROTO_IP, IP_RECVERR] is not [1, ..]) return;
        _error = ECONNREFUSED;
        NotifyFromOutside();
    }

    protected override void Close() => Machine.Network.Remove(this);

    /// <summary>Checks where a message would go, and replaces the address that means any by that of loopback.</summary>
    private long Check(ref SocketAddress to)
    {
        if (Family == AF_UNIX)
            return to.Family != AF_UNIX ? -EINVAL : Machine.Network.Find<DatagramSocket>(Host, to) is null ? -to.Refusal : 0;
        if (to.Family != Family && to.Family != AF_INET) return -EAFNOSUPPORT;
        if (to.Ip == 0) to = to with { Ip = SocketAddress.Loopback, IsSixLoopback = to.Family == AF_INET6 };
        return Host.RouteTo(to.Ip) is null || (IsSixOnly && !to.IsSixLoopback) ? -ENETUNREACH : 0;
    }

    private void SendPacket(byte[] content, SocketAddress to)
    {
        TakePort();
        Host.CatchUp();
        if (to.As(AF_INET) == NameServer.Address)
        {
            if (NameServer.Answer(Host, content) is { } response && Hears(to)) Arrive(response, to);
            return;
        }

        var source = Own.Ip != 0 && Host.Has(to.Ip) ? Own : Host.SourceFor(to);
        var datagram = new Datagram(Own.Port, to.Port, content)
        {
            FromAddress = source.ToEndpoint().Address,
            ToAddress = to.ToEndpoint().Address,
        };
        Host.Stack.Send(Host.RouteTo(to.Ip)!.Value, datagram);
        Host.Stack.Flush();
    }

    /// <summary>Lets others reach the socket, at a free port if the program has not chosen one.</summary>
    private void TakePort()
    {
        while (Own.Port == 0)
        {
            var drawn = Own with { Port = Host.DrawPort() };
            if (!Machine.Network.IsTaken(this, drawn, mayShare: false)) Own = drawn;
        }

        Machine.Network.Add(this);
    }
}
