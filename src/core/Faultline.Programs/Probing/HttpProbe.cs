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
internal sealed class HttpProbe(Supervisor node, int port, Uri url, bool isNamed)
    : Probe(node, ProbeKind.Http, NameOf(port, url, isNamed))
{
    private const int MaxRedirects = 5, MaxLeftOpen = 2, NotImplemented = 501;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <summary>The request of the present attempt, and one more for each redirect.</summary>
    private readonly List<HttpConnection> _requests = [];

    private readonly List<ResponseChange> _changes = [];

    /// <summary>The cookies of the present attempt. Each attempt is a new visitor.</summary>
    private CookieJar _cookies = new();

    /// <summary>The last response of the baseline; null during the baseline.</summary>
    private ResponseKind? _usual;

    private TimeSpan _begun;
    private int _leftOpen;

    public int Port => port;

    public Uri Url => url;

    public bool IsNamed => isNamed;

    /// <summary>Gets the last response; null if the server has never sent one.</summary>
    public ResponseKind? Last => _changes.LastOrDefault()?.Kind;

    /// <summary>Gets whether the server has sent something else than HTTP instead.</summary>
    public bool IsForeign => _requests is [.., { Response.IsForeign: true }] && Last is null;

    /// <summary>Gets whether the server has reacted as one does that expects TLS.</summary>
    public bool MayNeedTls => _requests is [{ HasMetTls: true }] || (Last is null ? !IsForeign : Last.Status == 400);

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
        base.StateOf(
            standing) with
        { Port = port, Url = url.OriginalString, Responses = [.. _changes], IsForeign = IsForeign };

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
        _cookies = new CookieJar();
        Send(new HttpRequest("GET", url), port);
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

    private static string NameOf(int port, Uri url, bool isNamed)
    {
        var isPlainRoot = !isNamed && url is { Scheme: "http", Host: "localhost", PathAndQuery: "/" };
        return isPlainRoot ? $"GET / on port {port}" : $"GET {url.Scheme}://{url.Authority}{url.PathAndQuery}";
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

    private void Send(HttpRequest request, int target)
    {
        var host = Host.Host;
        if (host.Host.BlackOuts > 0) return;
        var withCookies = request.WithDefault("Cookie", _cookies.HeaderFor(request.Url));
        var connection = new HttpConnection(host, withCookies, HttpExchange.UsualBody);
        _requests.Add(connection);
        connection.Open(Endpoint.OfV4(host.Address, target), () =>
        {
            var hadHead = connection.Response.HasHead;
            connection.Proceed();
            if (!hadHead && _requests.LastOrDefault() == connection) Follow(request, connection.Response);
        });
    }

    private void Follow(HttpRequest request, HttpMessage response)
    {
        if (!response.HasHead || _requests.Count > MaxRedirects) return;
        _cookies.Take(request.Url, response);
        if (Redirects.Next(request, response) is { } next && PortOf(next.Url) is { } target) Send(next, target);
    }

    /// <summary>Gets the port of a URL that is on the same server, or on its port for HTTPS; else null.</summary>
    private int? PortOf(Uri next)
    {
        if (next.Host != url.Host) return null;
        if (next.Scheme == url.Scheme) return next.Port == url.Port ? port : null;
        var published = (Host.Policy.Network?.Ports ?? []).Where(mapping => mapping.Published == next.Port);
        var target = published.Select(static mapping => mapping.Target).FirstOrDefault(next.Port);
        return next.Scheme == Uri.UriSchemeHttps && target != port && Host.Ports.Open.Contains(target) ? target : null;
    }
}
