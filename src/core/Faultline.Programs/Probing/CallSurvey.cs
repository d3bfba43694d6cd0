using Faultline.Programs.Exchanges;
using Faultline.Programs.Machines;
using Faultline.Programs.Protocols;

namespace Faultline.Programs.Probing;

/// <summary>Lists the distinct calls between nodes, each with the request that causes it.</summary>
internal sealed class CallSurvey
{
    /// <summary>Names that still have an id in them must not use up the memory.</summary>
    private const int MaxSites = 2_000;

    /// <summary>A call in the background that comes only once, and so early, belongs to the start.</summary>
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(10);

    /// <summary>A call that has not come for so long, nor in a command's last pass, belongs to the start too.</summary>
    private static readonly TimeSpan Recent = TimeSpan.FromSeconds(30);

    private readonly Machine _machine;
    private readonly TimeSpan _begun;
    private readonly OrderedDictionary<CallSite, (SeenCall Call, bool Returns, TimeSpan Last)> _usual = [];
    private readonly OrderedDictionary<CallSite, SeenCall> _new = [];

    /// <summary>When the last pass without faults began, for each command.</summary>
    private readonly Dictionary<NodeId, TimeSpan> _started = [];

    public CallSurvey(Machine machine)
    {
        (_machine, _begun) = (machine, machine.World.Now);
        machine.Calls.Called += OnCalled;
    }

    /// <summary>
    /// Gets the calls that return without faults, those of clients too, in the order of their first time.
    /// </summary>
    /// <remarks>One that also comes in the background may only have coincided with a request.</remarks>
    public IEnumerable<SeenCall> Usual
    {
        get
        {
            var since = _started.Values.Append(_machine.World.Now - Recent).Min();
            bool Returns(CallSite site) => _usual.GetValueOrDefault(site) is { Returns: true } one
                && (one.Last >= since || site.Caller.IsClient);
            return _usual.Values.Select(static one => one.Call).Where(call =>
                Returns(call.Site) && (call.Site.During is null || !Returns(call.Site with { During = null })));
        }
    }

    /// <summary>Gets the calls that no request has caused, before any fault.</summary>
    public IEnumerable<SeenCall> InBackground =>
        _usual.Values.Select(static seen => seen.Call).Where(static call => call.Site.During is null);

    /// <summary>Gets the calls between nodes that have come only after a fault had begun.</summary>
    public IEnumerable<SeenCall> New => _new.Values;

    /// <summary>The program of a client, which started at a time, has passed without faults.</summary>
    public void OnPassed(NodeId client, TimeSpan started) => _started[client] = started;

    private void OnCalled(TrackedCall tracked)
    {
        var (call, site, _) = tracked;
        if (site.Callee.IsClient || _usual.Count + _new.Count >= MaxSites) return;
        var seen = new SeenCall(site, call.Protocol == ProtocolNames.Http, call.ExpectsResponse, call.IsSetup)
        {
            Port = call.Port,
        };
        var isLate = site.During is null && _machine.World.Now - _begun > WarmUp;
        if (!_machine.World.HaveFaultsBegun)
            _usual[site] = (seen, _usual.ContainsKey(site) || isLate, _machine.World.Now);
        else if (!site.Caller.IsClient && _usual.GetValueOrDefault(site) is not { Returns: true, Call.IsSetup: false })
            _new.TryAdd(site, seen);
    }
}

/// <summary>A distinct call.</summary>
/// <param name="Site">Its hosts, its name and its cause.</param>
/// <param name="IsHttp">Whether it is one of HTTP/1.</param>
/// <param name="ExpectsResponse">Whether it has a response.</param>
/// <param name="IsSetup">Whether it only prepares or keeps its connection.</param>
internal sealed record SeenCall(CallSite Site, bool IsHttp, bool ExpectsResponse, bool IsSetup)
{
    public int Port { get; init; }
}
