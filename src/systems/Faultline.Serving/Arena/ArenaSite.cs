using System.Net;
using Microsoft.AspNetCore.Http;

namespace Faultline.Serving.Arena;

/// <summary>Serves the page of the arena, and a game to its visitors.</summary>
public sealed class ArenaSite : IAsyncDisposable
{
    private const string Game = "/play";

    private readonly ArenaGame _game;
    private readonly LinkSettings _link;
    private readonly CancellationTokenSource _stop = new();
    private DatagramPlayers? _datagrams;
    private PageServer? _pages;

    private ArenaSite(ArenaGame game, LinkSettings link) => (_game, _link) = (game, link);

    /// <summary>The address of the page.</summary>
    public Uri Address => _pages!.Address;

    /// <summary>The address for players over UDP; null if that is disabled.</summary>
    public IPEndPoint? DatagramAddress => _datagrams?.Address;

    /// <summary>Ends if the game has failed, with the reason.</summary>
    public Task Failed => _game.Failed;

    /// <summary>Starts a game and serves its page.</summary>
    /// <param name="address">The address; with port 0 any free port.</param>
    /// <param name="bots">The number of bots.</param>
    /// <param name="link">The emulated network of each page, until its player changes it.</param>
    /// <param name="datagramPort">The port for other programs, 0 for any free one; null for none.</param>
    /// <exception cref="Runtime.SetupException">The port is in use, or the address is not one of this machine.</exception>
    public static async Task<ArenaSite> StartAsync(IPEndPoint address, int bots, LinkSettings link, int? datagramPort = null)
    {
        var site = new ArenaSite(new ArenaGame(bots), link);
        try
        {
            if (datagramPort is { } port) site._datagrams = new DatagramPlayers(new IPEndPoint(address.Address, port), site._game);
            site._pages = await PageServer.StartAsync(address, "arena.html", site.PlayAsync).ConfigureAwait(false);
        }
        catch
        {
            await site.DisposeAsync().ConfigureAwait(false);
            throw;
        }

        return site;
    }

    /// <summary>Lets the pages of another server on this machine show the game in a frame.</summary>
    /// <param name="port">The port of that server.</param>
    public void AllowFramesOf(int port) =>
        _pages!.Framers = FormattableString.Invariant($"http://127.0.0.1:{port} http://localhost:{port}");

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        if (_pages is { } pages) await pages.DisposeAsync().ConfigureAwait(false);
        _datagrams?.Dispose();
        await _game.DisposeAsync().ConfigureAwait(false);
        _stop.Dispose();
    }

    private async Task<bool> PlayAsync(HttpContext context)
    {
        if (context.Request.Path != Game || !context.WebSockets.IsWebSocketRequest) return false;
        using var socket = await context.WebSockets.AcceptWebSocketAsync().ConfigureAwait(false);
        await new PageConnection(socket, _game, _link).ServeAsync(_stop.Token).ConfigureAwait(false);
        return true;
    }
}
