using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Faultline.Testing.Tests.Web;

/// <summary>Features of applications in production besides request handling.</summary>
[Slow]
public sealed class ApplicationTests
{
    [Fact]
    public Task Controllers_of_the_applications_assembly_are_found() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddWebHost("api", static builder =>
            {
                builder.Services.AddControllers();
                var app = builder.Build();
                app.MapControllers();
                return app;
            });

            Assert.Equal("7 * 6 = 42 at api", await simulation.AddClient().CreateHttpClient().GetStringAsync("http://api/products/7/6"));
        },
        seeds: 3);

    [Fact]
    public Task Endpoints_come_from_configuration() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddWebHost("api", static builder =>
            {
                builder.Configuration.AddInMemoryCollection([new("Kestrel:Endpoints:Public:Url", "http://192.0.2.7:8081")]);
                return Where(builder);
            });
            simulation.AddWebHost("other", static builder =>
            {
                builder.WebHost.UseUrls("http://localhost:8082");
                return Where(builder);
            });
            var http = simulation.AddClient().CreateHttpClient();

            Assert.Equal("10.0.0.1:8081 asked by 10.1.0.1", await http.GetStringAsync("http://api:8081/where"));
            Assert.Equal("10.0.0.2:8082 asked by 10.1.0.1", await http.GetStringAsync("http://10.0.0.2:8082/where"));
            var refused = await Assert.ThrowsAsync<HttpRequestException>(() => http.GetStringAsync("http://api/where"));
            Assert.Equal(HttpRequestError.ConnectionError, refused.HttpRequestError);
            var unknown = await Assert.ThrowsAsync<HttpRequestException>(() => http.GetStringAsync("http://nobody/where"));
            Assert.Equal(HttpRequestError.NameResolutionError, unknown.HttpRequestError);
        },
        seeds: 3);

    [Fact]
    public Task Clients_that_the_application_configures_connect_in_the_simulation() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddWebHost("api", Where);
            simulation.AddWebHost("front", static builder =>
            {
                builder.Services.AddHttpClient("new", static client => client.Timeout = TimeSpan.FromSeconds(9))
                    .ConfigurePrimaryHttpMessageHandler(static () => new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.FromMinutes(2) });
                builder.Services.AddHttpClient("old")
                    .ConfigurePrimaryHttpMessageHandler(static () => new HttpClientHandler { AllowAutoRedirect = false })
                    .SetHandlerLifetime(TimeSpan.FromSeconds(5));
                var app = builder.Build();
                app.MapGet("/{kind}", static async (string kind, IHttpClientFactory clients) =>
                    await clients.CreateClient(kind).GetStringAsync("http://api/where"));
                return app;
            });
            var http = simulation.AddClient().CreateHttpClient();

            for (var i = 0; i < 3; i++)
            {
                foreach (var kind in (string[])["new", "old", "any"])
                    Assert.Equal("10.0.0.1:80 asked by 10.0.0.2", await http.GetStringAsync($"http://front/{kind}"));
                await simulation.Delay(TimeSpan.FromMinutes(1));
            }
        },
        seeds: 3);

    [Fact]
    public Task A_server_learns_that_its_client_has_gone_while_it_works() => Simulation.CheckAsync(
        static async simulation =>
        {
            var gone = new List<string>();
            simulation.AddWebHost("api", builder =>
            {
                builder.WebHost.ConfigureKestrel(static kestrel =>
                {
                    kestrel.ListenAnyIP(80);
                    kestrel.ListenAnyIP(82, static listen => listen.Protocols = HttpProtocols.Http2);
                });
                var app = builder.Build();
                app.MapGet("/work", async (HttpContext context, TimeProvider time) =>
                {
                    try
                    {
                        await Task.Delay(TimeSpan.FromHours(1), time, context.RequestAborted);
                    }
                    catch (OperationCanceledException)
                    {
                        gone.Add($"{context.Request.Protocol} at {(int)simulation.Now.TotalSeconds} s");
                    }
                });
                return app;
            });
            var impatient = simulation.AddClient("impatient");
            var mortal = simulation.AddHost("mortal", static host => host.CreateHttpClient().GetStringAsync("http://api/work"));
            using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(5), impatient.Time);

            await Assert.ThrowsAnyAsync<OperationCanceledException>(
                () => impatient.CreateHttpClient().GetStringAsync("http://api/work", patience.Token));
            await simulation.Delay(TimeSpan.FromSeconds(5));
            simulation.Crash(mortal);
            using var request = new HttpRequestMessage(HttpMethod.Get, "http://api:82/work")
            {
                Version = HttpVersion.Version20,
                VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            };
            using var more = new CancellationTokenSource(TimeSpan.FromSeconds(5), impatient.Time);
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => impatient.CreateHttpClient().SendAsync(request, more.Token));
            await simulation.Delay(TimeSpan.FromSeconds(5));

            Assert.Equal(["HTTP/1.1 at 5 s", "HTTP/1.1 at 10 s", "HTTP/2 at 15 s"], gone);
        },
        seeds: 4);

    [Fact]
    public Task What_it_logs_bears_virtual_time_and_the_hosts_name_in_the_levels_of_its_configuration() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddWebHost("api", static builder =>
            {
                builder.Configuration.AddInMemoryCollection([new("Logging:LogLevel:Default", "Warning"), new("Logging:LogLevel:Shop", "Debug")]);
                var app = builder.Build();
                app.MapGet("/", static (ILoggerFactory loggers) =>
                {
                    Say(loggers.CreateLogger("Shop"), LogLevel.Debug, "opens");
                    Say(loggers.CreateLogger("Street"), LogLevel.Information, "is quiet");
                    Say(loggers.CreateLogger("Street"), LogLevel.Error, "is dark", new IOException("no power"));
                });
                return app;
            });
            var http = simulation.AddClient().CreateHttpClient();
            await simulation.Delay(TimeSpan.FromSeconds(61));

            await http.GetStringAsync("http://api/");

            Assert.Collection(
                simulation.Log.Lines,
                static line => Assert.Matches(@"^ +61\.[0-9]{6} api: debug Shop: opens$", line),
                static line => Assert.Matches(@"^ +61\.[0-9]{6} api: error Street: is dark \(IOException: no power\)$", line));
        },
        seeds: 3);

    [Fact]
    public async Task A_port_that_is_in_use_is_named()
    {
        var failed = await Assert.ThrowsAsync<SimulationFailedException>(static () => Simulation.CheckAsync(
            static simulation =>
            {
                simulation.AddWebHost("api", static builder =>
                {
                    builder.WebHost.UseUrls("http://*:80;http://*:81;http://*:80");
                    return Where(builder);
                });
                return simulation.Delay(TimeSpan.FromSeconds(1));
            },
            seeds: 1));

        Assert.Contains("the code of api threw AddressInUseException: port 80 of api is in use", failed.Message, StringComparison.Ordinal);
    }

    private static void Say(ILogger logger, LogLevel level, string text, Exception? error = null) =>
        logger.Log(level, default, text, error, static (text, _) => text);

    internal static WebApplication Where(WebApplicationBuilder builder)
    {
        var app = builder.Build();
        app.MapGet("/where", static (HttpContext context) => $"{context.Connection.LocalIpAddress}:{context.Connection.LocalPort} "
            + $"asked by {context.Connection.RemoteIpAddress}");
        return app;
    }
}

/// <summary>A controller, discovered by its name.</summary>
[ApiController]
[Route("products")]
public sealed class ProductsController : ControllerBase
{
    /// <summary>Multiplies.</summary>
    [HttpGet("{one:int}/{other:int}")]
    public string Get(int one, int other) => $"{one} * {other} = {one * other} at {Request.Host}";
}
