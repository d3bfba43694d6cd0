using System.Net;
using System.Net.Sockets;
using Faultline.Runtime;

namespace Faultline.Serving;

/// <summary>The same port of an address for UDP and for TCP.</summary>
internal sealed record TwinPort(DatagramSocket Datagrams, ConnectionListener Connections) : IDisposable
{
    private const int Tries = 20;

    /// <summary>Opens the same port on each of some addresses.</summary>
    /// <param name="addresses">The addresses.</param>
    /// <param name="port">The port; 0 for any that is free on all of them.</param>
    /// <param name="maxConnections">The maximum number of simultaneous connections to each address.</param>
    /// <exception cref="SetupException">The port is in use, or an address is not one of this machine.</exception>
    public static IReadOnlyList<TwinPort> Open(IReadOnlyList<IPAddress> addresses, int port, int maxConnections)
    {
        for (var tries = 1; ; tries++)
        {
            var (opened, taken) = (new List<TwinPort>(), port);
            DatagramSocket? datagrams = null;
            try
            {
                foreach (var address in addresses)
                {
                    datagrams = new DatagramSocket(new IPEndPoint(address, taken));
                    taken = datagrams.Address.Port;
                    opened.Add(new TwinPort(datagrams, new ConnectionListener(datagrams.Address, maxConnections)));
                }

                return opened;
            }
            catch (SocketException error)
            {
                datagrams?.Dispose();
                foreach (var twin in opened) twin.Dispose();
                if (port == 0 && tries < Tries && error.SocketErrorCode == SocketError.AddressAlreadyInUse) continue;
                throw ConnectionListener.Explain(error, string.Join(" or ", addresses), taken);
            }
        }
    }

    public void Dispose()
    {
        Datagrams.Dispose();
        Connections.Dispose();
    }
}
