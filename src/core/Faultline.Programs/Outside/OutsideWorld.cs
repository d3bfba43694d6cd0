using System.Text.RegularExpressions;
using Faultline.Programs.Http;
using Faultline.Programs.Machines;
using Faultline.Programs.Protocols;

namespace Faultline.Programs.Outside;

/// <summary>What a run has asked of the world outside its project. No fault makes a stub forget it.</summary>
internal sealed partial class OutsideWorld
{
    private const int MaxNames = 100, MaxGaps = 10;

    private readonly Dictionary<(NodeId Stub, string Key), (StubRequest Request, HttpResponse Response)> _keys = [];
    private readonly List<(NodeId, string)> _unknownNames = [];
    private readonly List<string> _gaps = [];

    /// <summary>Gets all that the stubs have received so far, in that order.</summary>
    public List<StubRequest> Requests { get; } = [];

    public IEnumerable<StubRequest> Mails => Requests.Where(static request => request.Method == StubRequest.Mail);

    /// <summary>Gets or sets what takes a connection of a host to the socket of the container engine.</summary>
    public Action<ProgramHost, IOwnSocket> ServeEngine { get; set; } = static (_, socket) => socket.Close();

    public OutsideUse Use => new([.. _unknownNames], [.. _gaps]);

    /// <summary>A host has looked up a name in vain.</summary>
    public void AddUnknownName(NodeId asker, string name)
    {
        var entry = (asker, name.ToLowerInvariant());
        if (_unknownNames.Count < MaxNames && PublicName.IsMatch(entry.Item2) && !_unknownNames.Contains(entry))
            _unknownNames.Add(entry);
    }

    /// <summary>Notes a request that an imitation could not serve.</summary>
    public void AddGap(string words)
    {
        if (_gaps.Count < MaxGaps && !_gaps.Contains(words)) _gaps.Add(words);
    }

    /// <summary>Records a request to a stub, and gets its response.</summary>
    public HttpResponse Respond(NodeId node, Stub stub, HttpMessage message)
    {
        var host = message["Host"]?.Split(':')[0] ?? stub.Host;
        var request = new StubRequest(node, host, message.Method, message.Target, message.Body);
        var key = message.Method is "GET" or "HEAD" ? "" : message["Idempotency-Key"] ?? "";
        var isRepeat = _keys.TryGetValue((node, key), out var first);
        var response = isRepeat ? Replay(first.Response, first.Request == request) : Route(stub, message);
        if (key is not "") _keys.TryAdd((node, key), (request, response));
        Requests.Add(request with { Status = response.Status, IsRepeat = isRepeat });
        return response;
    }

    private static HttpResponse Replay(HttpResponse first, bool isSameRequest) => isSameRequest
        ? first.WithDefault("Idempotent-Replayed", "true")
        : HttpResponse.Json(422, """{"error":{"message":"another request has used this Idempotency-Key"}}""");

    private HttpResponse Route(Stub stub, HttpMessage request)
    {
        if (stub.Routes.FirstOrDefault(route => route.Matches(request)) is { } found)
            return found.ResponseTo(Requests.Count + 1);
        var name = Names.OfHttp(request.Method, request.Target);
        AddGap($"the stub {stub.Host} sent 404 for `{name}`: add that to its `responses`");
        return HttpResponse.Json(404, """{"error":{"message":"the stub has no response for this request"}}""");
    }

    [GeneratedRegex(@"\A([a-z0-9][a-z0-9-]{0,62}\.){1,9}(?!(local|localhost|localdomain|arpa)\z)[a-z][a-z0-9-]+\z")]
    private static partial Regex PublicName { get; }
}

/// <summary>What a run has missed outside its project.</summary>
/// <param name="UnknownNames">The domain names that did not resolve, each with the host that asked.</param>
/// <param name="Gaps">A phrase for each kind of request that a stub or the container engine could not serve.</param>
internal sealed record OutsideUse(IReadOnlyList<(NodeId Asker, string Name)> UnknownNames, IReadOnlyList<string> Gaps)
{
    public static OutsideUse None { get; } = new([], []);
}
