using Faultline.Programs.Http;
using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

// The end of a connection that the imitated container engine has. No program has a descriptor for it.
internal sealed partial class UnixConnection : IOwnSocket
{
    private Action? _changed;

    void IOwnSocket.Watch(Action changed) => _changed = changed;

    int IOwnSocket.Send(ReadOnlySpan<byte> bytes)
    {
        if (_peer is not { IsReadShut: false }) return bytes.Length;
        Machine.Log.Add(bytes);
        _peer.Incoming.Add(new UnixMessage(this, [.. bytes]));
        _peer.OnReceived();
        return bytes.Length;
    }

    TcpError IOwnSocket.Receive(Span<byte> bytes, out int count)
    {
        var next = Incoming.Peek(bytes.Length, isOfOneSender: false).Bytes;
        count = next.Length;
        if (count == 0) return IsReadShut ? TcpError.None : TcpError.EAGAIN;
        next.CopyTo(bytes);
        Incoming.Remove(count);
        return TcpError.None;
    }

    void IOwnSocket.Close() => Close();

    protected override void OnReceived()
    {
        base.OnReceived();
        _changed?.Invoke();
    }

    private long ConnectToEngine(ProgramHost caller, SocketAddress address)
    {
        _peer = new UnixConnection(Machine, Host, Kind) { Name = address.Path, _peer = this };
        Machine.Outside.ServeEngine(caller, _peer);
        Notify();
        return 0;
    }
}
