using System.Buffers;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>A program's descriptor of a <see cref="TcpSocket"/>: it translates addresses, memory and readiness.</summary>
internal sealed class InternetStream : ConnectionSocket
{
    public InternetStream(Machine machine, ProgramHost host, AddressFamily family)
        : this(machine, host, family, new TcpSocket(host.Stack, new TcpOptions()))
    {
    }

    private InternetStream(Machine machine, ProgramHost host, AddressFamily family, TcpSocket tcp)
        : base(machine, host, family)
    {
        Tcp = tcp;
        tcp.Changed = NotifyFromOutside;
    }

    public TcpSocket Tcp { get; }

    public override SocketAddress Own => SocketAddress.Of(Tcp.Local, Family);

    public override SocketAddress Peer => SocketAddress.Of(Tcp.Connection?.Key.Remote ?? default, Family);

    public override int Kind => SOCK_STREAM;

    public override bool IsReachable => Tcp.State == TcpState.Listen;

    public override bool IsConnected => Tcp.Remote is not null;

    public override int Available => Tcp.Available;

    public override Readiness Readiness =>
        (Tcp.IsReadable ? POLLIN : 0) | (Tcp.IsWritable ? POLLOUT : 0) | (Tcp.IsReadShut ? POLLRDHUP : 0)
        | (Tcp.IsHungUp ? POLLHUP : 0) | (Tcp.HasError ? POLLERR : 0);

    public override int TakeError() => (int)Tcp.TakeError();

    public override long Bind(SocketAddress address)
    {
        if (address.Family != Family) return Family == AF_INET6 ? -EINVAL : -EAFNOSUPPORT;
        if (address.Ip != 0 && !Host.Has(address.Ip)) return -EADDRNOTAVAIL;
        Host.CatchUp();
        return -(long)Tcp.Bind(address.ToEndpoint());
    }

    public override long Listen(int backlog)
    {
        if (Tcp.Local.Port == 0 && Bind(new SocketAddress(Family, 0, 0)) is < 0 and var error) return error;
        var result = Tcp.Listen(backlog);
        if (result == TcpError.None) Machine.Network.Add(this);
        return -(long)result;
    }

    public override ConnectionSocket? Accept() => Tcp.Accept() is { } accepted
        ? new InternetStream(Machine, Host, Family, accepted) { Options = Options.Copy() }
        : null;

    public override long Connect(SocketAddress address)
    {
        Host.CatchUp();
        if (address.Family == AF_UNSPEC)
        {
            Tcp.Disconnect();
            return Finish(TcpError.None);
        }

        if (address.Family != Family) return Family == AF_INET6 ? -EINVAL : -EAFNOSUPPORT;
        if (address.Ip == 0) address = address with { Ip = SocketAddress.Loopback, IsSixLoopback = Family == AF_INET6 };
        if (Host.RouteTo(address.Ip) is not { } peer) return -ENETUNREACH;
        return Finish(Tcp.Connect(peer, Host.SourceFor(address).ToEndpoint().Address, address.ToEndpoint()));
    }

    public override long Shutdown(bool reading, bool writing)
    {
        Host.CatchUp();
        return Finish(Tcp.Shutdown(reading, writing));
    }

    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        Host.CatchUp();
        var wanted = (int)Math.Min(Length(memory), Available);
        var buffer = ArrayPool<byte>.Shared.Rent(wanted);
        var error = Tcp.Receive(buffer.AsSpan(0, wanted), flags.HasFlag(MSG_PEEK), out var count);
        var isGiven = flags.HasFlag(MSG_TRUNC) || thread.Tracee.Scatter(memory, buffer.AsSpan(0, count));
        ArrayPool<byte>.Shared.Return(buffer);
        Host.Stack.Flush();
        return error != TcpError.None ? -(long)error : isGiven ? count : -EFAULT;
    }

    public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        Host.CatchUp();

        // One byte more than there is room for lets a full buffer say so.
        var wanted = (int)Math.Min(Length(memory), (Tcp.Connection?.Room ?? 0) + 1);
        var buffer = ArrayPool<byte>.Shared.Rent(wanted);
        var (read, count) = ((int)thread.Tracee.Gather(memory, buffer.AsSpan(0, wanted)), 0);
        var error = read < 0 ? TcpError.None : Tcp.Send(buffer.AsSpan(0, read), out count);
        Machine.Log.Add(buffer.AsSpan(0, count));
        ArrayPool<byte>.Shared.Return(buffer);
        Host.Stack.Flush();
        return read < 0 ? -EFAULT : error == TcpError.EPIPE ? BreakPipe(thread, flags) : error != 0 ? -(long)error : count;
    }

    public override long Linger()
    {
        if (Tcp.Options.Linger is not { Ticks: > 0 } linger || Tcp.Available > 0) return 0;
        if (IsConnected) Shutdown(reading: true, writing: true);
        return Tcp.IsLingering ? linger.Ticks * Machine.Tick : 0;
    }

    protected override void Close()
    {
        Host.CatchUp();
        Machine.Network.Remove(this);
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
