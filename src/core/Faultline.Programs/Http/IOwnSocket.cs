using Faultline.Simulation.Transport;

namespace Faultline.Programs.Http;

/// <summary>A connected socket that Faultline's own code uses on a host. No method waits.</summary>
internal interface IOwnSocket
{
    /// <summary>Sets what is called when it may be able to send or to receive.</summary>
    void Watch(Action changed);

    /// <summary>Sends what it can, and returns the number of bytes.</summary>
    int Send(ReadOnlySpan<byte> bytes);

    /// <summary>Receives bytes. None without an error means the end.</summary>
    TcpError Receive(Span<byte> bytes, out int count);

    void Close();
}
