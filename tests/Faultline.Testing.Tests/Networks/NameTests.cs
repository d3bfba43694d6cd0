using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Builder;

namespace Faultline.Testing.Tests.Networks;

[Slow]
public sealed class NameTests
{
    [Fact]
    public Task Several_machines_share_a_name_and_the_work() => Simulation.CheckAsync(
        static async simulation =>
        {
            var blue = simulation.AddWebHost("api", static builder => Build(builder, "blue"));
            var green = simulation.AddWebHost("api", static builder => Build(builder, "green"));
            var client = simulation.AddClient();
            Assert.Equal(("api", "api-2"), (blue.Name, green.Name));

            Assert.Equal(["blue", "green"], await AskAsync(client, 4));
            using var plain = new HttpClient();
            Assert.Equal("green", await plain.GetStringAsync("http://api-2/"));

            // A client that reaches nobody at the first address tries the next one.
            simulation.Crash(blue);
            Assert.Equal(["green"], await AskAsync(client, 4));
        },
        seeds: 4);

    [Fact]
    public Task A_name_moves_to_another_machine_and_connections_stay_where_they_are() => Simulation.CheckAsync(
        static async simulation =>
        {
            var blue = simulation.AddWebHost("blue", static builder => Build(builder, "blue"));
            var green = simulation.AddWebHost("green", static builder => Build(builder, "green"));
            var client = simulation.AddClient();
            simulation.SetDns("shop.example", blue);
            var old = client.CreateHttpClient();
            Assert.Equal("blue", await old.GetStringAsync("https://shop.example/"));

            simulation.SetDns("shop.example", green);

            Assert.Equal("blue", await old.GetStringAsync("https://shop.example/"));
            Assert.Equal("green", await client.CreateHttpClient().GetStringAsync("https://shop.example/"));
            Assert.Equal([green.Address], await Dns.GetHostAddressesAsync("shop.example", AddressFamily.InterNetwork));
        },
        seeds: 4);

    private static WebApplication Build(WebApplicationBuilder builder, string color)
    {
        var app = builder.Build();
        app.MapGet("/", () => color);
        return app;
    }

    /// <summary>The responses to clients that each begin with a new connection.</summary>
    private static async Task<IEnumerable<string>> AskAsync(Faultline.Testing.Hosts.SimulatedHost client, int times)
    {
        var answers = new SortedSet<string>();
        for (var i = 0; i < times; i++) answers.Add(await client.CreateHttpClient().GetStringAsync("http://api/"));
        return answers;
    }
}
