using System.Net;
using System.Net.Sockets;

namespace Faultline.Runtime.Transport;

/// <summary>Opens listening sockets before anything else changes, so that an address conflict is found first.</summary>
public static class ListeningSocket
{
    private const int MaxWaiting = 512;

    /// <summary>The time until the next try if the system has no room for a connection.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>Opens a listening socket.</summary>
    /// <param name="address">The address. For a host name, its first address is used.</param>
    /// <returns>The socket; dispose it after use.</returns>
    /// <exception cref="SetupException">The address is in use or does not belong to this machine.</exception>
    public static Socket Open(EndPoint address)
    {
        var all = OpenAll(address);
        foreach (var other in all.Skip(1)) other.Dispose();
        return all[0];
    }

    /// <summary>Checks that an address is available.</summary>
    /// <param name="address">The address.</param>
    /// <exception cref="SetupException">The address is in use or does not belong to this machine.</exception>
    public static void MustBeFree(EndPoint address)
    {
        foreach (var socket in OpenAll(address)) socket.Dispose();
    }

    /// <summary>Accepts connections until the socket is closed. Refuses those that would leave too few file descriptors.</summary>
    /// <param name="listening">The listening socket.</param>
    /// <param name="serve">Serves a connection, and disposes it. It is not awaited, so it must handle its own errors.</param>
    /// <param name="refused">Gets the address and reason of each refusal. The address is null if the system failed to accept.</param>
    /// <param name="cancellation">Stops accepting, without an exception.</param>
    public static async Task AcceptAllAsync(
        Socket listening, Func<Socket, Task> serve, Action<EndPoint?, string>? refused = null, CancellationToken cancellation = default)
    {
        while (!cancellation.IsCancellationRequested)
        {
            try
            {
                var socket = await listening.AcceptAsync(cancellation).ConfigureAwait(false);
                if (Descriptors.Suffice(socket))
                {
                    _ = serve(socket);
                    continue;
                }

                refused?.Invoke(socket.RemoteEndPoint, "too few file descriptors are left (`ulimit -n`)");
                socket.Dispose();
            }
            catch (SocketException error) when (error.SocketErrorCode is SocketError.ConnectionAborted or SocketError.ConnectionReset)
            {
                // The caller has hung up.
            }
            catch (SocketException error)
            {
                // Such as no more file descriptors. The caller stays in the queue, so the next try would fail at once.
                refused?.Invoke(null, error.Message);
                await Task.Delay(Pause, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
            catch (Exception error) when (error is OperationCanceledException or ObjectDisposedException)
            {
                return;
            }
        }
    }

    /// <summary>Opens a socket for each address of a host name on this machine, or the one for an IP address.</summary>
    /// <exception cref="SetupException">An address is in use, or none belongs to this machine.</exception>
    internal static IReadOnlyList<Socket> OpenAll(EndPoint address)
    {
        var opened = new List<Socket>();
        try
        {
            var foreign = new SocketException((int)SocketError.HostNotFound);
            foreach (var place in address is DnsEndPoint name ? AddressesOf(name) : [(IPEndPoint)address])
            {
                try
                {
                    opened.Add(Open(place));
                }
                catch (SocketException error)
                    when (error.SocketErrorCode is SocketError.AddressNotAvailable or SocketError.AddressFamilyNotSupported)
                {
                    // A name may also have addresses of other machines, or of a protocol that is switched off here.
                    foreign = error;
                }
            }

            return opened.Count > 0 ? opened : throw foreign;
        }
        catch (SocketException error)
        {
            foreach (var socket in opened) socket.Dispose();
            var why = error.SocketErrorCode == SocketError.AddressAlreadyInUse
                ? "another program uses that port: choose another port, or stop that program"
                : error.Message;
            throw new SetupException($"cannot listen on {NodeAddress.Write(address)}: {why}", error);
        }
    }

    /// <summary>Gets the addresses of a host name to listen on.</summary>
    /// <remarks>
    /// Debian and Ubuntu give a machine's own name the address 127.0.1.1, at which no other machine can reach it. It then stands for all
    /// addresses of the machine.
    /// </remarks>
    internal static IReadOnlyList<IPEndPoint> AddressesOf(DnsEndPoint name, IPAddress[]? known = null, string? ownName = null)
    {
        var addresses = known ?? Dns.GetHostAddresses(name.Host);
        var isOwn = name.Host.Split('.')[0].Equals((ownName ?? Dns.GetHostName()).Split('.')[0], StringComparison.OrdinalIgnoreCase);
        if (isOwn && name.Host != "localhost" && addresses.All(IPAddress.IsLoopback)) addresses = [IPAddress.Any];
        return [.. addresses.Distinct().Select(address => new IPEndPoint(address, name.Port))];
    }

    private static Socket Open(IPEndPoint place)
    {
        var socket = Sockets.Create(place);
        try
        {
            socket.Bind(place);
            socket.Listen(MaxWaiting);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
