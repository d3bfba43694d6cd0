using Faultline.Programs.Http;
using Faultline.Programs.Supervision;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Probing;

/// <summary>Requests a URL, and follows redirects within its server. The status must be as good as at first.</summary>
/// <remarks>
/// The request comes from the node's own kernel, as through a published port: no fault of the network is in its way.
/// </remarks>
/// <param name="node">The node.</param>
/// <param name="port">Its port.</param>
/// <param name="url">The URL.</param>
/// <param name="isNamed">Whether the user has named it, so that it must not end in an error of the client.</param>
internal sealed class HttpProbe(Supervisor node, int port, Uri url, bool isNamed) : Probe(
    node, ProbeKind.Http, isNamed ? $"GET {url.Scheme}://{url.Authority}{url.PathAndQuery}" : $"GET / on port {port}")
{
    private const int MaxRedirects = 3, MaxLeftOpen = 2, TooManyRequests = 429, NotImplemented = 501;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    private readonly List<HttpConnection> _exchanges = [];
    private int? _usual, _status;
    private int _leftOpen;

    public int Port => port;

    public bool IsNamed => isNamed;

    /// <summary>Gets whether the server has ever sent a response.</summary>
    public bool SpeaksHttp { get; private set; }

    /// <summary>Gets whether it has sent something else instead.</summary>
    public bool IsForeign => _exchanges is [.., { Response.IsForeign: true }] && !SpeaksHttp;

    protected override string? Change => _status == _usual ? null : $"responds to {Name} with {_status}, not {_usual}";

    public override void Restart(TimeSpan now)
    {
        base.Restart(now);
        _usual ??= _status;
        Abandon();
    }

    protected override void Begin(TimeSpan now)
    {
        // A few requests without a response stay open, to show whether one ever comes.
        foreach (var exchange in _exchanges)
            if (_usual is null || exchange is not { Response.HasHead: false, Error: null } || _leftOpen++ >= MaxLeftOpen)
                exchange.Close();
        _exchanges.Clear();
        Request(url);
    }

    protected override bool HasEnded(TimeSpan waited, out ProbeFailure? failure)
    {
        var (status, error) =
            _exchanges is [.., var last] ? (last.Response.HasHead ? last.Response.Status : null, last.Error) : (null, "has no power");
        SpeaksHttp |= status is not null;
        if (status is { } code && IsGood(code)) _status = code;
        failure = status is { } bad ? IsGood(bad) ? null : new(Symptom.BadResponse, $"responds to {Name} with {bad}")
            : new(Symptom.NoResponse, $"{error ?? $"sends no response within {Duration.Format(Timeout)}"} at {Name}");
        return status is not null || error is not null || waited >= Timeout;
    }

    /// <summary>Many servers have nothing at their root. A limit on the rate is no outage.</summary>
    private bool IsGood(int status) => status is < 400 or TooManyRequests
        || (status is < 500 or NotImplemented && (_usual is null ? !isNamed : _usual >= 400));

    private void Request(Uri target)
    {
        if (Host.Host.Host.BlackOuts > 0) return;
        var exchange = new HttpConnection(Host.Host, new HttpRequest("GET", target), maxBody: 0);
        _exchanges.Add(exchange);
        exchange.Open(Endpoint.OfV4(Host.Host.Address, port), () =>
        {
            var hadHead = exchange.Response.HasHead;
            exchange.Proceed();
            if (!hadHead) Follow(exchange);
        });
    }

    private void Follow(HttpConnection exchange)
    {
        if (exchange.Response is { Status: >= 300 and < 400, HasHead: true } response
            && response["Location"] is { } location
            && _exchanges.Count <= MaxRedirects
            && Uri.TryCreate(exchange.Url, location, out var next)
            && (next.Scheme, next.Authority) == (url.Scheme, url.Authority))
            Request(next);
    }
}
