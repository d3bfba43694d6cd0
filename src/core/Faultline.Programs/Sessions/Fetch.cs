using Faultline.Programs.Http;
using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sessions;

/// <summary>A request for a node, with all its values filled in.</summary>
internal sealed record NodeRequest(NodeId Node, int Port, HttpRequest Http)
{
    public bool FollowsRedirects { get; init; } = true;

    /// <summary>Gets who sends it; empty for the first user. Each user has cookies of their own.</summary>
    public string User { get; init; } = "";

    /// <summary>Gets the service whose cookies it shares; null if its host is none of that service's names.</summary>
    public NodeId? Service { get; init; }

    /// <summary>Gets the time after which the client gives up.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>Gets whether <see cref="Fetch.Content"/> is wanted.</summary>
    public bool KeepsContent { get; init; }

    /// <summary>Gets who sees the reply, without an event; null for nobody. It must not change the run.</summary>
    public Action<Reply>? Watcher { get; init; }
}

/// <summary>Sends a request from its node's own kernel, as through a published port.</summary>
/// <remarks>It follows only redirects within that server, so no request can leave the run.</remarks>
internal sealed class Fetch
{
    public const int MaxBody = 16 << 20;

    private const int MaxRedirects = 8;

    /// <summary>A body that takes longer is a stream.</summary>
    private const long TimeForBody = 10 * Machine.Second;

    private readonly ProgramHost _host;
    private readonly NodeRequest _request;
    private readonly CookieJar _cookies;
    private readonly long _begun;
    private readonly Action<Reply>? _ended;
    private HttpConnection? _connection;
    private string _head = "";
    private int _redirects;

    /// <summary>Begins the request.</summary>
    /// <param name="machine">The simulation.</param>
    /// <param name="request">The request.</param>
    /// <param name="cookies">The cookies to send, and to update.</param>
    /// <param name="ended">Takes the reply, in an event of its own.</param>
    public Fetch(Machine machine, NodeRequest request, CookieJar cookies, Action<Reply>? ended = null)
    {
        _host = machine.Hosts.First(host => host.Host.Id == request.Node);
        _request = request;
        _cookies = cookies;
        _ended = ended;
        _begun = machine.Now;
        machine.After(request.Timeout.Ticks * Machine.Tick, End);
        Send(request.Http);
    }

    /// <summary>Gets the reply; null while it is awaited.</summary>
    public Reply? Reply { get; private set; }

    /// <summary>Gets the bytes of the reply's body, if the request keeps them.</summary>
    public byte[] Content { get; private set; } = [];

    private void Send(HttpRequest request)
    {
        _connection = null;
        if (_host.Host.BlackOuts > 0)
        {
            End();
            return;
        }

        var connection = _connection = new HttpConnection(_host, WithCookies(request), MaxBody);
        connection.Open(Endpoint.OfV4(_host.Address, _request.Port), () => Proceed(connection, request));
        if (connection.Error is not null && connection == _connection) End();
    }

    private HttpRequest WithCookies(HttpRequest request)
    {
        if (_cookies.HeaderFor(request.Url, _request.Service) is not { } stored) return request;
        var written = request.Headers
            .ToLookup(static header => header.Name.Equals("Cookie", StringComparison.OrdinalIgnoreCase));
        var cookies = written[true].SelectMany(static header => header.Value.Split("; ")).Concat(stored.Split("; "))
            .DistinctBy(static cookie => cookie.Split('=')[0]);
        return request with { Headers = [.. written[false], ("Cookie", string.Join("; ", cookies))] };
    }

    private void Proceed(HttpConnection connection, HttpRequest request)
    {
        var response = connection.Response;
        var hadHead = response.HasHead;
        connection.Proceed();
        if (connection != _connection) return;
        if (!response.IsComplete && !response.IsTooLong && connection.Error is null)
        {
            if (response.HasHead && !hadHead) _host.Machine.After(TimeForBody, () => EndStream(connection));
            return;
        }

        _cookies.Take(request.Url, response, _request.Service);
        var next = _request.FollowsRedirects && _redirects < MaxRedirects ? Redirects.Next(request, response) : null;
        if (next is null || (next.Url.Scheme, next.Url.Authority) != (request.Url.Scheme, request.Url.Authority))
        {
            End();
            return;
        }

        _head += Reply.HeadOf(response);
        _redirects++;
        Send(next);
        connection.Close();
    }

    private void EndStream(HttpConnection connection)
    {
        if (connection == _connection) End();
    }

    private void End()
    {
        if (Reply is not null) return;
        var connection = _connection;
        _connection = null;
        var reply = Reply = Read(connection) with
        {
            Url = (connection?.Url ?? _request.Http.Url).OriginalString,
            IsRedirected = _redirects > 0,
            Duration = TimeSpan.FromTicks((_host.Machine.Now - _begun) / Machine.Tick),
        };
        if (_request.KeepsContent && connection is not null) Content = connection.Response.Content.ToArray();
        connection?.Close();
        _request.Watcher?.Invoke(reply);
        if (_ended is { } ended) _host.Machine.After(0, () => ended(reply));
    }

    private Reply Read(HttpConnection? connection)
    {
        if (connection is null) return new(0, "the server has no power");
        if (connection.Response is not { HasHead: true, Status: { } status } response)
            return new(0, $"the server {connection.Error ?? "does not respond in time"}");
        if (response.OwesBytes && connection.Error is not null) return new(0, "the server cuts its response off");
        var isCut = !response.IsComplete || response.IsTooLong;
        return new(status, isCut ? "" : response.Body) { Head = _head + Reply.HeadOf(response), IsCut = isCut };
    }
}
