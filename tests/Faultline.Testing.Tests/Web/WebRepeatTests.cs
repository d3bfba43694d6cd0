using System.Net;
using Faultline.Testing.Launching;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Faultline.Testing.Tests.Web;

/// <summary>
/// Web applications and clients do much work only once per process. The behaviour of a seed must not depend on whether it is the first one
/// there.
/// </summary>
[Slow]
public sealed class WebRepeatTests
{
    [Fact]
    public async Task A_seed_alone_is_the_same_as_behind_others()
    {
        var processes = new Processes(TestProgram.From(SimulationBody.From(AskAsync)), echo: false, default);

        var behind = await processes.RunAsync(new RunOrder(1, 3), progress: null);

        Assert.All(behind, static result => Assert.Null(result.Error));
        foreach (var result in behind)
        {
            var alone = await processes.RunAsync(new RunOrder(result.Seed, result.Seed), progress: null);
            Assert.Equal((result.Seed, result.Hash), (alone[0].Seed, alone[0].Hash));
        }
    }

    [Fact]
    public async Task Handlers_that_an_application_has_configured_are_disposed_with_its_run()
    {
        var processes = new Processes(TestProgram.From(SimulationBody.From(CallAsync)), echo: false, default);

        var results = await processes.RunAsync(new RunOrder(1, 3), progress: null);

        Assert.All(results, static result => Assert.Null(result.Error));
    }

    private static async Task CallAsync(Simulation simulation)
    {
        Assert.Equal((int)simulation.Options.Seed - 1, OwnHandler.Disposed);
        simulation.AddWebHost("api", static builder =>
        {
            builder.Services.AddHttpClient("own").ConfigurePrimaryHttpMessageHandler(static () => new OwnHandler());
            var application = builder.Build();
            application.MapGet("/", static (IHttpClientFactory clients) => clients.CreateClient("own").GetStringAsync("http://nobody/"));
            return application;
        });
        Assert.Equal("own", await simulation.AddClient().CreateHttpClient().GetStringAsync("http://api/"));
    }

    private static async Task AskAsync(Simulation simulation)
    {
        simulation.AddWebHost("api", static builder =>
        {
            builder.WebHost.ConfigureKestrel(static kestrel =>
            {
                kestrel.ListenAnyIP(80);
                kestrel.ListenAnyIP(81, static listen => listen.Protocols = HttpProtocols.Http2);
            });
            var application = builder.Build();
            application.MapGet("/{name}", static (string name, HttpContext context) => $"{name} {context.TraceIdentifier}");
            return application;
        });
        var http = simulation.AddClient().CreateHttpClient();
        for (var i = 0; i < 5; i++)
        {
            await http.GetStringAsync($"http://api/{i}");
            using var second = new HttpRequestMessage(HttpMethod.Get, $"http://api:81/{i}")
            {
                Version = HttpVersion.Version20,
                VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            };
            using var answer = await http.SendAsync(second);
            await simulation.Delay(TimeSpan.FromSeconds(1));
        }
    }

    private sealed class OwnHandler : HttpMessageHandler
    {
        public static int Disposed { get; private set; }

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            Task.FromResult(new HttpResponseMessage { Content = new StringContent("own") });

        protected override void Dispose(bool disposing)
        {
            if (disposing) Disposed++;
            base.Dispose(disposing);
        }
    }
}
