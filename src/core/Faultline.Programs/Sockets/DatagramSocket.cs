using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>A socket of UDP (<c>udp(7)</c>).</summary>
/// <param name="machine">The simulation in which it was opened.</param>
/// <param name="host">Its host.</param>
/// <param name="family">Its family of addresses.</param>
internal sealed class DatagramSocket(Machine machine, ProgramHost host, AddressFamily family)
    : MessageSocket(machine, host, family, SOCK_DGRAM)
{
    /// <summary>The largest datagram of IPv4, and its headers. IPv6 does not count its own, which is longer.</summary>
    private const int MaxBytes = 65_507, Headers = 28, SixExtra = 20;

    /// <summary><c>UDP_MAX_SEGMENTS</c>.</summary>
    private const int MaxSegments = 128;

    private readonly Queue<Arrival> _arrived = [];
    private readonly Queue<Datagram> _refusals = [];
    private Endpoint _own = SocketAddress.Any(family).Endpoint;

    /// <summary>The address as <c>bind</c> has set it.</summary>
    private Endpoint _chosen = SocketAddress.Any(family).Endpoint;
    private Endpoint? _peer;

    /// <summary>The datagram to which the next write adds its bytes (<c>MSG_MORE</c>, <c>UDP_CORK</c>).</summary>
    private Draft? _corked;
    private int _used;
    private int _dropped;

    public override SocketAddress Own => new(Family, _own);

    public override SocketAddress? Peer => _peer is { } peer ? new(Family, peer) : null;

    public Memberships Groups { get; } = new();

    public override int Available => _arrived.TryPeek(out var first) ? first.Datagram.Bytes.Length : 0;

    public override Readiness Readiness =>
        Endings | POLLOUT | (_arrived.Count > 0 ? POLLIN : 0) | (_refusals.Count > 0 ? POLLERR : 0);

    /// <summary>Gets whether it takes what is sent to an address, at its own port.</summary>
    public bool Covers(Endpoint address) => _own.Covers(address, IsSixOnly);

    public override long Bind(ProgramThread thread, SocketAddress address)
    {
        if (CheckOwn(address) is < 0 and var error) return error;
        if (_own.Port != 0) return -EINVAL;
        if (address.Port != 0 && Host.Udp.IsTaken(this, address.Endpoint)) return -EADDRINUSE;
        _own = _chosen = address.Endpoint;
        return TryTakePort() ? 0 : -EADDRINUSE;
    }

    /// <summary>Sets the only address with which it exchanges messages; <c>AF_UNSPEC</c> takes that back.</summary>
    public override long Connect(ProgramThread thread, SocketAddress address)
    {
        if (address.Family == AF_UNSPEC)
        {
            Machine.Network.Remove(this);
            (_own, _peer) = (_chosen, null);
            if (_own.Port != 0) Machine.Network.Add(this);
            return 0;
        }

        if (_own.Port == 0 && !TryTakePort()) return -EAGAIN;
        var route = RouteTo(address, DatagramHeader.Of(this, address.Endpoint));
        if (route.Error != 0) return -route.Error;
        if (_own.IsAny) _own = route.Source with { Port = _own.Port };
        _peer = route.Target;
        return 0;
    }

    /// <summary>Even without a connection, it ends the calls that wait.</summary>
    public override long Shutdown(bool reading, bool writing)
    {
        Stop(reading, writing);
        return _peer is null ? -ENOTCONN : 0;
    }

    public override long Receive(
        ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags, Envelope? envelope)
    {
        if (flags.HasFlag(MSG_ERRQUEUE)) return GiveRefusal(thread, memory, envelope);
        if (Error != 0) return -TakeError();
        if (!_arrived.TryPeek(out var next)) return NoDatagram(flags);
        if (!flags.HasFlag(MSG_PEEK)) _used -= CostOf(_arrived.Dequeue().Datagram.Bytes.Length);
        envelope?.Address = new SocketAddress(Family, next.Datagram.From());
        if (envelope is not null && thread.Call != SystemCall.recvfrom)
        {
            AddDate(envelope, next.Date);
            if (next.Dropped > 0 && Option(SOL_SOCKET, SO_RXQ_OVFL) != 0)
                envelope.Add(SOL_SOCKET, SO_RXQ_OVFL, KernelBytes.Bytes(next.Dropped));
            DatagramHeader.Describe(envelope, this, next.Datagram, next.Interface);
        }

        return GiveMessage(thread, memory, next.Datagram.Bytes.Span, flags, envelope);
    }

    public override long Send(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags, Envelope? envelope)
    {
        if (_own.Port == 0 && !TryTakePort()) return -EAGAIN;
        if (flags.HasFlag(MSG_OOB)) return -EOPNOTSUPP;
        (var draft, _corked) = (_corked, null);
        if (draft is null && Begin(thread, envelope, out draft) is < 0 and var error) return error;
        if (CheckLength(draft!, draft!.Bytes.Length + Length(memory)) is < 0 and var tooLong) return tooLong;
        if (Error != 0) return -TakeError();
        if (IsWriteShut) return -EPIPE;
        if (TakeMessage(thread, memory, Length(memory)) is not { } content) return -EFAULT;
        Machine.Log.Add(content);
        _corked = draft with { Bytes = draft.Bytes.Length == 0 ? content : [.. draft.Bytes, .. content] };
        if (!flags.HasFlag(MSG_MORE) && Option(IPPROTO_UDP, UDP_CORK) == 0) Push();
        return content.Length;
    }

    /// <summary>Sends the datagram that has been put together, if there is one.</summary>
    public void Push()
    {
        if (_corked is not var (route, header, bytes)) return;
        _corked = null;
        var loopsBack = !route.Target.IsMulticast() || Option(IPPROTO_IP, IP_MULTICAST_LOOP) != 0;
        foreach (var part in header.SegmentSize == 0 || bytes.Length == 0 ? [bytes] : bytes.Chunk(header.SegmentSize))
        {
            var datagram = new Datagram(_own.Port, route.Target.Port, part)
            {
                FromAddress = route.Source.Address,
                ToAddress = route.Target.Address,
                HopLimit = (byte)header.HopLimit,
                TrafficClass = (byte)header.TrafficClass,
            };
            Host.Udp.Send(datagram, route, loopsBack);
        }
    }

    /// <summary>A datagram has arrived. It is dropped if the buffer is full.</summary>
    public void Arrive(Datagram datagram, NetworkInterface way)
    {
        if (!TryKeep(datagram)) return;
        _arrived.Enqueue(new Arrival(datagram, way, Host.Clock.Date, _dropped));
        NotifyFromOutside();
    }

    /// <summary>Nobody receives at an address to which it has sent. Most unconnected sockets ignore that.</summary>
    public void TakeRefusal(Datagram refusal)
    {
        var asks = (refusal.From().IsV4 ? Option(IPPROTO_IP, IP_RECVERR) : Option(IPPROTO_IPV6, IPV6_RECVERR)) != 0;
        if (!asks && _peer is null) return;
        if (asks && TryKeep(refusal)) _refusals.Enqueue(refusal);
        Error = ECONNREFUSED;
        NotifyFromOutside();
    }

    /// <summary>Empties its queue of errors.</summary>
    public void ForgetRefusals()
    {
        while (_refusals.TryDequeue(out var refusal)) _used -= CostOf(refusal.Bytes.Length);
    }

    protected override void Close() => Machine.Network.Remove(this);

    /// <summary>Finds the way and the header of a new datagram.</summary>
    private long Begin(ProgramThread thread, Envelope? envelope, out Draft? draft)
    {
        draft = null;
        var given = envelope?.Address is { Family: AF_UNSPEC } old
            ? Family == AF_INET ? old with { Family = AF_INET } : null
            : envelope?.Address;
        if ((given ?? Peer) is not { } to) return -EDESTADDRREQ;
        var header = DatagramHeader.Of(this, to.Endpoint);
        foreach (var message in envelope?.Given ?? [])
        {
            if (header.Apply(thread, message, to.Endpoint.IsV4) is < 0 and var error) return error;
        }

        if (given is { Family: AF_INET or AF_INET6, Port: 0 }) return -EINVAL;
        var route = RouteTo(to, header);
        if (route.Error == 0 && Host.IsGroup(route.Target) && Machine.Network.Gateway is not null)
            thread.Differs("a datagram for a group", "stays on its host");
        draft = new Draft(route, header, []);
        return -route.Error;
    }

    private Route RouteTo(SocketAddress address, DatagramHeader header)
    {
        var route = Host.RouteTo(header.Source, address.Endpoint, header.Interface);
        var error = address.Family != Family && address.Family != AF_INET ? EAFNOSUPPORT
            : address.Endpoint.IsV4 && IsSixOnly ? ENETUNREACH
            : Host.IsBroadcast(address.Endpoint) && Option(SOL_SOCKET, SO_BROADCAST) == 0 ? EACCES
            : route.Error;
        return route with { Error = error };
    }

    private long CheckLength(Draft draft, long length)
    {
        var (isFour, segment) = (draft.Route.Target.IsV4, draft.Header.SegmentSize);
        var inOnePacket = draft.Route.Interface.Mtu - Headers - (isFour ? 0 : SixExtra);
        if (length > MaxBytes + (isFour ? 0 : SixExtra)) return -EMSGSIZE;
        if (segment > 0 && Math.Min(segment, length) > inOnePacket) return -EMSGSIZE;
        if (segment > 0) return length > segment * MaxSegments ? -EINVAL : 0;
        if (length <= inOnePacket) return 0;
        var discovery = isFour ? Option(IPPROTO_IP, IP_MTU_DISCOVER) : Option(IPPROTO_IPV6, IPV6_MTU_DISCOVER);
        var staysWhole = discovery is >= IP_PMTUDISC_DO and <= IP_PMTUDISC_INTERFACE
            || (!isFour && Option(IPPROTO_IPV6, IPV6_DONTFRAG) != 0);
        return staysWhole ? -EMSGSIZE : 0;
    }

    private long GiveRefusal(ProgramThread thread, ReadOnlySpan<Block> memory, Envelope? envelope)
    {
        if (!_refusals.TryDequeue(out var refusal)) return -EAGAIN;
        (_used, Error) = (_used - CostOf(refusal.Bytes.Length), _refusals.Count > 0 ? ECONNREFUSED : 0);
        if (envelope is not null)
        {
            (envelope.Address, envelope.Flags) = (new SocketAddress(Family, refusal.From()), MSG_ERRQUEUE);
            DatagramHeader.DescribeRefusal(envelope, Family, refusal.From());
        }

        return GiveMessage(thread, memory, refusal.Bytes.Span, MessageFlags.None, envelope);
    }

    private bool TryKeep(Datagram datagram)
    {
        var cost = CostOf(datagram.Bytes.Length);
        var hasRoom = _used == 0 || _used + cost <= Option(SOL_SOCKET, SO_RCVBUF);
        if (hasRoom) _used += cost;
        else _dropped++;
        return hasRoom;
    }

    /// <summary>Lets others reach the socket, at a free port if the program has not chosen one.</summary>
    private bool TryTakePort()
    {
        if (_own.Port == 0) _own = _own with { Port = Host.Udp.Draw() };
        if (_own.Port != 0) Machine.Network.Add(this);
        return _own.Port != 0;
    }

    /// <summary>A datagram that has not left yet.</summary>
    private sealed record Draft(Route Route, DatagramHeader Header, byte[] Bytes);

    /// <summary>A datagram that has not been read yet, with the number of those that were dropped before it.</summary>
    private readonly record struct Arrival(Datagram Datagram, NetworkInterface Interface, long Date, int Dropped);
}
