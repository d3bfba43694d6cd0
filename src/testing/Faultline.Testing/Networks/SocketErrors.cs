using System.Net.Sockets;
using Faultline.Simulation.Transport;

namespace Faultline.Testing.Networks;

/// <summary>The errors of the kernel as .NET names them.</summary>
internal static class SocketErrors
{
    public static SocketError Of(TcpError error) => error switch
    {
        TcpError.ECONNREFUSED => SocketError.ConnectionRefused,
        TcpError.ETIMEDOUT => SocketError.TimedOut,
        TcpError.EPIPE => SocketError.Shutdown,
        TcpError.ECONNABORTED => SocketError.OperationAborted,
        TcpError.EADDRNOTAVAIL => SocketError.AddressNotAvailable,
        _ => SocketError.ConnectionReset,
    };
}
