using System.Net.Sockets;
using Faultline.Runtime;
using Faultline.Runtime.Clients;
using Faultline.Runtime.Nodes;
using Faultline.Runtime.Transport;
using Faultline.Runtime.Tunnels;
using Faultline.Service.Keys;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Diagnostics.HealthChecks;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;

namespace Faultline.Service;

/// <summary>
/// Runs one node as a process: logs to standard output, serves health and metrics over HTTP, and stops on a signal or an operator's
/// request.
/// </summary>
public static partial class NodeHost
{
    /// <summary>
    /// The path of the health check: 200 if the node can serve clients, else 503. <c>/health/ready</c> also gives the reason, and
    /// <c>/health/live</c> shows whether the node makes progress.
    /// </summary>
    public const string HealthPath = "/health";

    /// <summary>The path of the Prometheus metrics.</summary>
    public const string MetricsPath = "/metrics";

    /// <summary>The framework's own meter for HTTP requests: durations by route and status.</summary>
    private const string HttpMeter = "Microsoft.AspNetCore.Hosting";

    /// <summary>The runtime's own meter: how long garbage collections stop the process, and how much memory it uses.</summary>
    private const string RuntimeMeter = "System.Runtime";

    private const string Ready = "ready";
    private const string Live = "live";

    /// <summary>Runs a node until it is stopped.</summary>
    /// <param name="config">The configuration of the node.</param>
    /// <param name="system">The system.</param>
    /// <param name="options">The options of the process.</param>
    /// <param name="cancellation">Stops the node gracefully.</param>
    /// <returns>True if the node was stopped; false if it failed, which is logged.</returns>
    /// <exception cref="SetupException">The configuration is invalid; nothing was changed.</exception>
    public static async Task<bool> RunAsync(
        NodeConfig config, SystemDefinition system, NodeHostOptions options, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(config);
        ArgumentNullException.ThrowIfNull(system);
        ArgumentNullException.ThrowIfNull(options);
        using var logs = LoggerFactory.Create(Configure);
        var log = logs.CreateLogger(config.Node.ToString());
        var others = config.Nodes.Where(node => node.Key != config.Node).ToDictionary();
        await using var tunnels = options.Ssh is { } ssh ? SshTunnels.Open(ssh, others, log) : null;
        if (tunnels is not null) config = config with { Ways = tunnels.Ways };

        // Open the sockets before the node, because opening the node may change its folder.
        using var metrics = options.Metrics is { } address ? ListeningSocket.Open(address) : null;
        using var keys = options.Api is { } api ? KeysServer.Open(api, config, system, log) : null;
        var app = Build(NodeServer.Open(config, system, log), metrics, keys);
        await using (app.ConfigureAwait(false))
        {
            try
            {
                await app.StartAsync(cancellation).ConfigureAwait(false);
                LogStarted(log, system.Name, config.Data);
            }
            catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
            {
                // The node ended before its host had started.
            }

            await app.WaitForShutdownAsync(cancellation).ConfigureAwait(false);
            var failure = app.Services.GetRequiredService<NodeService>().Failure;
            if (failure is not null) LogFailed(log, failure);
            else LogStopped(log);
            return failure is null;
        }
    }

    private static WebApplication Build(NodeServer server, Socket? metrics, KeysServer? keys)
    {
        // Use an empty builder. The default ones watch the working directory for changed settings, and a busy journal there would keep them
        // busy.
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        Configure(builder.Logging);
        builder.Services.AddSingleton(server);
        builder.Services.AddHostedService<GarbageService>();
        builder.Services.AddSingleton<NodeService>();
        builder.Services.AddHostedService(static services => services.GetRequiredService<NodeService>());
        if (keys is not null) builder.Services.AddHostedService(_ => keys.Of(server));
        if (metrics is null)
        {
            builder.Services.AddSingleton<Microsoft.AspNetCore.Hosting.Server.IServer, NoServer>();
            return builder.Build();
        }

        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(metrics.LocalEndPoint!));
        builder.Services.Configure<SocketTransportOptions>(sockets => sockets.CreateBoundListenSocket = _ => metrics);
        builder.Services.AddRouting();
        builder.Services.AddHealthChecks().AddCheck<NodeService>(Ready).AddAsyncCheck(Live, async () =>
            await server.FindStandstillAsync().ConfigureAwait(false) is { } standstill
                ? HealthCheckResult.Unhealthy(standstill)
                : HealthCheckResult.Healthy());
        builder.Services.AddOpenTelemetry()
            .ConfigureResource(static resource => resource.AddService("faultline"))
            .WithMetrics(static meters =>
                meters.AddMeter(NodeServer.MeterName, HttpMeter, RuntimeMeter, ClientMetrics.MeterName).AddPrometheusExporter());
        var app = builder.Build();
        app.MapHealthChecks(HealthPath, new HealthCheckOptions { Predicate = static check => check.Name == Ready });
        foreach (var name in (string[])[Ready, Live])
        {
            var options = new HealthCheckOptions { Predicate = check => check.Name == name, ResponseWriter = TellAsync };
            app.MapHealthChecks($"{HealthPath}/{name}", options);
        }

        app.MapPrometheusScrapingEndpoint(MetricsPath);
        return app;
    }

    private static Task TellAsync(HttpContext context, HealthReport report)
    {
        context.Response.ContentType = "text/plain; charset=utf-8";
        var words = report.Entries.Values.Select(static entry => entry.Description ?? "ok");
        return context.Response.WriteAsync(string.Join("; ", words) + "\n");
    }

    private static void Configure(ILoggingBuilder logging)
    {
        logging.AddFilter("Microsoft", LogLevel.Warning);

        // The journal has its own times, and takes the severity from this format.
        if (SystemdJournal.IsStandardOutput) logging.AddSystemdConsole();
        else logging.AddSimpleConsole(static console =>
        {
            console.SingleLine = true;
            console.UseUtcTimestamp = true;
            console.TimestampFormat = "yyyy-MM-dd'T'HH:mm:ss.fff'Z' ";
            console.ColorBehavior = Microsoft.Extensions.Logging.Console.LoggerColorBehavior.Disabled;
        });
    }

    [LoggerMessage(10, LogLevel.Information, "running {System} with its data in {Data}")]
    private static partial void LogStarted(ILogger log, string system, string data);

    [LoggerMessage(11, LogLevel.Information, "stopped")]
    private static partial void LogStopped(ILogger log);

    [LoggerMessage(12, LogLevel.Critical, "the node failed and is shutting down; its durable state is recovered on restart")]
    private static partial void LogFailed(ILogger log, Exception failure);
}
