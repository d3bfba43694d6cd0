using Faultline.Jobs;
using Faultline.Web.Pages;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Faultline.Web.Hosting;

/// <summary>The state of a farm for its page.</summary>
/// <param name="Host">The coordinator; empty if the user has not named one.</param>
/// <param name="Status">Its state; null if there is none.</param>
/// <param name="Problem">The reason why it cannot be shown; null if there is none.</param>
public sealed record FarmView(string Host, FarmStatus? Status = null, string? Problem = null);

/// <summary>The campaigns of a coordinator.</summary>
internal sealed class CampaignEndpoints
{
    private readonly Lock _gate = new();
    private (string Host, FarmLink Link)? _open;

    public void Map(WebApplication app)
    {
        app.Get("/campaigns", PageAsync);
        app.Lifetime.ApplicationStopped.Register(Close);
    }

    private async Task PageAsync(HttpContext context)
    {
        var host = ((string?)context.Request.Query["on"] ?? Environment.GetEnvironmentVariable("FAULTLINE_ON") ?? "").Trim();
        var view = host.Length == 0 ? new FarmView(host) : await Task.Run(() => Look(host)).ConfigureAwait(false);
        await context.PageAsync<CampaignsPage>(view).ConfigureAwait(false);
    }

    private FarmView Look(string host)
    {
        lock (_gate)
        {
            try
            {
                // The link takes a second to start, and the page asks again and again.
                if (_open?.Host != host) Close();
                _open ??= (host, new FarmLink(host, keys: null));
                return new FarmView(host, _open.Value.Link.Status());
            }
            catch (FarmException error)
            {
                Close();
                return new FarmView(host, Problem: error.Message);
            }
        }
    }

    private void Close()
    {
        lock (_gate)
        {
            _open?.Link.Dispose();
            _open = null;
        }
    }
}
