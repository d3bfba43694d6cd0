using System.Net;
using System.Net.Sockets;
using Faultline.Testing.Hosts;
using Microsoft.AspNetCore.Connections;

namespace Faultline.Testing.Web;

/// <summary>The simulated network of a host as an ASP.NET Core transport, for listening and connecting.</summary>
/// <remarks>Only the port is used; a server listens on all addresses of its host.</remarks>
/// <param name="host">The host.</param>
public sealed class SimulatedTransport(SimulatedHost host)
    : IConnectionListenerFactory, IConnectionListenerFactorySelector, IConnectionFactory
{
    private readonly Dictionary<int, EndPoint> _bound = [];

    /// <summary>Called with the error if a port is in use.</summary>
    internal Action<Exception>? Refused { get; init; }

    /// <inheritdoc />
    public bool CanBind(EndPoint endpoint) => endpoint is IPEndPoint or DnsEndPoint;

    /// <inheritdoc />
    public ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default)
    {
        var port = PortOf(endpoint);
        if (IsLoopback(endpoint)) host.Note($"it listens on localhost:{port} only, but other hosts can connect to it");

        // A server at localhost binds both of its addresses, and here they are one.
        if (_bound.TryGetValue(port, out var other) && IsLoopback(other) && IsLoopback(endpoint) && !endpoint.Equals(other))
            return ValueTask.FromResult<IConnectionListener>(new SilentListener(endpoint));
        try
        {
            var listener = new SimulatedConnectionListener(host, port);
            _bound[port] = endpoint;
            return ValueTask.FromResult<IConnectionListener>(listener);
        }
        catch (SocketException error)
        {
            var refused = new AddressInUseException($"port {port} of {host.Name} is in use", error);
            Refused?.Invoke(refused);
            throw refused;
        }
    }

    /// <inheritdoc />
    public async ValueTask<ConnectionContext> ConnectAsync(EndPoint endpoint, CancellationToken cancellationToken = default)
    {
        var name = endpoint switch
        {
            DnsEndPoint dns => dns.Host,
            IPEndPoint address => address.Address.ToString(),
            _ => throw new SocketException((int)SocketError.AddressFamilyNotSupported),
        };
        return new SimulatedConnectionContext(await host.ConnectAsync(name, PortOf(endpoint), cancellationToken).ConfigureAwait(false));
    }

    private static bool IsLoopback(EndPoint endpoint) => endpoint is IPEndPoint { Address: var address } && IPAddress.IsLoopback(address);

    private static int PortOf(EndPoint endpoint) => endpoint switch
    {
        DnsEndPoint dns => dns.Port,
        IPEndPoint address => address.Port,
        _ => throw new NotSupportedException($"{endpoint} is not an address in the simulated network: use a host name and a port"),
    };

    /// <summary>A listener for another name of an address that is already in use; it gets no connections.</summary>
    private sealed class SilentListener(EndPoint endpoint) : IConnectionListener
    {
        private readonly TaskCompletionSource<ConnectionContext?> _closed = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public EndPoint EndPoint => endpoint;

        public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default) =>
            await _closed.Task.WaitAsync(cancellationToken).ConfigureAwait(false);

        public ValueTask UnbindAsync(CancellationToken cancellationToken = default) => DisposeAsync();

        public ValueTask DisposeAsync()
        {
            _closed.TrySetResult(null);
            return ValueTask.CompletedTask;
        }
    }
}
