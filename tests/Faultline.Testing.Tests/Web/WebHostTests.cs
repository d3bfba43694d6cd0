using System.Diagnostics;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Faultline.Testing.Tests.Web;

[Slow]
public sealed class WebHostTests
{
    [Fact]
    public Task A_request_is_answered() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddWebHost("api", Hello);
            var http = simulation.AddClient().CreateHttpClient();

            var answer = await http.GetStringAsync("http://api/hello/world");

            Assert.Equal("hello world", answer);
            Assert.InRange(simulation.Now.TotalMilliseconds, 1, 20);
        },
        seeds: 4);

    [Fact]
    public Task A_client_of_HTTP_begins_nothing_before_its_first_request() => Simulation.CheckAsync(
        static async simulation =>
        {
            var http = simulation.AddClient().CreateHttpClient();
            simulation.AddWebHost("api", Hello);
            simulation.Options = simulation.Options with { TimeLimit = TimeSpan.FromMinutes(1) };

            Assert.Equal("hello world", await http.GetStringAsync("http://api/hello/world"));
        },
        seeds: 4);

    [Fact]
    public Task Many_requests_by_the_second_version_share_a_connection() => Simulation.CheckAsync(
        static async simulation =>
        {
            var connections = 0;
            simulation.AddWebHost("api", builder =>
            {
                builder.WebHost.ConfigureKestrel(kestrel => kestrel.ListenAnyIP(8080, listen =>
                {
                    listen.Protocols = HttpProtocols.Http2;
                    listen.Use(next => connection =>
                    {
                        connections++;
                        return next(connection);
                    });
                }));
                return Hello(builder);
            });
            var http = simulation.AddClient().CreateHttpClient();
            http.DefaultRequestVersion = HttpVersion.Version20;
            http.DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact;

            var answers = await Task.WhenAll(Enumerable.Range(0, 50).Select(i => http.GetStringAsync($"http://api:8080/hello/{i}")));

            Assert.Equal(Enumerable.Range(0, 50).Select(static i => $"hello {i}"), answers);
            Assert.Equal(1, connections);
        },
        seeds: 4);

    [Fact]
    public Task A_client_gives_up_after_100_virtual_seconds() => Simulation.CheckAsync(
        static async simulation =>
        {
            var api = simulation.AddWebHost("api", Hello);
            var http = simulation.AddClient().CreateHttpClient();
            await http.GetStringAsync("http://api/hello/you");
            simulation.Partition(api);

            var given = await Assert.ThrowsAsync<TaskCanceledException>(() => http.GetStringAsync("http://api/hello/world"));

            Assert.IsType<TimeoutException>(given.InnerException);
            Assert.InRange(simulation.Now.TotalSeconds, 100, 101);
        },
        seeds: 4);

    [Fact]
    public Task A_server_that_crashes_fails_requests_and_serves_again_when_it_is_back() => Simulation.CheckAsync(
        static async simulation =>
        {
            var api = simulation.AddWebHost("api", Hello);
            var http = simulation.AddClient().CreateHttpClient();
            await http.GetStringAsync("http://api/hello/you");
            var slow = http.GetStringAsync("http://api/slow");
            await simulation.Delay(TimeSpan.FromSeconds(1));

            simulation.Crash(api);
            await Assert.ThrowsAsync<HttpRequestException>(() => slow);
            await Assert.ThrowsAsync<HttpRequestException>(() => http.GetStringAsync("http://api/hello/you"));
            simulation.Restart(api);
            await simulation.Delay(TimeSpan.FromMilliseconds(1));

            Assert.Equal("hello again", await http.GetStringAsync("http://api/hello/again"));
        },
        seeds: 4);

    [Fact]
    public Task Kestrel_ends_an_idle_connection_in_virtual_time() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddWebHost("api", static builder =>
            {
                builder.WebHost.ConfigureKestrel(static kestrel => kestrel.Limits.KeepAliveTimeout = TimeSpan.FromMinutes(7));
                return Hello(builder);
            });
            var client = simulation.AddClient();
            await using var stream = await client.ConnectAsync("api", 80);
            await stream.WriteAsync("GET /hello/you HTTP/1.1\r\nHost: api\r\n\r\n"u8.ToArray());
            var text = new StreamReader(stream);
            Assert.Equal("HTTP/1.1 200 OK", await text.ReadLineAsync());

            var rest = await text.ReadToEndAsync();

            Assert.Contains("hello you", rest, StringComparison.Ordinal);
            Assert.Contains("Date: Wed, 01 Jan 2020 00:00:00 GMT", rest, StringComparison.Ordinal);
            Assert.InRange(simulation.Now.TotalMinutes, 7, 7.1);
        },
        seeds: 4);

    [Fact]
    public Task Applications_that_crash_leave_no_threads_behind() => Simulation.CheckAsync(
        static async simulation =>
        {
            var api = simulation.AddWebHost("api", Hello);
            await simulation.Delay(TimeSpan.FromSeconds(1));
            var threads = ThreadsOfThisProcess();

            for (var i = 0; i < 50; i++)
            {
                simulation.Crash(api);
                simulation.Restart(api);
                await simulation.Delay(TimeSpan.FromSeconds(1));
            }

            Assert.Equal(51, api.Starts);
            Assert.InRange(ThreadsOfThisProcess() - threads, -10, 10);
        },
        seeds: 1);

    [Fact]
    public Task Hosted_services_and_clients_of_the_application_live_in_the_simulation() => Simulation.CheckAsync(
        static async simulation =>
        {
            var counted = 0;
            simulation.AddWebHost("api", Hello);
            simulation.AddWebHost("caller", builder =>
            {
                builder.Services.AddHttpClient("api", static client => client.BaseAddress = new Uri("http://api/"));
                builder.Services.AddHostedService(services => new Caller(
                    services.GetRequiredService<IHttpClientFactory>(), services.GetRequiredService<TimeProvider>(), () => counted++));
                return builder.Build();
            });

            await simulation.Delay(TimeSpan.FromMinutes(10.5));

            Assert.Equal(10, counted);
        },
        seeds: 4);

    [Fact]
    public Task At_the_end_of_a_run_services_are_stopped_once() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddWebHost("api", builder =>
            {
                builder.Services.AddHostedService(_ => new StoppedOnce(simulation));
                return builder.Build();
            });
            await simulation.Delay(TimeSpan.FromSeconds(1));
        },
        seeds: 1);

    [Fact]
    public Task A_stream_of_events_comes_as_it_is_sent() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddWebHost("api", static builder =>
            {
                var app = builder.Build();
                app.MapGet("/events", static async (HttpContext context, TimeProvider time) =>
                {
                    for (var i = 0; i < 5; i++)
                    {
                        await context.Response.WriteAsync($"event {i}\n");
                        await context.Response.Body.FlushAsync();
                        await Task.Delay(TimeSpan.FromSeconds(10), time);
                    }
                });
                return app;
            });
            var http = simulation.AddClient().CreateHttpClient();
            using var reader = new StreamReader(await http.GetStreamAsync("http://api/events"));
            var seen = new List<string>();

            while (await reader.ReadLineAsync() is { } line) seen.Add($"{line} at {(int)simulation.Now.TotalSeconds}");

            Assert.Equal(["event 0 at 0", "event 1 at 10", "event 2 at 20", "event 3 at 30", "event 4 at 40"], seen);
        },
        seeds: 4);

    private static int ThreadsOfThisProcess()
    {
        using var process = Process.GetCurrentProcess();
        return process.Threads.Count;
    }

    private static WebApplication Hello(WebApplicationBuilder builder)
    {
        var app = builder.Build();
        app.MapGet("/hello/{name}", static (string name) => $"hello {name}");
        app.MapGet("/slow", static async () =>
        {
            await Task.Delay(TimeSpan.FromMinutes(1));
            return "slow";
        });
        return app;
    }

    private sealed class StoppedOnce(Simulation simulation) : IHostedService
    {
        private bool _isStopped;

        public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken)
        {
            if (_isStopped) simulation.Fail(new InvalidOperationException("stopped twice"));
            _isStopped = true;
            return Task.CompletedTask;
        }
    }

    private sealed class Caller(IHttpClientFactory clients, TimeProvider time, Action counted) : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            using var timer = new PeriodicTimer(TimeSpan.FromMinutes(1), time);
            while (await timer.WaitForNextTickAsync(stoppingToken))
                if (await clients.CreateClient("api").GetStringAsync("hello/caller", stoppingToken) == "hello caller")
                    counted();
        }
    }
}
