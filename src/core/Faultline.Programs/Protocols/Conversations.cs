using Faultline.Programs.Tls;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Protocols;

/// <summary>Follows all TCP connections of programs, and reports the calls in them. It changes nothing.</summary>
internal sealed class Conversations
{
    /// <summary>Lets the callee's end find the conversation. Apart from this, only the two ends hold it.</summary>
    private readonly Dictionary<ulong, Conversation> _opened = [];

    private readonly Dictionary<(NodeId Server, int Port), string> _protocols = [];
    private readonly HashSet<NodeId> _sqlServers = [];

    /// <summary>Gets or sets what is called in the write that completes the name and text of a request.</summary>
    public Action<RemoteCall>? Requested { get; set; }

    /// <summary>Gets or sets what is called in the write that shows the beginning of a call's final response.</summary>
    public Action<RemoteCall>? Responded { get; set; }

    /// <summary>Gets the witnesses of TLS connections whose handshakes have just begun, by their keys.</summary>
    public Dictionary<string, TlsWitness> Witnesses { get; } = [];

    public KeyLog KeyLog { get; } = new();

    /// <summary>Gets the stubs whose connections are read as SMTP.</summary>
    public HashSet<NodeId> MailSinks { get; } = [];

    /// <summary>Gets the links on which TLS hides the calls of nodes, each with the protocol before TLS.</summary>
    public SortedDictionary<(NodeId Caller, NodeId Callee), string> Encrypted { get; } = [];

    /// <summary>Gets or sets whether calls keep their whole SQL, which takes much memory in a long run.</summary>
    public bool KeepsStatements { get; set; }

    /// <summary>Gets the number of connections that their callers still have.</summary>
    public int Count => _opened.Count;

    /// <summary>Gets which of the <see cref="ProtocolNames"/> is spoken at a port; null if none was seen.</summary>
    /// <remarks>A request from the server's own host may be a probe, so it counts only if it is understood.</remarks>
    public string? ProtocolAt(NodeId server, int port) => _protocols.GetValueOrDefault((server, port));

    /// <summary>Gets whether any client has sent a host SQL. Another, such as its health check, may use TLS.</summary>
    public bool ServesSql(NodeId server) => _sqlServers.Contains(server);

    /// <inheritdoc cref="NetworkStack.Tap"/>
    public IStreamTap? Tap(NodeId host, IConnectionEnd end) => end.State == TcpState.SynSent
        ? Open(host, end.Peer, end.Key.Remote.Port, end.Id).Requests
        : _opened.GetValueOrDefault(end.Id)?.Responses;

    public Conversation Open(NodeId caller, NodeId callee, int port, ulong connection) =>
        _opened[connection] = new Conversation(this, caller, callee, port, connection);

    public void Forget(ulong connection) => _opened.Remove(connection);

    /// <summary>Remembers the first known protocol at a port.</summary>
    public void Learn(NodeId server, int port, string protocol)
    {
        if (ProtocolAt(server, port) is null or ProtocolNames.Unknown) _protocols[(server, port)] = protocol;
        if (protocol is ProtocolNames.Postgres or ProtocolNames.MySql) _sqlServers.Add(server);
    }
}
