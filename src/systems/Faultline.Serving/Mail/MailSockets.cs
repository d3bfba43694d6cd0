using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Faultline.Internet.Dns;
using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Mail;
using Faultline.Internet.Mail.Wire;
using Faultline.Runtime.Hosting;

namespace Faultline.Serving.Mail;

/// <summary>The connections of one mail server: those of its callers, and its own to other servers.</summary>
/// <param name="self">The node.</param>
/// <param name="settings">The options, with the timeout of idle connections.</param>
/// <param name="servers">The addresses of the other servers.</param>
/// <param name="loops">The loops of all nodes: names are looked up within the process.</param>
internal sealed class MailSockets(
    NodeId self, MailSettings settings, IReadOnlyDictionary<NodeId, IPEndPoint> servers, ConcurrentDictionary<NodeId, NodeLoop> loops)
    : IServedNetwork
{
    private const int MaxConnections = 500;

    /// <summary>A user of this machine, who may write to any address.</summary>
    private static readonly NodeId User = NodeId.Client(1);

    /// <summary>A remote sender, who may write only to local mailboxes.</summary>
    private static readonly NodeId Stranger = NodeId.Node(int.MaxValue);

    private readonly List<(ConnectionListener Listener, Func<Socket, Task> Serve)> _listeners = [];
    private readonly List<(IPEndPoint Address, bool IsForReaders)> _ports = [];
    private readonly ConcurrentDictionary<long, SmtpCaller> _callers = new();
    private readonly ConcurrentDictionary<long, PopCaller> _readers = new();
    private readonly ConcurrentDictionary<long, SmtpCall> _calls = new();
    private long _last;

    /// <summary>Takes mail at an address.</summary>
    public IPEndPoint ListenForMail(IPEndPoint address) => Listen(address, isForReaders: false);

    /// <summary>Lets users read their mail at an address.</summary>
    /// <returns>The address with its port.</returns>
    public IPEndPoint ListenForReaders(IPEndPoint address) => Listen(address, isForReaders: true);

    /// <summary>Opens the ports that the node had before it was killed.</summary>
    public void ListenAs(MailSockets earlier)
    {
        foreach (var (address, isForReaders) in earlier._ports) Listen(address, isForReaders);
    }

    public void Start(NodeLoop loop)
    {
        loops[self] = loop;
        foreach (var (listener, serve) in _listeners) listener.Start(serve);
    }

    public void Send(NodeId from, NodeId to, Message message)
    {
        if (message is DnsMessage)
        {
            if (loops.TryGetValue(to, out var loop)) loop.Deliver(from, to, message);
        }
        else if (message is PopAnswer pop)
        {
            if (_readers.TryGetValue(pop.Connection, out var reader)) reader.Answer(pop);
        }
        else if (message is SmtpMessage smtp)
        {
            if (_callers.TryGetValue(smtp.Connection, out var caller)) caller.Answer(smtp);
            else if (_calls.TryGetValue(smtp.Connection, out var call)) call.Say(smtp);
            else if (smtp is SmtpRequest { Number: 0 } && servers.TryGetValue(to, out var server)) Call(to, server, smtp);
        }
    }

    public void Dispose()
    {
        foreach (var (listener, _) in _listeners) listener.Dispose();
        foreach (var call in _calls.Values) call.Dispose();
    }

    private IPEndPoint Listen(IPEndPoint address, bool isForReaders)
    {
        try
        {
            var listener = new ConnectionListener(address, MaxConnections);
            _listeners.Add((listener, isForReaders ? LetReadAsync : TakeMailAsync));
            _ports.Add((listener.Address, isForReaders));
            return listener.Address;
        }
        catch (SocketException error)
        {
            throw ConnectionListener.Explain(error, address.Address.ToString(), address.Port);
        }
    }

    private void Deliver(NodeId from, Message message) => loops[self].Deliver(from, self, message);

    private async Task TakeMailAsync(Socket socket)
    {
        var address = ((IPEndPoint)socket.RemoteEndPoint!).Address;
        var node = DnsWorld.NodeAt(address.GetAddressBytes());
        var peer = !node.IsNone ? node : IPAddress.IsLoopback(address) ? User : Stranger;

        // Nodes number their own connections from 0 upwards.
        var id = Interlocked.Decrement(ref _last);
        using var caller = new SmtpCaller(id, socket, address, settings, message => Deliver(peer, message));
        _callers[id] = caller;
        try
        {
            await caller.ServeAsync().ConfigureAwait(false);
        }
        finally
        {
            _callers.TryRemove(id, out _);
        }
    }

    private async Task LetReadAsync(Socket socket)
    {
        var id = Interlocked.Decrement(ref _last);
        using var reader = new PopCaller(id, socket, settings, message => Deliver(User, message));
        _readers[id] = reader;
        try
        {
            await reader.ServeAsync().ConfigureAwait(false);
        }
        finally
        {
            _readers.TryRemove(id, out _);
        }
    }

    private void Call(NodeId to, IPEndPoint server, SmtpMessage first)
    {
        // Other nodes know this one by its address.
        var own = DnsWorld.NodeAt(server.Address.GetAddressBytes()).IsNone ? null : new IPAddress(DnsWorld.AddressOf(self));
        var call = new SmtpCall(first.Connection, own, server, settings, message => Deliver(to, message));
        _calls[first.Connection] = call;
        call.Say(first);
        _ = RunAsync(call, first.Connection);
    }

    private async Task RunAsync(SmtpCall call, long id)
    {
        await call.RunAsync().ConfigureAwait(false);
        _calls.TryRemove(id, out _);
    }
}
