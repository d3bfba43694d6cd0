using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Faultline.Fuzzer.Served;

/// <summary>A client's side of connections.</summary>
internal static class Wire
{
    /// <summary>The longest wait for a server, in milliseconds.</summary>
    public const int Patience = 20_000;

    /// <summary>Whether nothing can leave this machine.</summary>
    public static bool IsEnclosed => NetworkInterface.GetAllNetworkInterfaces().All(static link =>
        link.NetworkInterfaceType == NetworkInterfaceType.Loopback || link.OperationalStatus == OperationalStatus.Down);

    public static Socket Open(SocketType type, IPAddress from)
    {
        var socket = new Socket(AddressFamily.InterNetwork, type, ProtocolType.Unspecified) { ReceiveTimeout = Patience, SendTimeout = Patience };
        socket.Bind(new IPEndPoint(from, 0));
        return socket;
    }

    /// <summary>Connects, sends everything, and reads until the server closes.</summary>
    /// <returns>The beginning of the answer.</returns>
    public static byte[] Call(IPAddress from, IPEndPoint server, IEnumerable<byte[]> parts)
    {
        using var socket = Open(SocketType.Stream, from);
        socket.Connect(server);
        return Talk(socket, parts);
    }

    /// <summary>Sends an HTTP request, and waits a moment for an answer. Kestrel would drop the request if the client closed its side.</summary>
    /// <returns>Whether the answer has begun.</returns>
    public static bool Request(IPEndPoint server, IEnumerable<byte[]> parts, int patience = 5)
    {
        using var socket = Open(SocketType.Stream, IPAddress.Loopback);
        socket.Connect(server);
        foreach (var part in parts) socket.Send(part, SocketFlags.None, out _);
        return socket.Poll(TimeSpan.FromMilliseconds(patience), SelectMode.SelectRead);
    }

    /// <inheritdoc cref="Call"/>
    public static byte[] Talk(Socket socket, IEnumerable<byte[]> parts)
    {
        var (buffer, first) = (new byte[4096], Array.Empty<byte>());
        try
        {
            socket.NoDelay = true;
            foreach (var part in parts) socket.Send(part);
            socket.Shutdown(SocketShutdown.Send);
            while (socket.Receive(buffer) is > 0 and var length)
                if (first.Length == 0)
                    first = buffer[..length];
        }
        catch (SocketException error) when (error.SocketErrorCode != SocketError.TimedOut)
        {
            // A server may hang up on nonsense, but must not fall silent.
        }

        return first;
    }
}
