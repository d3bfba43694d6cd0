using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Http;

/// <summary>A TCP connection that Faultline's own code opens through the kernel of a host.</summary>
internal sealed class OutgoingConnection
{
    private readonly ProgramHost _host;
    private readonly IRequestSocket _socket;

    /// <param name="host">The host, which must have power.</param>
    public OutgoingConnection(ProgramHost host)
    {
        _host = host;
        _socket = host.Live?.CreateSocket() ?? new SimulatedRequestSocket(host);
        Channel = new Channel(host.Machine, _socket);
    }

    public Channel Channel { get; }

    public bool IsClosed { get; private set; }

    /// <inheritdoc cref="IRequestSocket.Connect"/>
    public bool Connect(Endpoint server, Action changed)
    {
        _host.CatchUp();
        var hasRoute = _socket.Connect(server, changed);
        _host.Stack.Flush();
        return hasRoute;
    }

    public void Close()
    {
        if (IsClosed) return;
        IsClosed = true;
        _host.CatchUp();
        Channel.Close();
        _host.Stack.Flush();
    }
}
