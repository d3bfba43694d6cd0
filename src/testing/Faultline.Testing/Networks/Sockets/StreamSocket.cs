using System.Net;
using System.Net.Sockets;
using Faultline.Simulation.Transport;
using Faultline.Testing.Hosts;

namespace Faultline.Testing.Networks.Sockets;

/// <summary>A <see cref="TcpSocket"/> in the terms of the runtime.</summary>
internal class StreamSocket : MachineSocket
{
    private readonly TcpSocket _tcp;

    public StreamSocket(HostProcess process, bool isV6, TcpSocket? accepted = null)
        : base(process, isV6)
    {
        _tcp = accepted ?? process.Network.CreateSocket();
        process.Network.Add(_tcp, Change);
        if (accepted is not null) Local = accepted.Local.ToIPEndPoint();
    }

    public override SocketType Type => SocketType.Stream;

    public override IPEndPoint? Remote => _tcp.Remote?.ToIPEndPoint();

    /// <summary>The other end of an accepted socket, even if it has been reset since.</summary>
    public IPEndPoint Origin => _tcp.Connection!.Key.Remote.ToIPEndPoint();

    public override bool IsReadable => _tcp.IsReadable || _tcp.IsHungUp;

    public override bool IsWritable => _tcp.IsWritable;

    public override bool IsEnded => _tcp.IsReadShut;

    public override bool IsBroken => _tcp.HasError;

    public override int Available => _tcp.Available;

    /// <summary>The options that TCP follows.</summary>
    protected TcpOptions Tcp => _tcp.Options;

    public override NativeError Bind(IPEndPoint address)
    {
        var error = ProcessNetwork.Bind(_tcp, address.Port);
        if (error == TcpError.None) Local = new IPEndPoint(address.Address, _tcp.Local.Port);
        return NativeErrors.Of(error);
    }

    public override NativeError Listen(int backlog) =>
        Local.Port == 0 && Bind(Local) is not NativeError.Success and var error
            ? error
            : NativeErrors.Of(_tcp.Listen(Math.Min(backlog, Process.Network.Backlog)));

    public override NativeError Accept(out StreamSocket? accepted)
    {
        accepted = _tcp.Accept() is { } connection ? CreateAccepted(connection) : null;
        if (accepted is null) return _tcp.State == TcpState.Listen ? NativeError.WouldBlock : NativeError.Invalid;
        foreach (var (option, value) in Options) accepted.Options[option] = value;
        return NativeError.Success;
    }

    public override NativeError Connect(NodeId peer, IPEndPoint address)
    {
        var error = Process.Network.Connect(_tcp, peer, SocketTable.EndpointOf(address));
        if (error == TcpError.EINPROGRESS) Local = _tcp.Local.ToIPEndPoint();
        return NativeErrors.Of(error);
    }

    public override NativeError Receive(Span<byte> target, bool peeks, out int count, out IPEndPoint? from)
    {
        from = null;
        return Finish(_tcp.Receive(target, peeks, out count));
    }

    public override NativeError Send(ReadOnlySpan<byte> bytes, IPEndPoint? to, out int count) =>
        Finish(_tcp.Send(bytes, out count));

    public override NativeError Shutdown(SocketShutdown how)
    {
        Change();
        return Finish(_tcp.Shutdown(reading: how != SocketShutdown.Send, writing: how != SocketShutdown.Receive));
    }

    public override NativeError TakeError() => NativeErrors.Of(_tcp.TakeError());

    public override void Disconnect()
    {
        _tcp.Connection?.Abort(TcpError.ECONNRESET);
        if (_tcp.State == TcpState.Listen) _tcp.Disconnect();
        Process.Touch();
        Change();
    }

    public override NativeError SetOption(TcpOption option, int value)
    {
        if (value <= 0 && option is TcpOption.KeepIdle or TcpOption.KeepInterval or TcpOption.KeepCount)
            return NativeError.Invalid;
        TcpOptionCalls.Apply(_tcp.Options, option, value);
        _tcp.Connection?.Proceed();
        return Finish(TcpError.None);
    }

    public override void Close()
    {
        if (IsAbortive) _tcp.Options.Linger = TimeSpan.Zero;
        Process.Network.Close(_tcp);
    }

    /// <summary>Creates the socket of an accepted connection.</summary>
    protected virtual StreamSocket CreateAccepted(TcpSocket accepted) => new(Process, IsV6, accepted);

    /// <summary>Ends a call that may have sent something.</summary>
    private NativeError Finish(TcpError error)
    {
        if (Process.Network.Kernel.HasPackets) Process.Touch();
        return NativeErrors.Of(error);
    }
}
