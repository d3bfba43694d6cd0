using System.Net;
using System.Net.Sockets;

namespace Faultline.Serving;

/// <summary>A UDP socket with a receiving thread.</summary>
internal sealed class DatagramSocket : IDisposable
{
    /// <summary>The size of the receive buffer in bytes, for datagrams that arrive while the node is busy.</summary>
    private const int ReceiveBuffer = 4 << 20;

    private readonly Socket _socket;
    private volatile bool _isClosed;

    /// <summary>Opens a port.</summary>
    /// <param name="address">The address; with port 0 any free port of it.</param>
    /// <exception cref="SocketException">The port is in use, or the address is not one of this machine.</exception>
    public DatagramSocket(IPEndPoint address)
    {
        _socket = new Socket(address.AddressFamily, SocketType.Dgram, ProtocolType.Udp) { ReceiveBufferSize = ReceiveBuffer };
        try
        {
            _socket.Bind(address);
        }
        catch
        {
            _socket.Dispose();
            throw;
        }

        Address = (IPEndPoint)_socket.LocalEndPoint!;
    }

    /// <summary>The local address.</summary>
    public IPEndPoint Address { get; }

    /// <summary>Starts to receive datagrams.</summary>
    /// <param name="name">The name of the thread.</param>
    /// <param name="take">Takes a datagram and its sender's address, on that thread.</param>
    public void Start(string name, Action<ReadOnlySpan<byte>, IPEndPoint> take) =>
        StartFast(name, (bytes, from) => take(bytes, (IPEndPoint)Address.Create(from)));

    /// <summary>Starts to receive datagrams at a high rate, without an object for each address.</summary>
    /// <param name="name">The name of the thread.</param>
    /// <param name="take">Takes a datagram and its sender's address, on that thread. The next datagram overwrites both.</param>
    public void StartFast(string name, Action<ReadOnlySpan<byte>, SocketAddress> take) =>
        new Thread(() => Receive(take)) { Name = name, IsBackground = true }.Start();

    /// <summary>Sends a datagram. If that is not possible, it is lost like others.</summary>
    public void Send(ReadOnlySpan<byte> bytes, IPEndPoint to) => Send(bytes, to.Serialize());

    /// <summary>Sends a datagram. If that is not possible, it is lost like others.</summary>
    public void Send(ReadOnlySpan<byte> bytes, SocketAddress to)
    {
        try
        {
            _socket.SendTo(bytes, SocketFlags.None, to);
        }
        catch (Exception error) when (error is SocketException or ObjectDisposedException)
        {
            // Nodes send again what gets no answer.
        }
    }

    public void Dispose()
    {
        _isClosed = true;
        _socket.Dispose();
    }

    private void Receive(Action<ReadOnlySpan<byte>, SocketAddress> take)
    {
        var buffer = new byte[ushort.MaxValue];
        var from = new SocketAddress(Address.AddressFamily);
        while (!_isClosed)
        {
            try
            {
                var length = _socket.ReceiveFrom(buffer, SocketFlags.None, from);
                take(buffer.AsSpan(0, length), from);
            }
            catch (Exception error) when (error is SocketException or ObjectDisposedException)
            {
                // This end closes, or the other one has gone.
            }
            catch (Exception error) when (Guard.Survives(error))
            {
                // The next datagram is somebody else's.
            }
        }
    }
}
