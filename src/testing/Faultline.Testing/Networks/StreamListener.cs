using Faultline.Simulation.Transport;
using Faultline.Testing.Driving;
using Faultline.Testing.Hosts;

namespace Faultline.Testing.Networks;

/// <summary>Accepts connections to a port of a host.</summary>
public sealed class StreamListener : IDisposable
{
    private readonly HostProcess _process;
    private readonly TcpSocket _socket;
    private readonly Signal _came = new();
    private bool _isClosed;

    internal StreamListener(HostProcess process, TcpSocket socket)
    {
        (_process, _socket) = (process, socket);
        process.Network.Add(
            socket, _came.Raise, () => _came.IsWaiting ? $"waits for connections at port {Port}" : null);
    }

    /// <summary>The port.</summary>
    public int Port => _socket.Local.Port;

    /// <summary>Accepts the next connection. Only one call at a time.</summary>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>The stream, or null if the listener is closed.</returns>
    public async ValueTask<SimulatedStream?> AcceptAsync(CancellationToken cancellation = default)
    {
        Driver.MustBeHere();
        while (_socket.Waiting == 0 && !_isClosed) await _came.WaitAsync(cancellation).ConfigureAwait(false);
        return _isClosed ? null : new SimulatedStream(_process, _socket.Accept()!);
    }

    /// <summary>Stops listening. Connections that were not accepted are reset.</summary>
    public void Dispose()
    {
        if (_isClosed) return;
        Driver.MustBeHere();
        _isClosed = true;
        _process.Network.Close(_socket);
        _came.Raise();
    }
}
