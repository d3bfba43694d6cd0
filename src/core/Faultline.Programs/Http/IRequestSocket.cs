using Faultline.Simulation.Transport;

namespace Faultline.Programs.Http;

/// <summary>A TCP socket that Faultline's own code uses on a host. No method waits.</summary>
internal interface IRequestSocket
{
    /// <summary>Begins to connect.</summary>
    /// <param name="server">The address.</param>
    /// <param name="changed">Is called when it may be able to send or to receive.</param>
    /// <returns>Whether there is a route.</returns>
    bool Connect(Endpoint server, Action changed);

    /// <summary>Sends what it can, and returns the number of bytes.</summary>
    int Send(ReadOnlySpan<byte> bytes);

    /// <summary>Receives bytes. None without an error means the end.</summary>
    TcpError Receive(Span<byte> bytes, out int count);

    void Close();
}
