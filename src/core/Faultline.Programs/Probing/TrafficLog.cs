using Faultline.Programs.Machines;
using Faultline.Programs.Protocols;
using Faultline.Programs.Supervision;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Probing;

/// <summary>Records when each call between hosts has succeeded, and when each host has last used another.</summary>
internal sealed class TrafficLog
{
    /// <summary>Names that still have an id in them must not use up the memory.</summary>
    private const int MaxCalls = 2_000;

    private readonly Machine _machine;
    private readonly Supervisor[] _nodes;
    private readonly OrderedDictionary<(NodeId Caller, NodeId Callee, string Name), List<TimeSpan>> _successes = [];
    private readonly OrderedDictionary<(NodeId Caller, NodeId Callee), TimeSpan> _lastUses = [];
    private readonly Dictionary<NodeId, CallCounts> _counts = [];
    private readonly HashSet<(NodeId Server, int Port)> _usedPorts = [];

    /// <summary>On these links only a good status shows a use. A connection or a 4xx reaches no useful code.</summary>
    private readonly HashSet<(NodeId Caller, NodeId Callee)> _httpLinks = [];

    /// <summary>The bytes that each end of a connection had received when the faults ended.</summary>
    private readonly Dictionary<(ulong Connection, bool IsCaller), long> _received = [];

    public TrafficLog(Supervisor[] nodes)
    {
        _nodes = nodes;
        _machine = nodes[0].Host.Machine;
        _machine.Conversations.Requested += OnRequested;
        _machine.Conversations.Responded += OnCompleted;
        foreach (var node in nodes)
        {
            node.Host.Stack.Accepted = (caller, port) => OnAccepted(caller, node.Id, port);
            node.Host.Stack.DatagramArrived = sender => OnBytes(sender, node.Id);
        }
    }

    /// <summary>Gets or sets whether it keeps the times of calls. Those of the first start never recur.</summary>
    public bool KeepsCalls { get; set; }

    public IEnumerable<CallHistory> Calls => _successes
        .Select(static call => new CallHistory(call.Key.Caller, call.Key.Callee, call.Key.Name, [.. call.Value]));

    public IEnumerable<LinkUse> Uses =>
        _lastUses.Select(static link => new LinkUse(link.Key.Caller, link.Key.Callee, link.Value));

    /// <summary>Gets who has ever talked to whom, of the nodes that still run.</summary>
    public IEnumerable<ServiceLink> Links => _nodes.Where(ProcessWatch.Runs)
        .SelectMany(static node => node.Host.Stack.Callers.Select(
            caller => new ServiceLink(caller.Key, node.Id, caller.Value)))
        .Where(link => !link.Caller.IsClient && ProcessWatch.Runs(_nodes[link.Caller.Number - 1]))
        .OrderBy(static link => link.Caller.Number);

    private TimeSpan Now => _machine.World.Now;

    private IEnumerable<(NodeId Host, IConnectionEnd End)> OpenEnds => _nodes
        .SelectMany(static node => node.Host.Stack.Ends, static (node, end) => (node.Id, End: end))
        .Where(static open => open.End.State == TcpState.Established && open.End.Peer != open.Id);

    /// <summary>Gets whether another host has connected to a port.</summary>
    public bool IsUsed(NodeId server, int port) => _usedPorts.Contains((server, port));

    public CallCounts CountsOf(NodeId caller) => _counts.GetValueOrDefault(caller);

    public void OnFaultsEnded()
    {
        foreach (var (_, end) in OpenEnds) _received[(end.Id, end.IsCaller)] = end.Received;
    }

    /// <summary>Counts streams, such as subscriptions and replication. They carry data, but have no calls.</summary>
    public void OnWatchEnded()
    {
        foreach (var (host, end) in OpenEnds)
        {
            if (end.Received <= _received.GetValueOrDefault((end.Id, end.IsCaller))) continue;
            if (end.IsCaller) OnBytes(host, end.Peer);
            else OnBytes(end.Peer, host);
        }
    }

    private static bool HasName(RemoteCall call) => call.Protocol is not (ProtocolNames.Tls or ProtocolNames.Unknown);

    private void OnAccepted(NodeId caller, NodeId server, int port)
    {
        _usedPorts.Add((server, port));
        _counts[caller] = CountsOf(caller) with { Connections = CountsOf(caller).Connections + 1 };
        OnBytes(caller, server);
    }

    private void OnBytes(NodeId caller, NodeId callee)
    {
        if (!_httpLinks.Contains((caller, callee))) _lastUses[(caller, callee)] = Now;
    }

    private void OnRequested(RemoteCall call)
    {
        var caller = call.Caller;
        if (caller == call.Callee) return;
        if (call.Http is not null && _httpLinks.Add((caller, call.Callee))) _lastUses.Remove((caller, call.Callee));
        if (HasName(call)) _counts[caller] = CountsOf(caller) with { Calls = CountsOf(caller).Calls + 1 };
        if (!call.ExpectsResponse) OnCompleted(call);
    }

    private void OnCompleted(RemoteCall call)
    {
        var caller = call.Caller;
        if (caller == call.Callee || call.Status >= 500) return;
        if (HasName(call)) _counts[caller] = CountsOf(caller) with { Successes = CountsOf(caller).Successes + 1 };
        if (call.Status is null or < 400) _lastUses[(caller, call.Callee)] = Now;
        if (KeepsCalls && !call.IsSetup && !caller.IsClient && !call.Callee.IsClient) Record(call);
    }

    private void Record(RemoteCall call)
    {
        var key = (call.Caller, call.Callee, HasName(call) ? call.Name : CallHistory.Unnamed);
        if (!_successes.TryGetValue(key, out var times))
        {
            if (_successes.Count >= MaxCalls) return;
            _successes[key] = times = [];
        }

        if (times.Count == 0 || Now - times[^1] >= Probe.Tick) times.Add(Now);
    }
}

/// <summary>The times at which a call got a response that was no server error, at most one a second.</summary>
/// <remarks>Calls that only prepare or keep a connection have none: a pool need not replace an idle one.</remarks>
internal sealed record CallHistory(NodeId Caller, NodeId Callee, string Name, IReadOnlyList<TimeSpan> Times)
{
    /// <summary>The name of all calls in TLS or in an unknown protocol.</summary>
    public const string Unnamed = "exchange";
}

/// <summary>The last time at which a host has used another one with success.</summary>
internal sealed record LinkUse(NodeId Caller, NodeId Callee, TimeSpan Last);

/// <summary>How many of a host's connections were accepted, and how many of its named calls have succeeded.</summary>
internal readonly record struct CallCounts(long Connections, long Calls, long Successes);
