using System.Net;
using System.Net.Sockets;
using Faultline.Internet.Dns;
using Faultline.Internet.Dns.Wire;
using Faultline.Runtime.Hosting;

namespace Faultline.Serving.Dns;

/// <summary>The sockets of one server: UDP and TCP on its port, and one for each question that it asks others.</summary>
/// <param name="self">The node.</param>
/// <param name="own">Its own address, from which it asks others.</param>
/// <param name="addresses">The addresses on which it answers.</param>
/// <param name="port">The port; 0 for any that is free for UDP and TCP.</param>
/// <exception cref="Runtime.SetupException">The port is in use, or an address is not one of this machine.</exception>
internal sealed class DnsSockets(NodeId self, IPAddress own, IReadOnlyList<IPAddress> addresses, int port) : IServedNetwork
{
    private const int MaxConnections = 200;

    private static readonly NodeId User = NodeId.Client(1);

    private readonly IReadOnlyList<TwinPort> _ports = TwinPort.Open(addresses, port, MaxConnections);
    private readonly byte[] _buffer = new byte[DnsMessage.MaxUdpSize];
    private NodeLoop? _loop;

    /// <summary>The port on which it answers.</summary>
    public int Port => _ports[0].Datagrams.Address.Port;

    public void Start(NodeLoop loop)
    {
        _loop = loop;
        foreach (var (datagrams, connections) in _ports)
        {
            Start(datagrams);
            connections.Start(ServeAsync);
        }
    }

    public void Send(NodeId from, NodeId to, Message message)
    {
        var dns = (DnsMessage)message;
        if (!dns.IsResponse) _ = AskAsync(to, dns);
        else if (dns.Route is DnsStream stream) stream.Send(dns);
        else if (dns.Route is UdpRoute route && DnsWire.TryWrite(dns, _buffer, out var length))
            route.Socket.Send(_buffer.AsSpan(0, length), route.Address);
    }

    public void Dispose()
    {
        foreach (var twin in _ports) twin.Dispose();
    }

    /// <summary>The node with an address, or else the user.</summary>
    private static NodeId SenderAt(ReadOnlySpan<byte> address) => DnsWorld.NodeAt(address) is { IsNone: false } node ? node : User;

    private void Deliver(NodeId from, DnsMessage message) => _loop!.Deliver(from, self, message);

    /// <summary>Takes the queries of a connection.</summary>
    private async Task ServeAsync(Socket socket)
    {
        var from = SenderAt(((IPEndPoint)socket.RemoteEndPoint!).Address.GetAddressBytes());
        await using var stream = new DnsStream(socket);
        while (true)
        {
            using var patience = new CancellationTokenSource(DnsStream.Patience);
            if (await stream.ReadAsync(patience.Token).ConfigureAwait(false) is not { IsResponse: false } query) return;
            Deliver(from, query with { IsStream = true, Route = stream });
            await _loop!.WhenFreeAsync().ConfigureAwait(false);
        }
    }

    /// <summary>Starts to receive queries. The client of the last query often sends the next one.</summary>
    private void Start(DatagramSocket socket)
    {
        UdpRoute? last = null;
        socket.StartFast($"{self} {socket.Address}", (bytes, from) =>
        {
            if (_loop!.IsFull() || !DnsWire.TryRead(bytes, out var message) || message.IsResponse) return;
            if (last is null || !last.Address.Equals(from)) last = new UdpRoute(socket, from);
            message.Route = last;
            Deliver(last.From, message);
        });
    }

    /// <summary>Asks another node, from the port that the message names.</summary>
    private async Task AskAsync(NodeId to, DnsMessage query)
    {
        var address = new IPEndPoint(new IPAddress(DnsWorld.AddressOf(to)), Port);
        using var patience = new CancellationTokenSource(DnsStream.Patience);
        try
        {
            if (query.IsStream) await AskStreamAsync(to, address, query, patience.Token).ConfigureAwait(false);
            else await AskDatagramAsync(to, address, query, patience.Token).ConfigureAwait(false);
        }
        catch (Exception error) when (error is SocketException or IOException or OperationCanceledException)
        {
            // As if it had been lost: the node asks again.
        }
    }

    private async Task AskDatagramAsync(NodeId to, IPEndPoint address, DnsMessage query, CancellationToken cancellation)
    {
        using var socket = new Socket(SocketType.Dgram, ProtocolType.Udp);
        socket.Bind(new IPEndPoint(own, query.Port));
        socket.Connect(address);
        var buffer = new byte[DnsMessage.MaxUdpSize];
        DnsWire.TryWrite(query, buffer, out var length);
        socket.Send(buffer.AsSpan(0, length));
        while (true)
        {
            length = await socket.ReceiveAsync(buffer, cancellation).ConfigureAwait(false);
            if (!DnsWire.TryRead(buffer.AsSpan(0, length), out var answer)) continue;
            Deliver(to, answer with { Port = query.Port });
            if (answer.Id == query.Id) return;
        }
    }

    private async Task AskStreamAsync(NodeId to, IPEndPoint address, DnsMessage query, CancellationToken cancellation)
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(own, 0));
        await socket.ConnectAsync(address, cancellation).ConfigureAwait(false);
        await using var stream = new DnsStream(socket);
        stream.Send(query);
        if (await stream.ReadTransferAsync(cancellation).ConfigureAwait(false) is { } answer)
            Deliver(to, answer with { Port = query.Port, IsStream = true });
    }

    /// <summary>The way back to the sender of a datagram.</summary>
    private sealed class UdpRoute
    {
        /// <summary>The offset of the IPv4 address in a socket address.</summary>
        private const int AddressAt = 4;

        public UdpRoute(DatagramSocket socket, SocketAddress from)
        {
            Socket = socket;
            Address = new SocketAddress(from.Family, from.Size);
            from.Buffer.Span[..from.Size].CopyTo(Address.Buffer.Span);
            From = from.Family == AddressFamily.InterNetwork ? SenderAt(from.Buffer.Span.Slice(AddressAt, 4)) : User;
        }

        public DatagramSocket Socket { get; }

        public SocketAddress Address { get; }

        public NodeId From { get; }
    }
}
