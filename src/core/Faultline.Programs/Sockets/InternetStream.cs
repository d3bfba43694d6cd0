using System.Buffers;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>A program's descriptor of a <see cref="TcpSocket"/>: it translates addresses, memory and readiness.</summary>
internal sealed class InternetStream : SimulatedSocket
{
    private bool _asksNameServer;

    public InternetStream(Machine machine, ProgramHost host, AddressFamily family)
        : this(machine, host, family, new TcpSocket(host.Stack, new TcpOptions()))
    {
    }

    private InternetStream(Machine machine, ProgramHost host, AddressFamily family, TcpSocket tcp)
        : base(machine, host, family, SOCK_STREAM)
    {
        (Tcp, Cork) = (tcp, new TcpCork(host, tcp));
        tcp.Changed = NotifyFromOutside;
    }

    public TcpSocket Tcp { get; }

    public TcpCork Cork { get; }

    public override SocketAddress Own => new(Family, Tcp.Local);

    public override SocketAddress? Peer =>
        Tcp.Remote is { } remote ? new(Family, _asksNameServer ? NameServer.Address : remote) : null;

    public override bool IsListening => Tcp.State == TcpState.Listen;

    public override int Available => Tcp.Available;

    public override int Unsent => Cork.Held + (Tcp.Connection?.Outbound.Kept ?? 0);

    public override Readiness Readiness =>
        (Tcp.IsReadable ? POLLIN : 0) | (Tcp.IsWritable ? POLLOUT : 0) | (Tcp.IsReadShut ? POLLRDHUP : 0)
        | (Tcp.IsHungUp ? POLLHUP : 0) | (Tcp.HasError ? POLLERR : 0);

    public override int TakeError() => (int)Tcp.TakeError();

    public override long Bind(ProgramThread thread, SocketAddress address)
    {
        if (CheckOwn(address) is < 0 and var error) return error;
        Host.CatchUp();
        return -(long)Tcp.Bind(address.Endpoint);
    }

    public override long Listen(ProgramThread thread, int backlog)
    {
        if (Tcp.Local.Port == 0 && Bind(thread, SocketAddress.Any(Family)) is < 0 and var error) return error;
        var result = Tcp.Listen(backlog);
        if (result == TcpError.None) Machine.Network.Add(this);
        return -(long)result;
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
            return Finish(TcpError.None);
        }

        if (address.Family != Family) return Family == AF_INET6 ? -EINVAL : -EAFNOSUPPORT;
        var route = Host.RouteTo(Tcp.Bound, address.Endpoint);
        if (route.Error != 0) return -route.Error;
        if (route.Peer is not { } peer || (route.Target.IsV4 && IsSixOnly)) return -ENETUNREACH;
        var isNew = Tcp.Connection is null && !IsListening;
        if (isNew) _asksNameServer = route.Target == NameServer.Address;
        var server = isNew && _asksNameServer ? new NameConnection(Host) : null;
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

    /// <summary>There is never urgent data, and no error is queued.</summary>
    public override long Receive(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags, Envelope? envelope)
    {
        if ((flags & (MSG_OOB | MSG_ERRQUEUE)) != 0) return flags.HasFlag(MSG_ERRQUEUE) ? -EAGAIN : -EINVAL;
        Host.CatchUp();
        var wanted = (int)Math.Min(Length(memory), Available);
        var buffer = ArrayPool<byte>.Shared.Rent(wanted);
        var error = Tcp.Receive(buffer.AsSpan(0, wanted), flags.HasFlag(MSG_PEEK), out var count);
        var isGiven = flags.HasFlag(MSG_TRUNC) || thread.Tracee.Scatter(memory, buffer.AsSpan(0, count));
        ArrayPool<byte>.Shared.Return(buffer);
        Host.Stack.Flush();
        if (error == TcpError.None && envelope is not null && Option(IPPROTO_TCP, TCP_INQ) != 0)
        {
            // The end of the stream counts as a byte, so that the program reads on.
            envelope.Clear();
            envelope.Add(IPPROTO_TCP, TCP_INQ, KernelBytes.Bytes(Math.Max(Available, Tcp.IsReadShut ? 1 : 0)));
        }

        return error != TcpError.None ? -(long)error : isGiven ? count : -EFAULT;
    }

    public override long Send(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags, Envelope? envelope)
    {
        if ((flags & (MSG_OOB | MSG_FASTOPEN)) != 0)
            return Refuse(thread, flags.HasFlag(MSG_OOB) ? nameof(MSG_OOB) : nameof(MSG_FASTOPEN));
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
        var error = read < 0 ? TcpError.None : Cork.Send(buffer.AsSpan(0, read), flags.HasFlag(MSG_MORE), out count);
        Machine.Log.Add(buffer.AsSpan(0, count));
        ArrayPool<byte>.Shared.Return(buffer);
        Host.Stack.Flush();
        return read < 0 ? -EFAULT : error == TcpError.EPIPE ? BreakPipe(thread, flags) : error != 0 ? -(long)error : count;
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
        Cork.Push();
        Tcp.Close();
        Host.Stack.Flush();
    }

    /// <summary>Ends a call that can change what other threads wait for.</summary>
    private long Finish(TcpError error)
    {
        Host.Stack.Flush();
        if (error is TcpError.None) Notify();
        return -(long)error;
    }
}
