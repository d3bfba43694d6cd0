using System.Net;
using Faultline.Serving.Arena;
using Faultline.Web.Pages;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Faultline.Web.Hosting;

/// <summary>The page with the arena. The game starts when somebody first opens it.</summary>
internal sealed class ArenaEndpoint : IAsyncDisposable
{
    private const int Bots = 3;

    private readonly Lazy<Task<ArenaSite>> _site = new(static () => ArenaSite.StartAsync(
        new IPEndPoint(IPAddress.Loopback, 0), Bots, new LinkSettings(Latency: 150, Jitter: 10, Loss: 1, Duplication: 0)));

    public void Map(IEndpointRouteBuilder app) => app.Get("/arena", PageAsync);

    public async ValueTask DisposeAsync()
    {
        if (_site is { IsValueCreated: true, Value: { IsFaulted: false } site })
            await (await site.ConfigureAwait(false)).DisposeAsync().ConfigureAwait(false);
    }

    private async Task PageAsync(HttpContext context)
    {
        var site = await _site.Value.ConfigureAwait(false);
        site.AllowFramesOf(context.Connection.LocalPort);
        var headers = context.Response.Headers;
        headers.ContentSecurityPolicy = $"{headers.ContentSecurityPolicy}; frame-src {site.Address}";
        await context.PageAsync<ArenaPage>(new ArenaPage.Content(site.Address, context.Request.Query["lesson"]))
            .ConfigureAwait(false);
    }
}
