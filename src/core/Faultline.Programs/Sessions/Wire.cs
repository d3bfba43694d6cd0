using System.Runtime.InteropServices;
using Faultline.Programs.Http;
using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sessions;

/// <summary>A TCP connection from a node's own kernel to a port of its loopback, for any protocol.</summary>
/// <remarks>No other node sees it, so it makes no calls. Use it through a <see cref="Session"/>.</remarks>
internal sealed class Wire
{
    private const uint Loopback = 0x7F00_0001;

    private readonly ProgramHost _host;
    private readonly OutgoingConnection _connection;
    private readonly Channel _channel;
    private readonly List<byte> _received = [];
    private int _taken;

    public Wire(ProgramHost host, int port)
    {
        _host = host;
        _connection = new OutgoingConnection(host);
        _channel = _connection.Channel;
        if (!_connection.Connect(Endpoint.OfV4(Loopback, port), Proceed)) Close();
    }

    public bool IsClosed => _connection.IsClosed;

    /// <inheritdoc cref="Channel.CanWrite"/>
    public bool CanWrite => _channel.CanWrite;

    /// <summary>Gets the number of bytes that have arrived, and have not been taken.</summary>
    public int Available => _received.Count - _taken;

    public void StartTls()
    {
        _channel.ConnectTls("localhost");
        Proceed();
    }

    public void Write(byte[] bytes)
    {
        _channel.Write(bytes);
        Proceed();
    }

    public byte[] Take(int count)
    {
        var bytes = CollectionsMarshal.AsSpan(_received).Slice(_taken, count).ToArray();
        _taken += count;
        if (Available > 0) return bytes;
        _received.Clear();
        _taken = 0;
        return bytes;
    }

    public void Close() => _connection.Close();

    private void Proceed()
    {
        if (IsClosed) return;
        _host.CatchUp();
        _channel.Flush();
        while (!IsClosed && _channel.Read(out var data) is not TcpError.EAGAIN)
        {
            _received.AddRange(data);
            if (data.Length == 0) Close();
        }

        if (!IsClosed) _channel.Flush();
        _host.Stack.Flush();
    }
}
