using System.Buffers;
using System.Collections.Concurrent;
using System.Net;
using System.Security.Cryptography;
using Faultline.Model.Operations;
using Faultline.Runtime.Control;
using Faultline.Runtime.Hosting;
using Faultline.Runtime.Security;
using Microsoft.Extensions.Logging;

namespace Faultline.Runtime.Transport;

/// <summary>Sends messages between processes. Lost messages are not sent again: protocols do that themselves.</summary>
/// <remarks>
/// A process opens a connection to each node and sends on it; it receives on the connections that others open. Clients cannot be connected
/// to, so they get their answers on the connection on which they asked, and so does a node that cannot be reached because it has moved or
/// was removed.
/// </remarks>
internal sealed class Network : INodeNetwork, IAsyncDisposable
{
    private const int MaxClientsPerConnection = 65_536;

    /// <summary>The minimum interval between log lines for messages that cannot be sent, since protocols repeat them.</summary>
    private static readonly TimeSpan TellAgainAfter = TimeSpan.FromMinutes(1);

    private readonly NetworkOptions _options;
    private readonly ILogger _log;
    private readonly Dictionary<NodeId, SecureConnection> _clients = [];
    private readonly HashSet<SecureConnection> _unflushed = [];
    private readonly Dictionary<(NodeId From, NodeId To), LinkFault> _faults = [];
    private readonly ConcurrentDictionary<NodeId, bool> _deaf = [];
    private readonly ArrayBufferWriter<byte> _encoded = new(4096);
    private readonly Prng _random = new(BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(8)));
    private readonly CancellationTokenSource _stop = new();
    private readonly Listener? _listener;
    private readonly List<Task> _running = [];
    private readonly List<PeerLink> _opened = [];

    /// <summary>The links to the other nodes. It is never changed, but replaced: others than the loop read it.</summary>
    private volatile SortedDictionary<NodeId, PeerLink> _links = [];
    private long _membersVersion;
    private Message? _last;
    private NodeLoop? _loop;
    private long? _toldAt;

    public Network(NetworkOptions options, ILogger log)
    {
        (_options, _log) = (options, log);
        foreach (var (peer, address) in options.Peers) _links.Add(peer, Open(peer, address));
        if (options.Listen is null) return;
        _listener = new Listener(options, Traffic, log);
        Address = _listener.Address;
    }

    /// <summary>The traffic of this network.</summary>
    public Traffic Traffic { get; } = new();

    /// <summary>The effects of link faults; read on the loop's thread.</summary>
    public StruckMessages Struck { get; private set; }

    /// <summary>The listening address.</summary>
    public EndPoint? Address { get; }

    /// <summary>The nodes to which a connection is open.</summary>
    public IEnumerable<NodeId> Reached => _links.Where(static link => link.Value.IsOpen).Select(static link => link.Key);

    /// <summary>The reason why no node can be reached; null if one can, or if that is not known yet.</summary>
    public string? Trouble
    {
        get
        {
            if (Reached.Any()) return null;
            foreach (var (peer, link) in _links)
                if (link.Trouble is { } trouble) return $"no connection to {peer}: {trouble.TrimEnd('.')}";
            return null;
        }
    }

    /// <summary>Answers operators; null if there are none.</summary>
    public Func<ControlMessage, ValueTask<ControlMessage>>? Operators { get; set; }

    /// <summary>Begins to connect and to listen.</summary>
    /// <param name="loop">The receiver of the messages.</param>
    public void Start(NodeLoop loop)
    {
        _loop = loop;
        foreach (var link in _links.Values) Run(link);
        if (_listener is not null) _running.Add(Task.Run(() => _listener.RunAsync(ReadAsync, _stop.Token)));
    }

    /// <summary>Applies a list of members and addresses: connects to new members, and to new addresses; on the loop's thread.</summary>
    /// <remarks>
    /// Removed members are no longer connected to, and get answers on the connection on which they ask, as clients do: that is how they
    /// learn of their removal.
    /// </remarks>
    /// <param name="members">The members; an older list than the last one changes nothing.</param>
    public void ApplyMembers(MemberList members)
    {
        if (members.Version <= _membersVersion) return;
        _membersVersion = members.Version;
        var links = new SortedDictionary<NodeId, PeerLink>(_links);
        foreach (var member in members.Members.Where(member => Identity.From(member.Node) != _options.Self))
        {
            var address = member.Role == MemberRole.Removed ? null : AddressOf(member);
            if (links.TryGetValue(member.Node, out var link))
            {
                if (link.Address.Equals(address)) continue;
                link.Close();
                links.Remove(member.Node);
            }

            if (address is null) continue;
            links.Add(member.Node, link = Open(member.Node, address));
            Run(link);
        }

        _links = links;
    }

    /// <summary>Sends a message; on the loop's thread.</summary>
    public void Send(NodeId from, NodeId to, Message message)
    {
        Traffic.MessageSent();
        if (_faults.Count > 0 && (_faults.GetValueOrDefault((from, to)) ?? _faults.GetValueOrDefault((default, to))) is { } fault)
            SendBadly(fault, from, to, message);
        else Transmit(from, to, message);
    }

    /// <summary>Lets everything leave that was sent; on the loop's thread.</summary>
    public void Flush()
    {
        _last = null;
        foreach (var link in _links.Values) link.Flush();
        foreach (var connection in _unflushed) connection.Flush();
        _unflushed.Clear();
    }

    /// <summary>Puts something wrong on the way to another, or, with null, makes it good again; on the loop's thread.</summary>
    /// <param name="peer">The other.</param>
    /// <param name="fault">The fault.</param>
    /// <param name="from">The sender whose messages are affected, if several share the network; none for all.</param>
    public void SetFault(NodeId peer, LinkFault? fault, NodeId from = default)
    {
        if (fault is null) _faults.Remove((from, peer));
        else _faults[(from, peer)] = fault;
        if (fault?.IsDeaf == true) _deaf[peer] = true;
        else _deaf.TryRemove(peer, out _);
    }

    /// <summary>Gives the address up, where it was never started.</summary>
    public void Close() => _listener?.Dispose();

    /// <summary>Ends all connections.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        _listener?.Dispose();
        await Task.WhenAll(_running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        foreach (var link in _opened) link.Dispose();
        _stop.Dispose();
    }

    private PeerLink Open(NodeId peer, EndPoint address)
    {
        var link = new PeerLink(peer, address, _options, Traffic, _log);
        _opened.Add(link);
        return link;
    }

    private void Run(PeerLink link) => _running.Add(Task.Run(() => link.RunAsync(ReadAsync, _stop.Token)));

    /// <summary>The address of a member: from the member list, or else from this process's settings; null if neither has one.</summary>
    private EndPoint? AddressOf(Member member) => member.Address is { } text && NodeAddress.TryParse(text, out var address)
        ? _options.Way(member.Node, address!)
        : _options.Peers.GetValueOrDefault(member.Node);

    private void SendBadly(LinkFault fault, NodeId from, NodeId to, Message message)
    {
        if (fault.IsCut || _random.Below(1_000_000) < fault.LossPerMillion)
        {
            Traffic.MessageDropped();
            Struck += new StruckMessages(1, 0, 0);
            return;
        }

        var copies = _random.Below(1_000_000) < fault.CopiesPerMillion ? 2 : 1;
        Struck += new StruckMessages(0, 0, copies - 1);
        for (var i = 0; i < copies; i++)
        {
            var delay = fault.MostDelay == TimeSpan.Zero ? TimeSpan.Zero : _random.Between(fault.LeastDelay, fault.MostDelay);
            if (delay > TimeSpan.Zero)
            {
                Struck += new StruckMessages(0, 1, 0);
                _loop!.Later(delay, () => Transmit(from, to, message));
            }
            else
            {
                Transmit(from, to, message);
            }
        }
    }

    private void Transmit(NodeId from, NodeId to, Message message)
    {
        // A broadcast is encoded once.
        if (!ReferenceEquals(_last, message))
        {
            _encoded.ResetWrittenCount();
            _options.Codec.Encode(message, _encoded);
            _last = message;
        }

        var isSent = false;
        if (_links.TryGetValue(to, out var link) && (link.IsOpen || !_clients.ContainsKey(to)))
        {
            isSent = link.TrySend(from, _encoded.WrittenSpan);
        }
        else if (_clients.TryGetValue(to, out var connection))
        {
            isSent = connection.Outbox.TryAdd(from, to, _encoded.WrittenSpan);
            _unflushed.Add(connection);
        }

        if (isSent) return;
        Traffic.MessageDropped();
        if (_encoded.WrittenCount > _options.MaxQueuedBytes) TellOfTooLong(to, message);
    }

    private void TellOfTooLong(NodeId to, Message message)
    {
        if (NodeLoop.Now - _toldAt < TellAgainAfter.Ticks) return;
        _toldAt = NodeLoop.Now;
        _log.TooLong(message.GetType().Name, to, _encoded.WrittenCount, _options.MaxQueuedBytes);
    }

    private async Task ReadAsync(SecureConnection connection, CancellationToken cancellation)
    {
        var clients = new HashSet<NodeId>();
        try
        {
            await connection.ReadAsync(_options.MaxFrameBytes, bytes => TakeAsync(connection, clients, bytes), cancellation)
                .ConfigureAwait(false);
        }
        finally
        {
            _loop!.Call(() => Forget(connection, clients));
        }
    }

    private async ValueTask<int> TakeAsync(SecureConnection connection, HashSet<NodeId> clients, ReadOnlyMemory<byte> bytes)
    {
        var envelopes = new List<Envelope>();
        var used = 0;
        while (TryRead(connection, bytes.Span[used..], out var envelope, out var control, out var length))
        {
            used += length;
            if (control is not null) await AnswerAsync(connection, control).ConfigureAwait(false);
            if (envelope is not { } message) continue;
            envelopes.Add(message);
            if (clients.Add(message.From)) Introduce(connection, message.From, clients.Count);
        }

        if (envelopes.Count == 0) return used;
        Traffic.MessagesCame(envelopes.Count);
        _loop!.Deliver(envelopes);

        // Backpressure: if the loop falls behind, the connection is not read, which delays all senders on it.
        while (_loop.Waiting > _options.MaxWaiting) await Task.Delay(1).ConfigureAwait(false);
        return used;
    }

    /// <summary>Reads one frame, which may hold a message, an operator's order, or nothing that counts.</summary>
    private bool TryRead(
        SecureConnection connection, ReadOnlySpan<byte> bytes, out Envelope? envelope, out ControlMessage? control, out int length)
    {
        (envelope, control) = (null, null);
        if (!Frame.TryRead(bytes, _options.MaxFrameBytes, out var frame, out length)) return false;
        var peer = connection.Peer;
        if (peer == Identity.Operator && frame.From.IsNone)
        {
            if (!ControlMessage.TryDecode(frame.Message, out control)) throw new FrameException("the order cannot be read");
        }
        else if (!peer.MaySpeakFor(frame.From))
        {
            throw new FrameException($"it speaks for {frame.From}");
        }
        else if (!_options.Codec.TryDecode(frame.Message, out var message) || (frame.From.IsClient && !_options.MayAsk(peer, message)))
        {
            Traffic.Refuse();
        }
        else if (!_deaf.ContainsKey(frame.From))
        {
            envelope = new Envelope(frame.From, frame.To, message);
        }

        return true;
    }

    private void Introduce(SecureConnection connection, NodeId client, int count)
    {
        if (count > MaxClientsPerConnection) throw new FrameException($"it speaks for more than {MaxClientsPerConnection} clients");
        _loop!.Call(() => _clients[client] = connection);
    }

    private void Forget(SecureConnection connection, HashSet<NodeId> clients)
    {
        _unflushed.Remove(connection);
        foreach (var client in clients)
            if (_clients.TryGetValue(client, out var current) && current == connection)
                _clients.Remove(client);
    }

    private async ValueTask AnswerAsync(SecureConnection connection, ControlMessage order)
    {
        if (Operators is not { } operators) throw new FrameException("nobody takes orders here");
        var answer = await operators(order).ConfigureAwait(false);
        connection.Outbox.TryAdd(default, default, ControlMessage.Encode(answer));
        connection.Flush();
    }
}
