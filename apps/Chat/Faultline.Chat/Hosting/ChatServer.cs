using System.Net;
using Faultline.Chat.Api;
using Faultline.Chat.Clients;
using Faultline.Chat.Stores;
using Faultline.Runtime.Clients;
using Faultline.Runtime.Nodes;
using Faultline.Runtime.Security;
using Faultline.Systems.Chat;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Net.Http.Headers;

namespace Faultline.Chat.Hosting;

/// <summary>A chat server: the HTTP API with its store.</summary>
public sealed class ChatServer : IAsyncDisposable
{
    /// <summary>The maximum size of a request without a message, in bytes.</summary>
    private const int MaxRequestBytes = 4 * 1024;

    /// <summary>The maximum size of a character in JSON, in bytes.</summary>
    private const int BytesOfCharacter = 6;

    /// <summary>The time for open requests when it stops. Docker kills a container after ten seconds.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);

    private readonly WebApplication _app;
    private readonly IAsyncDisposable[] _behind;
    private bool _isStopping;

    private ChatServer(WebApplication app, IAsyncDisposable[] behind) => (_app, _behind) = (app, behind);

    /// <summary>The address at which it listens.</summary>
    public Uri Address => new(_app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.First());

    /// <summary>Starts the hosted chat: one server with one database.</summary>
    /// <param name="database">The path of the database.</param>
    /// <param name="limits">The chat's limits.</param>
    /// <param name="listen">The address to listen at; port 0 for any free port.</param>
    /// <param name="log">The logging providers.</param>
    /// <returns>The server; it runs until it is disposed.</returns>
    public static Task<ChatServer> StartHostedAsync(string database, ChatLimits limits, IPEndPoint listen, ILoggerFactory? log = null)
    {
        ArgumentNullException.ThrowIfNull(limits);
        return StartAsync(SqliteChatStore.Open(database, limits), [], listen, new ChatAbout([], limits.MessageCharacters), log);
    }

    /// <summary>Starts one node of the replicated chat: a replica, and a server that uses the whole cluster.</summary>
    /// <param name="node">The replica, with a formatted data folder.</param>
    /// <param name="listen">The address for users; port 0 for any free port.</param>
    /// <param name="log">The logging providers of both.</param>
    /// <param name="servers">
    /// The public URLs of all servers, which a page can use if it loses its own server; null for no other servers.
    /// </param>
    /// <param name="clients">The maximum number of concurrent operations.</param>
    /// <returns>The server; it runs with its replica until it is disposed.</returns>
    /// <exception cref="Runtime.SetupException">The setup is invalid; nothing was changed.</exception>
    public static async Task<ChatServer> StartReplicatedAsync(
        NodeConfig node, IPEndPoint listen, ILoggerFactory log, IReadOnlyList<Uri>? servers = null, int clients = 32)
    {
        ArgumentNullException.ThrowIfNull(node);
        ArgumentNullException.ThrowIfNull(log);
        var replica = NodeServer.Open(node, new ChatReplicated(), log.CreateLogger(node.Node.ToString()));
        ReplicatedChatStore store;
        try
        {
            replica.Start();
            store = OpenStore(node, log, clients);
        }
        catch
        {
            await replica.DisposeAsync().ConfigureAwait(false);
            throw;
        }

        return await StartAsync(store, [replica], listen, AboutOf(node, servers), log).ConfigureAwait(false);
    }

    /// <summary>Starts only a server, for a cluster whose replicas run elsewhere.</summary>
    /// <param name="cluster">The nodes, options and keys; any node's configuration will do.</param>
    /// <param name="listen">The address for users; port 0 for any free port.</param>
    /// <param name="log">The logging providers.</param>
    /// <param name="servers">The public URLs of all servers.</param>
    /// <param name="clients">The maximum number of concurrent operations.</param>
    /// <returns>The server; it runs until it is disposed.</returns>
    /// <exception cref="Runtime.SetupException">The keys are invalid.</exception>
    public static Task<ChatServer> StartBeforeClusterAsync(
        NodeConfig cluster, IPEndPoint listen, ILoggerFactory log, IReadOnlyList<Uri>? servers = null, int clients = 32)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        ArgumentNullException.ThrowIfNull(log);
        return StartAsync(OpenStore(cluster, log, clients), [], listen, AboutOf(cluster, servers), log);
    }

    /// <summary>Lets open requests finish, and stops the server, then its store or replica.</summary>
    public async ValueTask DisposeAsync()
    {
        await FinishRequestsAsync().ConfigureAwait(false);
        await _app.DisposeAsync().ConfigureAwait(false);
        foreach (var one in _behind) await one.DisposeAsync().ConfigureAwait(false);
    }

    private async Task FinishRequestsAsync()
    {
        if (Interlocked.Exchange(ref _isStopping, true)) return;
        using var patience = new CancellationTokenSource(Grace);
        await _app.StopAsync(patience.Token).ConfigureAwait(false);
    }

    private static ChatAbout AboutOf(NodeConfig cluster, IReadOnlyList<Uri>? servers) =>
        new(servers ?? [], ChatLimits.From(cluster.Options).MessageCharacters);

    private static ReplicatedChatStore OpenStore(NodeConfig cluster, ILoggerFactory log, int clients)
    {
        var credentials = cluster.Keys is { } keys ? new KeyFolder(keys).Load(Identity.Client) : null;
        return new ReplicatedChatStore(ClientPool.Open(
            new ChatReplicated(), cluster.Options, cluster.Nodes, credentials, clients, log.CreateLogger("clients")));
    }

    private static async Task<ChatServer> StartAsync(
        IChatStore store, IAsyncDisposable[] behind, IPEndPoint listen, ChatAbout about, ILoggerFactory? log)
    {
        // Empty, because other builders watch the working directory for changed settings, and a journal there changes all the time.
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        if (log is not null) builder.Services.AddSingleton(log);
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.Limits.MaxRequestBodySize = MaxRequestBytes + ((long)about.MessageCharacters * BytesOfCharacter);
            kestrel.Listen(listen);
        });
        string[] origins = [.. about.Servers.SelectMany(OriginsOf).Distinct()];
        builder.Services.AddRouting();
        builder.Services.AddCors(cors => cors.AddDefaultPolicy(policy => policy
            .WithOrigins(origins).WithMethods("GET", "POST").WithHeaders(HeaderNames.Authorization, HeaderNames.ContentType)
            .SetPreflightMaxAge(TimeSpan.FromHours(1))));
        builder.Services.AddSingleton(store);
        builder.Services.AddSingleton(about);
        builder.Services.AddSingleton(TimeProvider.System);
        builder.Services.AddSingleton<Accounts>();
        builder.Services.ConfigureHttpJsonOptions(static json => json.SerializerOptions.TypeInfoResolverChain.Insert(0, ChatJson.Default));
        var app = builder.Build();
        app.UseCors();
        app.MapChat();
        app.MapPage(origins);
        var server = new ChatServer(app, [store, .. behind]);
        try
        {
            await app.StartAsync().ConfigureAwait(false);
            return server;
        }
        catch
        {
            await server.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Gets the origins that browsers send for a server's page; the local machine has two names.</summary>
    private static IEnumerable<string> OriginsOf(Uri server)
    {
        yield return server.GetLeftPart(UriPartial.Authority);
        if (server.IsLoopback) yield return new UriBuilder(server) { Host = "localhost" }.Uri.GetLeftPart(UriPartial.Authority);
    }
}
