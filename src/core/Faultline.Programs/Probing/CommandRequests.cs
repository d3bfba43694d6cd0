using Faultline.Programs.Machines;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;

namespace Faultline.Programs.Probing;

/// <summary>Compares the requests of one run of a test command with those of its runs in the baseline.</summary>
internal sealed class CommandRequests
{
    private const int MaxRequests = 20_000;

    private readonly List<RemoteCall> _requests = [];
    private readonly List<TimeSpan> _times = [];
    private readonly Dictionary<(NodeId Server, string Name), List<ResponseKind>> _usual = [];

    /// <summary>The requests that have not succeeded even once in some run of the baseline.</summary>
    private readonly HashSet<(NodeId Server, string Name)> _mayFail = [];

    public CommandRequests(NodeId client, Machine machine) => machine.Conversations.Requested += call =>
    {
        if (call.Caller != client || call.Callee == client || _requests.Count == MaxRequests) return;
        _requests.Add(call);
        _times.Add(machine.World.Now);
    };

    /// <summary>Gets the calls of the present run.</summary>
    public IEnumerable<MadeCall> Calls =>
        from request in _requests.Zip(_times)
        let call = request.First
        where call.Encryption != Encryption.Carrier
        select MadeCall.Of(call, new(call.Caller, call.Callee, call.Name), request.Second);

    /// <summary>Gets whether TLS hides some of them.</summary>
    public bool HasHiddenCalls => _requests.Exists(static call => call.Encryption == Encryption.Hidden);

    /// <summary>Gets whether it has sent requests, and each got a status that it also gets without faults.</summary>
    public bool HadUsualStatuses => _requests.Exists(static call => call.Http is not null)
        && _requests.TrueForAll(HasUsualStatus);

    /// <inheritdoc cref="ProbeFailure.HasBrokenPage"/>
    public bool HasBrokenPage => Responses.Any(responses =>
        responses.Key.Name.StartsWith("GET ", StringComparison.Ordinal)
        && _usual.GetValueOrDefault(responses.Key)?.TrueForAll(static kind => kind.IsSuccess) == true
        && !_mayFail.Contains(responses.Key) && responses.All(static kind => kind is { Status: >= 500 }));

    private IEnumerable<IGrouping<(NodeId Server, string Name), ResponseKind?>> Responses => _requests
        .Where(static call => call.Http is not null)
        .GroupBy(static call => (call.Callee, call.Name), static call => ResponseKind.Of(call.Http!.Response, true));

    /// <summary>The command starts.</summary>
    public void Clear()
    {
        _requests.Clear();
        _times.Clear();
    }

    /// <summary>The command has passed without faults.</summary>
    public void Learn()
    {
        foreach (var responses in Responses)
        {
            var known = _usual.GetValueOrDefault(responses.Key) ?? [];
            _usual[responses.Key] = [.. known.Union(responses.OfType<ResponseKind>())];
            if (!responses.Any(static response => response is { IsSuccess: true })) _mayFail.Add(responses.Key);
        }

        Clear();
    }

    /// <summary>Describes a request that succeeds without faults, and never did in this run; null for none.</summary>
    public string? FindFailure()
    {
        foreach (var responses in Responses.Where(responses => !_mayFail.Contains(responses.Key)))
        {
            if (!_usual.TryGetValue(responses.Key, out var usual)) continue;
            var successes = usual.FindAll(static kind => kind.IsSuccess);
            if (responses.OfType<ResponseKind>().Any(kind => kind.IsThrottled || kind.IsAmong(successes))) continue;
            var last = responses.Last();
            return $"gets {last?.Describe(successes[0]) ?? "no response"} for `{responses.Key.Name}`, "
                + $"instead of {successes[0].Describe(last)}";
        }

        return null;
    }

    private bool HasUsualStatus(RemoteCall call) => call.Http is null
        ? call.Encryption == Encryption.Carrier
            || call.Protocol is not (ProtocolNames.Http2 or ProtocolNames.Tls or ProtocolNames.Unknown)
        : _usual.GetValueOrDefault((call.Callee, call.Name))?.Exists(kind => kind.Status == call.Status) == true;
}
