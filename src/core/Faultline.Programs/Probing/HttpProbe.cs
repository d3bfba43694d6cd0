using Faultline.Programs.Http;
using Faultline.Programs.Supervision;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Probing;

/// <summary>Requests a URL, follows redirects within its server, and records the kinds of the responses.</summary>
/// <remarks>
/// An attempt fails at an error that the baseline did not have. The request comes from the node's own kernel, as
/// through a published port: no fault of the network is in its way.
/// </remarks>
/// <param name="node">The node.</param>
/// <param name="port">Its port.</param>
/// <param name="url">The URL.</param>
/// <param name="isNamed">Whether the user has named it, so that it must not end in an error of the client.</param>
internal sealed class HttpProbe(Supervisor node, int port, Uri url, bool isNamed) : Probe(
    node, ProbeKind.Http, isNamed ? $"GET {url.Scheme}://{url.Authority}{url.PathAndQuery}" : $"GET / on port {port}")
{
    private const int MaxRedirects = 5, MaxLeftOpen = 2, NotImplemented = 501;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <summary>The request of the present attempt, and one more for each redirect.</summary>
    private readonly List<HttpConnection> _requests = [];

    private readonly List<ResponseChange> _changes = [];

    /// <summary>The last response of the baseline; null during the baseline.</summary>
    private ResponseKind? _usual;

    private TimeSpan _begun;
    private int _leftOpen;

    public int Port => port;

    public bool IsNamed => isNamed;

    /// <summary>Gets the last response; null if the server has never sent one.</summary>
    public ResponseKind? Last => _changes.LastOrDefault()?.Kind;

    /// <summary>Gets whether the server has sent something else than HTTP instead.</summary>
    public bool IsForeign => _requests is [.., { Response.IsForeign: true }] && Last is null;

    /// <summary>Gets or sets the probes of the same port on the replicas of its node.</summary>
    public IReadOnlyList<HttpProbe> Replicas { get; set; } = [];

    /// <summary>Gets or sets the error with which its node says that a replica serves; null for none.</summary>
    public int? StandbyStatus { get; set; }

    public override bool IsWaiting => _requests is [.., { Error: null, Response.IsComplete: false } last]
        && !(last.Response.HasHead && (_usual ?? Last)?.Body == BodyEnd.Open);

    public override void OnBaselinePassed() => _usual = Last;

    public override void Restart(TimeSpan now)
    {
        base.Restart(now);
        Abandon();
    }

    public override ProbeState StateOf(Standing standing) =>
        base.StateOf(standing) with { Port = port, Responses = [.. _changes] };

    protected override void Begin(TimeSpan now)
    {
        // A few requests without a response stay open, to show whether one ever comes.
        foreach (var request in _requests)
        {
            var isUnanswered = _usual is not null && request is { Response.HasHead: false, Error: null };
            if (!isUnanswered || _leftOpen++ >= MaxLeftOpen) request.Close();
        }

        _requests.Clear();
        _begun = now;
        Request(url);
    }

    protected override bool HasEnded(TimeSpan waited, out ProbeFailure? failure)
    {
        failure = null;
        if (IsWaiting && waited < Timeout) return false;
        if (ReadResponse() is not { } response)
        {
            var error = _requests is [.., var last] ? last.Error : "has no power";
            error ??= $"sends no response within {Duration.Format(Timeout)}";
            failure = new(Symptom.NoResponse, $"{error} at {Name}");
            return true;
        }

        if (response != Last) _changes.Add(new(_begun, response));
        if (!IsGood(response)) failure = new(Symptom.BadResponse, $"responds to {Name} with {response.Describe()}");
        return true;
    }

    private ResponseKind? ReadResponse() => _requests is [.., var last]
        ? ResponseKind.Of(last.Response, last.Error is not null, _requests.Count > 1 ? last.Url.AbsolutePath : null)
        : null;

    private bool IsGood(ResponseKind response)
    {
        if (response.IsThrottled || response.Status == StandbyStatus || HasSwappedRoles(response)) return true;
        if (response.IsSuccess) return response.Body == BodyEnd.Complete || response.Body == (_usual ?? response).Body;

        // Many servers have nothing at their root.
        var isClientError = response.Status is < 500 or NotImplemented;
        return isClientError && (_usual is null ? !isNamed : !_usual.IsSuccess);
    }

    /// <summary>Gets whether a replica that used to refuse requests in this way now serves them.</summary>
    private bool HasSwappedRoles(ResponseKind response) => !response.IsSuccess
        && Replicas.Any(replica => replica._usual?.Status == response.Status && replica.Last is { IsSuccess: true });

    private void Request(Uri target)
    {
        var host = Host.Host;
        if (host.Host.BlackOuts > 0) return;
        var request = new HttpConnection(host, new HttpRequest("GET", target), HttpExchange.UsualBody);
        _requests.Add(request);
        request.Open(Endpoint.OfV4(host.Address, port), () =>
        {
            var hadHead = request.Response.HasHead;
            request.Proceed();
            if (!hadHead && _requests.Contains(request)) Follow(request);
        });
    }

    private void Follow(HttpConnection request)
    {
        if (request.Response is not { HasHead: true, Status: >= 300 and < 400 } || _requests.Count > MaxRedirects)
            return;
        if (request.Response["Location"] is { } location && Uri.TryCreate(request.Url, location, out var next)
            && (next.Scheme, next.Authority) == (url.Scheme, url.Authority))
            Request(next);
    }
}
