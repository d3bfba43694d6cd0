using Faultline.Programs.Machines;
using Faultline.Programs.Protocols;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Exchanges;

/// <summary>Relates the calls between hosts to the HTTP requests that their callers are serving.</summary>
/// <remarks>The cause of a call is the latest open request. That is exact while requests come one at a time.</remarks>
internal sealed class CallTracker
{
    private readonly Machine _machine;
    private readonly List<ServedRequest> _open = [];

    public CallTracker(Machine machine)
    {
        _machine = machine;
        machine.Conversations.Requested += OnRequested;
        machine.Conversations.Responded += call => _open.RemoveAll(request => request.Call == call);
    }

    /// <summary>Gets or sets what is told of each call from one host to another.</summary>
    public Action<TrackedCall>? Called { get; set; }

    /// <summary>Gets the requests whose servers have neither responded nor seen their connections end.</summary>
    public IReadOnlyList<ServedRequest> Open
    {
        get
        {
            _open.RemoveAll(request => EndOf(request.Call.Callee, request.Call)?.State
                is not (TcpState.SynRecv or TcpState.Established or TcpState.CloseWait));
            return _open;
        }
    }

    /// <summary>Gets the end that a host has of the connection of a call; null if it has none.</summary>
    public IConnectionEnd? EndOf(NodeId host, RemoteCall call) => NetworkStack.Of(_machine.World, host).Ends
        .FirstOrDefault(end => end.Id == call.Connection && (end.Key.Local.Port == call.Port) == (host == call.Callee));

    private void OnRequested(RemoteCall call)
    {
        if (call.Caller != call.Callee)
        {
            var cause = _open.Exists(request => request.Call.Callee == call.Caller)
                ? Open.LastOrDefault(request => request.Call.Callee == call.Caller)
                : null;
            var site = new CallSite(call.Caller, call.Callee, NameOf(call, cause), cause?.Call.Name);
            Called?.Invoke(new TrackedCall(call, site, cause));
        }

        if (call.Protocol is ProtocolNames.Http or ProtocolNames.Http2 && !call.IsSetup)
            _open.Add(new ServedRequest(call, TimeSpan.FromTicks(_machine.Now / Machine.Tick)));
    }

    /// <summary>
    /// On a connection that lasts, the number of an exchange never returns. So it counts within its cause.
    /// </summary>
    private static string NameOf(RemoteCall call, ServedRequest? cause) =>
        call.IsSetup || call.Protocol is not (ProtocolNames.Tls or ProtocolNames.Unknown) ? call.Name
        : cause is null ? "exchange"
        : FormattableString.Invariant($"exchange {cause.CountExchange(call.Callee)}");
}

/// <summary>What all occurrences of a call have in common.</summary>
/// <param name="Caller">The host that makes it.</param>
/// <param name="Callee">The host that it calls.</param>
/// <param name="Name">Its name.</param>
/// <param name="During">The name of the request that has caused it; null for a call in the background.</param>
internal sealed record CallSite(NodeId Caller, NodeId Callee, string Name, string? During);

/// <summary>One occurrence of a call, with the request that has caused it.</summary>
internal sealed record TrackedCall(RemoteCall Call, CallSite Site, ServedRequest? Cause);

/// <summary>An HTTP request that has begun.</summary>
internal sealed class ServedRequest(RemoteCall call, TimeSpan time)
{
    private readonly Dictionary<NodeId, int> _exchanges = [];

    public RemoteCall Call => call;

    public TimeSpan Time => time;

    /// <summary>Counts an exchange with a peer that it has caused, and gets its number.</summary>
    public int CountExchange(NodeId peer) => _exchanges[peer] = _exchanges.GetValueOrDefault(peer) + 1;
}
