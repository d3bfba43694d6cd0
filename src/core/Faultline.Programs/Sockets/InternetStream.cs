using System.Buffers;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>
/// A program's descriptor of a <see cref="TcpSocket"/>: it translates addresses, memory and readiness.
/// </summary>
internal sealed class InternetStream : SimulatedSocket
{
    private UrgentByte? _urgent;
    private bool _hasChosenPort;

    /// <summary>The process that has opened it as a port for other hosts; null if it is none.</summary>
    private ProgramProcess? _server;

    /// <summary>The peer that the program has named, if the connection leads elsewhere.</summary>
    private Endpoint? _named;

    public InternetStream(Machine machine, ProgramHost host, AddressFamily family)
        : this(machine, host, family, new TcpSocket(host.Stack, new TcpOptions()))
    {
    }

    private InternetStream(Machine machine, ProgramHost host, AddressFamily family, TcpSocket tcp)
        : base(machine, host, family, SOCK_STREAM)
    {
        (Tcp, Cork) = (tcp, new TcpCork(host, tcp));
        tcp.Changed = OnChanged;
        FindUrgent();
    }

    public TcpSocket Tcp { get; }

    public TcpCork Cork { get; }

    public override SocketAddress Own => new(Family, Tcp.Local);

    public override SocketAddress? Peer =>
        Tcp.Remote is { } remote ? new(Family, _named ?? remote) : null;

    public override bool IsListening => Tcp.State == TcpState.Listen;

    public override int Available => Urgent?.Available ?? Tcp.Available;

    public override int Unsent => Cork.Held + (Tcp.Connection?.Outbound.Kept ?? 0);

    public override Readiness Readiness =>
        (Urgent is { IsWaiting: true } ? POLLPRI : 0) | (IsReadable ? POLLIN : 0) | (Tcp.IsWritable ? POLLOUT : 0)
        | (Tcp.IsReadShut ? POLLRDHUP : 0) | (Tcp.IsHungUp ? POLLHUP : 0) | (Tcp.HasError ? POLLERR : 0);

    /// <summary>Gets the byte out of band; null if reads have passed the last one.</summary>
    public UrgentByte? Urgent => _urgent is { Distance: >= 0 } ? _urgent : null;

    /// <summary>Gets whether a read would find neither bytes nor an end or error, and change nothing.</summary>
    public bool HasNothingToRead =>
        Tcp is { Connection.Inbound.IsComplete: false, Available: 0, HasError: false, IsReadShut: false };

    private bool IsReadable =>
        Tcp.Waiting > 0 || Tcp.IsReadShut || Tcp.Available >= LowWater + (Urgent is { IsInTheWay: true } ? 1 : 0);

    /// <summary>Gets <c>SO_RCVLOWAT</c>, as far as the buffer can ever have so much.</summary>
    private int LowWater => Math.Min(Options.LowWater, (Tcp.Options.ReceiveBuffer ?? Tcp.Options.BufferBytes) / 2);

    /// <summary>Gets whether a read that may wait does so, although some bytes are there.</summary>
    public bool IsTooFew(long wanted, MessageFlags flags) =>
        Tcp is { Available: > 0, IsReadShut: false } && Urgent is null
        && Tcp.Available < (flags.HasFlag(MSG_PEEK | MSG_WAITALL) ? wanted : Math.Min(wanted, LowWater));

    public override int TakeError() => (int)Tcp.TakeError();

    public override long Bind(ProgramThread thread, SocketAddress address)
    {
        if (CheckOwn(address) is < 0 and var error) return error;
        Host.CatchUp();
        var result = Tcp.Bind(address.Endpoint);
        if (result != TcpError.None) return -(long)result;
        if (address.Port == 0) Host.OfferedPorts.Add(Tcp.Local.Port);
        _hasChosenPort = !Host.OfferedPorts.Contains(Tcp.Local.Port);
        return 0;
    }

    public override long Listen(ProgramThread thread, int backlog)
    {
        if (Tcp.Local.Port == 0 && Bind(thread, SocketAddress.Any(Family)) is < 0 and var error) return error;
        var result = Tcp.Listen(backlog);
        if (result != TcpError.None) return -(long)result;
        Machine.Network.Add(this);
        if (!_hasChosenPort || Tcp.Local.IsLoopback()) return 0;
        _server = thread.Process;
        Host.PortChanged?.Invoke(Own.Port, _server, true);
        return 0;
    }

    public override long CheckAccept() => !IsListening ? -EINVAL : Tcp.Waiting == 0 ? -EAGAIN : 0;

    public override (SimulatedSocket Socket, SocketAddress Peer) Accept()
    {
        var accepted = new InternetStream(Machine, Host, Family, Tcp.Accept()!) { Options = Options.Copy() };
        accepted.Cork.IsOn = Cork.IsOn;
        return (accepted, new SocketAddress(Family, accepted.Tcp.Connection!.Key.Remote));
    }

    public override long Connect(ProgramThread thread, SocketAddress address)
    {
        Host.CatchUp();
        if (address.Family == AF_UNSPEC)
        {
            Cork.Push();
            Tcp.Disconnect();
            _urgent = null;
            return Finish(TcpError.None);
        }

        if (address.Family != Family) return Family == AF_INET6 ? -EINVAL : -EAFNOSUPPORT;
        var published = IsSixOnly ? null : Machine.Network.Containers?.Forward(Host, address.Endpoint);
        var route = Host.RouteTo(Tcp.Bound, published ?? address.Endpoint);
        if (route.Error != 0) return -route.Error;
        if (route.Peer is not { } peer || (route.Target.IsV4 && IsSixOnly)) return -ENETUNREACH;
        var isNew = Tcp.Connection is null && !IsListening;
        var server = isNew && route.Target == NameServer.Address ? new NameConnection(Host) : null;
        if (isNew) _named = server is not null || published is not null ? address.Endpoint : null;
        var result = Finish(Tcp.Connect(peer, route.Source.Address, server?.Address ?? route.Target));
        server?.Serve();
        return result;
    }

    public override long Shutdown(bool reading, bool writing)
    {
        Host.CatchUp();
        if (writing) Cork.Push();
        return Finish(Tcp.Shutdown(reading, writing));
    }

    /// <summary>No error is ever queued.</summary>
    public override long Receive(
        ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags, Envelope? envelope)
    {
        if (flags.HasFlag(MSG_ERRQUEUE)) return -EAGAIN;
        if (flags.HasFlag(MSG_OOB)) return ReceiveUrgent(thread, memory, flags, envelope);
        if (thread.Transferred > 0 && Urgent is { Distance: 0 }) return 0;
        Host.CatchUp();
        var skipped = Urgent is { IsInTheWay: true } ? 1 : 0;
        var readable = Urgent is { Distance: > 0 and var distance } ? Math.Min(distance, Tcp.Available) : Tcp.Available;
        var wanted = (int)Math.Min(Length(memory) + skipped, readable);

        // The bytes stay until the program has them.
        var buffer = ArrayPool<byte>.Shared.Rent(wanted);
        var error = Tcp.Receive(buffer.AsSpan(0, wanted), peeks: true, out var count);
        var isGiven = flags.HasFlag(MSG_TRUNC) || thread.Tracee.Scatter(memory, buffer.AsSpan(skipped..count));
        if (count > 0 && isGiven && !flags.HasFlag(MSG_PEEK)) Tcp.Receive(buffer.AsSpan(0, count), peeks: false, out _);
        ArrayPool<byte>.Shared.Return(buffer);
        Host.Stack.Flush();
        if (error != TcpError.None || !isGiven) return isGiven ? -(long)error : -EFAULT;
        if (count == 1 && skipped == 1 && !Tcp.IsReadShut && Length(memory) > 0) return -EAGAIN;
        if (envelope is not null && Option(IPPROTO_TCP, TCP_INQ) != 0)
        {
            // The end of the stream counts as a byte, so that the program reads on.
            envelope.Clear();
            envelope.Add(IPPROTO_TCP, TCP_INQ, KernelBytes.Bytes(Math.Max(Tcp.Available, Tcp.IsReadShut ? 1 : 0)));
        }

        return count - skipped;
    }

    public override long Send(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags, Envelope? envelope)
    {
        if (flags.HasFlag(MSG_FASTOPEN)) return Refuse(thread, nameof(MSG_FASTOPEN));
        foreach (var message in envelope?.Given ?? [])
        {
            if (message is { Level: SOL_SOCKET, Type: not (SCM_RIGHTS or SCM_CREDENTIALS) })
                thread.Differs(message.Name, "has no effect");
        }

        Host.CatchUp();

        // One byte more than there is room for lets a full buffer say so.
        var wanted = (int)Math.Min(Length(memory), (Tcp.Connection?.Room ?? 0) + 1);
        var buffer = ArrayPool<byte>.Shared.Rent(wanted);
        var (read, count) = ((int)thread.Tracee.Gather(memory, buffer.AsSpan(0, wanted)), 0);
        var error = read < 0 ? TcpError.None : Cork.Send(buffer.AsSpan(0, read), flags, out count);
        Machine.Log.Add(buffer.AsSpan(0, count));
        ArrayPool<byte>.Shared.Return(buffer);
        Host.Stack.Flush();
        if (read < 0) return -EFAULT;
        return error == TcpError.EPIPE ? BreakPipe(thread, flags) : error != 0 ? -(long)error : count;
    }

    /// <summary>Changes an option, and sends what may be sent now.</summary>
    public void Configure(Action change)
    {
        Host.CatchUp();
        Cork.Push();
        change();
        Tcp.Connection?.Proceed();
        Host.Stack.Flush();
    }

    public override long Linger()
    {
        if (Tcp.Options.Linger is not { Ticks: > 0 } linger || Tcp.Available > 0) return 0;
        if (Peer is not null) Shutdown(reading: true, writing: true);
        return Tcp.IsLingering ? linger.Ticks * Machine.Tick : 0;
    }

    protected override void Close()
    {
        Host.CatchUp();
        Machine.Network.Remove(this);
        if (_server is not null) Host.PortChanged?.Invoke(Own.Port, _server, false);
        Cork.Push();
        Tcp.Close();
        Host.Stack.Flush();
    }

    private void OnChanged()
    {
        FindUrgent();
        NotifyFromOutside();
    }

    private void FindUrgent()
    {
        if (Tcp.Connection is not { } connection || connection.UrgentIn == (_urgent?.End ?? 0)) return;
        Urgent?.StepOver();
        _urgent = new UrgentByte(this, connection);
    }

    private long ReceiveUrgent(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags, Envelope? envelope)
    {
        var value = Urgent?.Take(flags.HasFlag(MSG_PEEK)) ?? -EINVAL;
        if (value < 0) return value;
        envelope?.Flags = Length(memory) == 0 ? MSG_OOB | MSG_TRUNC : MSG_OOB;
        return Length(memory) == 0 ? 0 : thread.Tracee.Scatter(memory, [(byte)value]) ? 1 : -EFAULT;
    }

    /// <summary>Ends a call that can change what other threads wait for.</summary>
    private long Finish(TcpError error)
    {
        Host.Stack.Flush();
        if (error is TcpError.None) Notify();
        return -(long)error;
    }
}
