using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using Faultline.Diagrams.Pages;
using Faultline.Web.Hosting;
using Faultline.Web.Pages;
using Faultline.Web.Runs;
using Faultline.Web.Texts;
using Faultline.Workbench;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.DependencyInjection;

namespace Faultline.Web;

/// <summary>The cluster of processes that the workbench shows.</summary>
public sealed record ClusterAccess
{
    /// <summary>The folder of the cluster. It need not exist yet. Default: <c>faultline-cluster</c>.</summary>
    public string Folder { get; init; } = "faultline-cluster";

    /// <summary>The command that starts this program, without its own arguments. Default: empty, and stopped nodes stay stopped.</summary>
    public IReadOnlyList<string> Command { get; init; } = [];
}

/// <summary>The workbench in the browser, served on this machine only.</summary>
public sealed class WebWorkbench : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly SharedPage _text;
    private readonly ArenaEndpoint _arena;

    private WebWorkbench(WebApplication app, SharedPage text, ArenaEndpoint arena, RunShelf runs, Uri address) =>
        (_app, _text, _arena, Runs, Address) = (app, text, arena, runs, address);

    /// <summary>Whether <c>dotnet watch</c> has restarted the program, so that pages are open already.</summary>
    public static bool IsRestarted => CodeChanges.IsRestarted;

    /// <summary>The address to open, with the token without which the server answers nothing.</summary>
    public Uri Address { get; }

    /// <summary>The runs that its pages show.</summary>
    internal RunShelf Runs { get; }

    /// <summary>Makes the end of a link that opens a run.</summary>
    /// <param name="scenario">The run.</param>
    /// <returns>The part of the address of the page <c>/run</c> from <c>#</c> on.</returns>
    /// <exception cref="BadInputException">The run is not possible.</exception>
    public static string LinkTo(Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        var run = new JsonObject { ["scenario"] = ScenarioWriter.ToJson(RunSetup.Create(scenario.Settings, scenario.Plan)) };
        return "#" + Convert.ToBase64String(Encoding.UTF8.GetBytes(run.ToJsonString()));
    }

    /// <summary>Starts the server.</summary>
    /// <param name="port">The port on the loopback address; 0 for any free one.</param>
    /// <param name="cancellation">Cancels the start.</param>
    /// <returns>The running server; dispose it to stop it.</returns>
    /// <exception cref="BadInputException">The port is in use.</exception>
    public static Task<WebWorkbench> StartAsync(int port, CancellationToken cancellation) =>
        StartAsync(port, new ClusterAccess(), cancellation);

    /// <summary>Starts the server with access to a real cluster.</summary>
    /// <param name="port">The port on the loopback address; 0 for any free one.</param>
    /// <param name="cluster">The cluster on this machine.</param>
    /// <param name="cancellation">Cancels the start.</param>
    /// <returns>The running server; dispose it to stop it.</returns>
    /// <exception cref="BadInputException">The port is in use.</exception>
    public static async Task<WebWorkbench> StartAsync(int port, ClusterAccess cluster, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(cluster);

        // Rendering a page for the first time takes as long as the server's start, so both run in parallel.
        _ = Task.Run(static () => HtmlPage.RenderAsync<SystemsPage>(), CancellationToken.None);
        var before = CodeChanges.ReadAddress();
        if (port == 0) port = before?.Port ?? 0;
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, port));
        builder.Services.AddRouting();
        var app = builder.Build();
        var access = new Access(before?.Token);
        app.Use(access.CheckAsync);
        var text = new SharedPage();
        var runs = new RunShelf();
        PageEndpoints.Map(app);
        new StartEndpoints(runs).Map(app);
        new ResultEndpoints(runs).Map(app);
        new StepEndpoints(runs).Map(app);
        new TextEndpoints(text).Map(app);
        new ClusterEndpoints(cluster).Map(app);
        new CampaignEndpoints().Map(app);
        var arena = new ArenaEndpoint();
        arena.Map(app);
        try
        {
            await app.StartAsync(cancellation).ConfigureAwait(false);
        }
        catch (IOException error) when (error.InnerException is AddressInUseException)
        {
            await app.DisposeAsync().ConfigureAwait(false);
            throw new BadInputException($"port {port} is in use: give another with --port, or leave it out for any free one", error);
        }

        var address = app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.Single();
        CodeChanges.WriteAddress(new Uri(address).Port, access.Token);
        var link = new Uri($"{address}/?token={access.Token}");
        _ = WarmUpAsync(link);
        return new WebWorkbench(app, text, arena, runs, link);
    }

    /// <summary>Requests the first page once while the browser starts: .NET compiles the code for it on first use.</summary>
    private static async Task WarmUpAsync(Uri link)
    {
        try
        {
            using var client = new TcpClient();
            await client.ConnectAsync(link.Host, link.Port).ConfigureAwait(false);
            var request = $"GET {link.PathAndQuery} HTTP/1.1\r\nHost: {link.Authority}\r\nConnection: close\r\n\r\n";
            await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(request)).ConfigureAwait(false);
            await client.GetStream().CopyToAsync(Stream.Null).ConfigureAwait(false);
        }
        catch (Exception error) when (error is SocketException or IOException)
        {
            // The server has been stopped already.
        }
    }

    /// <summary>Stops the server.</summary>
    public async ValueTask DisposeAsync()
    {
        await _app.DisposeAsync().ConfigureAwait(false);
        await _text.DisposeAsync().ConfigureAwait(false);
        await _arena.DisposeAsync().ConfigureAwait(false);
    }
}
