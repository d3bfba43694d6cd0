using Faultline.Simulation.Transport;

namespace Faultline.Programs.Http;

/// <summary>A TCP socket with which Faultline's own code opens a connection.</summary>
internal interface IRequestSocket : IOwnSocket
{
    /// <summary>Begins to connect.</summary>
    /// <param name="server">The address.</param>
    /// <param name="changed">Is called when it may be able to send or to receive.</param>
    /// <returns>Whether there is a route.</returns>
    bool Connect(Endpoint server, Action changed);
}
