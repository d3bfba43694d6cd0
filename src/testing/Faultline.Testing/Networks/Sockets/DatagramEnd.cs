using System.Net;
using System.Net.Sockets;
using Faultline.Testing.Hosts;

namespace Faultline.Testing.Networks.Sockets;

/// <summary>A socket for datagrams.</summary>
internal sealed class DatagramEnd(HostProcess process, bool isV6) : MachineSocket(process, isV6)
{
    private DatagramSocket? _socket;
    private IPEndPoint? _remote;

    public override SocketType Type => SocketType.Dgram;

    public override IPEndPoint? Remote => _remote;

    public override bool IsReadable => _socket?.Next is not null;

    public override bool IsWritable => true;

    public override int Available => _socket?.Next?.Bytes.Length ?? 0;

    public override NativeError Bind(IPEndPoint address)
    {
        try
        {
            _socket = Process.Network.Bind(address.Port);
        }
        catch (SocketException)
        {
            return NativeError.AddressInUse;
        }

        _socket.Changed = Change;
        Local = new IPEndPoint(address.Address, _socket.Port);
        return NativeError.Success;
    }

    public override NativeError Connect(NodeId peer, IPEndPoint address)
    {
        _remote = address;
        return _socket is null ? Bind(Local) : NativeError.Success;
    }

    public override NativeError Receive(Span<byte> target, bool peeks, out int count, out IPEndPoint? from)
    {
        (count, from) = (0, null);
        if (_socket?.Next is not { } datagram) return NativeError.WouldBlock;
        from = new IPEndPoint(AddressOf(datagram.Sender), datagram.Port);

        // The rest of the datagram is lost.
        count = Math.Min(target.Length, datagram.Bytes.Length);
        datagram.Bytes.Span[..count].CopyTo(target);
        if (!peeks) _socket.Discard();
        return NativeError.Success;
    }

    public override NativeError Send(ReadOnlySpan<byte> bytes, IPEndPoint? to, out int count)
    {
        count = 0;
        if ((to ?? _remote) is not { } address) return NativeError.NoDestination;
        if (SocketTable.Find(Process, address) is not { } peer) return NativeError.Unreachable;
        if (_socket is null && Bind(Local) is not NativeError.Success and var error) return error;
        _socket!.Send(peer, SocketTable.EndpointOf(address), bytes);
        count = bytes.Length;
        return NativeError.Success;
    }

    public override void Close() => _socket?.Dispose();
}
