using System.Threading.Channels;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Faultline.Testing.Tests.Hosts;

[Slow]
public sealed class DeploymentTests
{
    [Fact]
    public Task A_service_that_is_stopped_answers_its_last_request_and_the_next_version_follows() => Simulation.CheckAsync(
        static async simulation =>
        {
            var version = 1;
            var api = simulation.AddWebHost("api", builder => Slow(builder, version));
            var http = simulation.AddClient().CreateHttpClient();
            var last = http.GetStringAsync("http://api/");
            await Task.Delay(1000);

            simulation.Stop(api);
            version = 2;
            simulation.Restart(api);
            await Task.Delay(1000);

            Assert.Equal(1, api.Starts);
            Assert.Equal("version 1", await last);
            await Task.Delay(1000);
            Assert.Equal("version 2", await http.GetStringAsync("http://api/"));
        },
        seeds: 4);

    [Fact]
    public Task A_service_that_does_not_end_is_killed_when_its_time_is_over() => Simulation.CheckAsync(
        static async simulation =>
        {
            var api = simulation.AddWebHost("api", static builder =>
            {
                builder.Services.Configure<HostOptions>(static options => options.ShutdownTimeout = TimeSpan.FromSeconds(8));
                builder.Services.AddHostedService<Stubborn>();
                return builder.Build();
            });
            await Task.Delay(1000);

            simulation.Stop(api);
            await Task.Delay(8000);
            Assert.True(api.IsUp);
            await Task.Delay(2000);

            Assert.False(api.IsUp);
            Assert.Contains(simulation.Log.Lines, static line => line.Contains("api: killed", StringComparison.Ordinal));
        },
        seeds: 2);

    [Fact]
    public Task An_application_that_stops_itself_is_down_until_the_test_restarts_it() => Simulation.CheckAsync(
        static async simulation =>
        {
            var api = simulation.AddWebHost("api", static builder =>
            {
                var app = builder.Build();
                app.MapGet("/", () => "hello");
                app.MapPost("/stop", app.Lifetime.StopApplication);
                return app;
            });
            var http = simulation.AddClient().CreateHttpClient();
            await http.PostAsync("http://api/stop", null);
            await Task.Delay(1000);
            Assert.False(api.IsUp);
            await Assert.ThrowsAsync<HttpRequestException>(() => http.GetStringAsync("http://api/"));

            simulation.Restart(api);
            await Task.Delay(1000);

            Assert.Equal("hello", await http.GetStringAsync("http://api/"));
        },
        seeds: 4);

    [Fact]
    public async Task Orders_that_a_service_has_accepted_in_memory_are_lost_at_a_deployment()
    {
        var failed = await Assert.ThrowsAsync<SimulationFailedException>(static () => ShipAsync(drains: false));

        Assert.Contains("an accepted order was never shipped", failed.Message, StringComparison.Ordinal);
        Assert.Contains(": deploy n1", failed.Message, StringComparison.Ordinal);
    }

    [Fact]
    public Task Orders_are_not_lost_if_the_service_ships_them_before_it_ends() => ShipAsync(drains: true);

    private static Task ShipAsync(bool drains) => Simulation.CheckAsync(
        async simulation =>
        {
            simulation.UseFaults("deploy");
            var (accepted, shipped) = (new List<int>(), new List<int>());
            simulation.AddWebHost("shop", builder =>
            {
                builder.Services.AddSingleton(new Shipping(shipped, drains));
                builder.Services.AddHostedService(static services => services.GetRequiredService<Shipping>());
                var app = builder.Build();
                app.MapPost("/orders/{order:int}", static (int order, Shipping shipping) => shipping.Accept(order));
                return app;
            });
            var http = simulation.AddClient().CreateHttpClient();
            for (var order = 0; order < 120; order++)
            {
                await Task.Delay(500);
                try
                {
                    (await http.PostAsync($"http://shop/orders/{order}", null)).EnsureSuccessStatusCode();
                    accepted.Add(order);
                }
                catch (HttpRequestException)
                {
                    // The customer sees that.
                }
            }

            await Task.Delay(10_000);
            Assert.True(accepted.TrueForAll(shipped.Contains), "an accepted order was never shipped");
        },
        seeds: 8);

    private static WebApplication Slow(WebApplicationBuilder builder, int version)
    {
        var app = builder.Build();
        app.MapGet("/", async () =>
        {
            await Task.Delay(5000);
            return $"version {version}";
        });
        return app;
    }

    private sealed class Stubborn : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.Delay(-1, CancellationToken.None);
    }

    /// <summary>Ships orders one by one, from a queue in memory.</summary>
    private sealed class Shipping(List<int> shipped, bool drains) : BackgroundService
    {
        private readonly Channel<int> _orders = Channel.CreateUnbounded<int>();

        public void Accept(int order) => _orders.Writer.TryWrite(order);

        public override Task StopAsync(CancellationToken cancellationToken)
        {
            _orders.Writer.TryComplete();
            return base.StopAsync(cancellationToken);
        }

        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            await foreach (var order in _orders.Reader.ReadAllAsync(drains ? CancellationToken.None : stoppingToken))
            {
                await Task.Delay(400, drains ? CancellationToken.None : stoppingToken);
                shipped.Add(order);
            }
        }
    }
}
