using System.Diagnostics;
using Faultline.Simulation.Faults;
using Faultline.Testing.Tests.Launching;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Shop;

namespace Faultline.Testing.Tests.Programs;

/// <summary>What a program has configured stays as it is, or the result names it.</summary>
[Slow]
public sealed class OwnSettingsTests
{
    [Fact]
    public async Task A_program_keeps_its_store_of_keys_and_its_ports_and_nothing_is_noted() => Assert.Empty(
        await Passing.WordsAsync(static async simulation =>
        {
            // This one is the machine's.
            Environment.SetEnvironmentVariable("ASPNETCORE_HTTP_PORTS", "9");
            simulation.AddWebHost<Prices>("plain");
            simulation.AddWebHost<Prices>("shop", static builder =>
                builder.UseSetting("Keys", "shop-keys").UseSetting("http_ports", "8080"));
            var http = simulation.AddClient().CreateHttpClient();
            await Task.Delay(1000);

            Assert.Equal("1", await http.GetStringAsync("http://shop:8080/keys"));
            Assert.Equal("5", await http.GetStringAsync("http://plain/price/apple"));
        }));

    [Fact]
    public Task Keys_without_a_store_survive_a_crash_and_are_lost_with_the_disk() => Simulation.CheckAsync(
        static async simulation =>
        {
            // The page of errors for developers has a stack trace, which changes when the code is optimized.
            var shop = simulation.AddWebHost<Prices>("shop", static builder => builder.UseEnvironment("Production"));
            var client = simulation.AddClient();
            var loss = new DiskLossFault { Start = new(0, 0, 10), End = new(0, 0, 11), Nodes = [shop.Id] };
            simulation.Options = simulation.Options with { Plan = new FaultPlan([loss]) };
            await Task.Delay(1000);
            var user = "http://shop/user/" + await client.CreateHttpClient().GetStringAsync("http://shop/login");

            simulation.Crash(shop);
            simulation.Restart(shop);
            await Task.Delay(1000);
            Assert.Equal("ann", await client.CreateHttpClient().GetStringAsync(user));

            await Task.Delay(20_000);
            Assert.Equal(500, (int)(await client.CreateHttpClient().GetAsync(user)).StatusCode);
            Starts.Count = 0;
        },
        seeds: 2, twice: true);

    [Fact]
    public async Task A_program_keeps_its_clock_and_the_result_names_what_it_cannot_keep()
    {
        var words = await Passing.WordsAsync(static async simulation =>
        {
            using var tracing = new ActivityListener { ShouldListenTo = static one => one.Name == "System.Net.Http" };
            ActivitySource.AddActivityListener(tracing);
            simulation.AddWebHost<Prices>("shop", static builder =>
            {
                File.WriteAllText("appsettings.Staging.json", "{}");
                builder.UseSetting("Own", "yes").UseSetting("Logging:Console:FormatterName", "json")
                    .UseUrls("http://localhost:5000")
                    .ConfigureServices(static all => all.Configure<SocketTransportOptions>(one => one.Backlog = 1));
            });
            var http = simulation.AddClient().CreateHttpClient();
            await Task.Delay(1000);

            Assert.Equal("1999", await http.GetStringAsync("http://shop:5000/year"));
        });

        Assert.Equal(
            """
            Notes on the hosts:
              shop: HttpClient creates no activities and sends no traceparent header
              shop: it has changed appsettings.Staging.json, which is not reloaded while the program runs
              shop: it listens on localhost:5000 only, but other hosts can connect to it
              shop: its IHostLifetime is not used: Stop calls StopApplication, and sends no signal
              shop: its settings in Logging:Console are not used: the lines are in simulation.Log
              shop: its transport for Kestrel and its SocketTransportOptions are not used for TCP
            """,
            words);
    }
}
