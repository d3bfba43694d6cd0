using System.Net;
using Faultline.Runtime.Transport;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Faultline.Serving.Arena;

/// <summary>Serves the files of the arena's pages, but only to requests for its own address.</summary>
public sealed class PageServer : IAsyncDisposable
{
    private static readonly TimeSpan Silence = TimeSpan.FromSeconds(5);

    private readonly WebApplication _app;

    private PageServer(WebApplication app) => _app = app;

    /// <summary>The address of the page.</summary>
    public Uri Address { get; private set; } = null!;

    /// <summary>The sites that may show the page in a frame, as in a content security policy.</summary>
    internal string Framers { get; set; } = "'none'";

    /// <summary>Starts the server.</summary>
    /// <param name="address">The address; with port 0 any free port.</param>
    /// <param name="page">The name of the page's HTML file.</param>
    /// <param name="answer">Handles requests that are not for files, and returns whether it has handled one.</param>
    /// <exception cref="Runtime.SetupException">The port is in use, or the address is not one of this machine.</exception>
    public static async Task<PageServer> StartAsync(IPEndPoint address, string page, Func<HttpContext, Task<bool>> answer)
    {
        var app = HttpHost.Create(address, static limits => limits.MaxConcurrentUpgradedConnections = Descriptors.ForPages);
        app.UseWebSockets(new WebSocketOptions { KeepAliveInterval = Silence, KeepAliveTimeout = Silence });
        var server = new PageServer(app);
        server.Address = await HttpHost.StartAsync(app, address, context => server.AnswerAsync(context, page, answer))
            .ConfigureAwait(false);
        return server;
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private async Task AnswerAsync(HttpContext context, string page, Func<HttpContext, Task<bool>> answer)
    {
        var (request, headers) = (context.Request, context.Response.Headers);

        // The request's own property decodes international names, and fails if they are invalid.
        var host = new HostString(request.Headers.Host.ToString());
        headers.CacheControl = "no-store";
        headers.ContentSecurityPolicy =
            $"default-src 'self'; img-src 'self' data:; connect-src 'self' ws://{host.Value}; frame-ancestors {Framers}";
        headers["Referrer-Policy"] = "no-referrer";
        headers.XContentTypeOptions = "nosniff";

        // A foreign web site could resolve its own host name to this address (DNS rebinding), or connect to the game from its own page.
        var isHere = host.Host == "localhost" || IPAddress.TryParse(host.Host.Trim('[', ']'), out _);
        if (!isHere || (request.Headers.Origin is [{ } origin] && origin != $"http://{host.Value}"))
        {
            context.Response.StatusCode = StatusCodes.Status403Forbidden;
            await context.Response.WriteAsync("Open this page at the address that `faultline arena` has printed.\n").ConfigureAwait(false);
        }
        else if (!await answer(context).ConfigureAwait(false))
        {
            await SendFileAsync(context, request.Path == "/" ? page : request.Path.Value![1..]).ConfigureAwait(false);
        }
    }

    private static async Task SendFileAsync(HttpContext context, string name)
    {
        using var file = typeof(PageServer).Assembly.GetManifestResourceStream($"arena/{name}");
        if (file is null)
        {
            context.Response.StatusCode = StatusCodes.Status404NotFound;
            return;
        }

        var type = Path.GetExtension(name) switch
        {
            ".html" => "html",
            ".css" => "css",
            _ => "javascript",
        };
        context.Response.ContentType = $"text/{type}; charset=utf-8";
        await file.CopyToAsync(context.Response.Body, context.RequestAborted).ConfigureAwait(false);
    }
}
