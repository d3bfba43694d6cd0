using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Faultline.Runtime;
using Faultline.Runtime.Transport;

namespace Faultline.Serving;

/// <summary>Accepts TCP connections, and serves them concurrently.</summary>
internal sealed class ConnectionListener : IDisposable
{
    private readonly Socket _socket;
    private readonly int _maxConnections;
    private readonly ConcurrentDictionary<Socket, bool> _open = new();
    private volatile bool _isClosed;

    /// <summary>Opens a port.</summary>
    /// <param name="address">The address; with port 0 any free port of it.</param>
    /// <param name="maxConnections">The maximum number of simultaneous connections; further ones are closed.</param>
    /// <exception cref="SocketException">The port is in use, or the address is not one of this machine.</exception>
    public ConnectionListener(IPEndPoint address, int maxConnections)
    {
        _maxConnections = maxConnections;
        _socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            _socket.Bind(address);
            _socket.Listen();
        }
        catch
        {
            _socket.Dispose();
            throw;
        }
    }

    /// <summary>The listening address.</summary>
    public IPEndPoint Address => (IPEndPoint)_socket.LocalEndPoint!;

    /// <summary>Explains to the user why a port cannot be opened.</summary>
    /// <param name="error">The system's error.</param>
    /// <param name="addresses">The address.</param>
    /// <param name="port">The port.</param>
    /// <param name="option">The option that sets it.</param>
    public static SetupException Explain(SocketException error, string addresses, int port, string option = "--port") => new(
        error.SocketErrorCode == SocketError.AddressAlreadyInUse
            ? $"port {port} of {addresses} is in use: give another one with {option}"
            : $"{addresses}, port {port}, cannot be used: {error.Message}",
        error);

    /// <summary>Begins to take connections.</summary>
    /// <param name="serve">Serves one. It may end with an exception of the socket.</param>
    public void Start(Func<Socket, Task> serve) => _ = ListeningSocket.AcceptAllAsync(_socket, socket => ServeAsync(socket, serve));

    public void Dispose()
    {
        _isClosed = true;
        _socket.Dispose();
        foreach (var socket in _open.Keys) socket.Dispose();
    }

    private async Task ServeAsync(Socket socket, Func<Socket, Task> serve)
    {
        _open.TryAdd(socket, true);
        try
        {
            socket.NoDelay = true;
            if (!_isClosed && _open.Count <= _maxConnections) await serve(socket).ConfigureAwait(false);
        }
        catch (Exception error) when (error is SocketException or IOException or OperationCanceledException or ObjectDisposedException)
        {
            // The other end is gone, or has been silent for too long.
        }
        catch (Exception error) when (Guard.Survives(error))
        {
            // This connection ends, and no other one.
        }
        finally
        {
            _open.TryRemove(socket, out _);
            socket.Dispose();
        }
    }
}
