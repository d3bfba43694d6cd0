using Faultline.Programs.Http;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Probing;

/// <summary>Looks for better URLs at a port than <c>http://localhost/</c>: with TLS, or with other names.</summary>
/// <param name="root">The probe of the port.</param>
/// <param name="sites">The host names and paths to try.</param>
internal sealed class SiteFinder(HttpProbe root, IEnumerable<(string Host, string Path)> sites)
{
    /// <summary>A proxy needs some polls to learn its routes.</summary>
    private const int PollsForRoutes = 5;

    private const int PollsForHandshake = 3, PollsForResponse = 10, MaxRetries = 5;

    private readonly Queue<(string Host, string Path)> _sites = new(sites);
    private HttpConnection? _request;
    private bool _hasAskedForTls, _usesTls;
    private int _polls, _sentAt, _retries;

    /// <summary>Gets or sets the probe of <c>localhost</c>, with which other URLs are compared.</summary>
    public HttpProbe Root { get; set; } = root;

    public bool IsRootRefused => Root.Last is null ? _usesTls : Root.Last.Status is 400 or 403 or 404 or 421;

    /// <summary>Takes the next step.</summary>
    /// <returns>A URL that is worth a probe; null if this step has found none.</returns>
    public Uri? Poll()
    {
        _polls++;
        if (_request is not { } request)
        {
            if (Root.Attempts > 0 && NextUrl() is { } url) Send(url);
            return null;
        }

        var patience = request.WasSent ? PollsForResponse : PollsForHandshake;
        if (request is { Error: null, Response.IsComplete: false } && _polls - _sentAt < patience) return null;
        request.Close();
        _request = null;
        _usesTls |= request.HasMetTls;
        if (request.Response.Status is not { } status) return null;

        // A server that warms up fails at first.
        if (status >= 500 && _retries++ < MaxRetries) _sites.Enqueue((request.Url.Host, request.Url.PathAndQuery));
        var isBetter = status < 400 || (IsRootRefused && status < 500 && status != Root.Last?.Status);
        return isBetter || request.Url.Scheme != Root.Url.Scheme ? request.Url : null;
    }

    private Uri? NextUrl()
    {
        if (!_hasAskedForTls)
        {
            _hasAskedForTls = true;
            _usesTls = Root.Url.Scheme == Uri.UriSchemeHttps;

            // Some proxies serve both protocols at each port, and respond with 404 to the one without routes.
            var mayHaveTlsRoutes = IsRootRefused && Root.Port % 1000 == 443;
            if (!_usesTls && (Root.MayNeedTls || mayHaveTlsRoutes)) return UrlOf(usesTls: true, Root.Url.Host, "/");
        }

        while (_polls >= PollsForRoutes && _sites.TryDequeue(out var site))
        {
            var isRoot = site == (Root.Url.Host, "/");
            var isWanted = IsRootRefused || (Root.Last is not null && site.Path != "/");
            if (isWanted && !isRoot) return UrlOf(_usesTls, site.Host, site.Path);
        }

        return null;
    }

    private Uri? UrlOf(bool usesTls, string host, string path) =>
        HttpRequest.UrlOf($"{(usesTls ? "https" : "http")}://{host}:{Root.Url.Port}{path}");

    private void Send(Uri url)
    {
        var host = Root.Host.Host;
        _sentAt = _polls;
        _request = new HttpConnection(host, new HttpRequest("GET", url), maxBody: 0);
        _request.Open(Endpoint.OfV4(host.Address, Root.Port), _request.Proceed);
    }
}
