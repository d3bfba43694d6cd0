using Faultline.Simulation.Networks;
using Faultline.Testing.Hosts;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Faultline.Testing.Tests.Networks;

[Slow]
public sealed class LinkTests
{
    [Fact]
    public Task One_link_is_slow() => Simulation.CheckAsync(
        static async simulation =>
        {
            var near = simulation.AddWebHost("near", Serve);
            var far = simulation.AddWebHost("far", Serve);
            var client = simulation.AddClient();
            simulation.Link(client, far, latency: TimeSpan.FromMilliseconds(100), bandwidth: new Bandwidth(80_000));

            Assert.InRange(await TimeOfAsync(client, near), 1, 20);

            // A round trip for the connection, another one for the request, and a second for ten thousand bytes.
            Assert.InRange(await TimeOfAsync(client, far), 1_400, 2_500);
        },
        seeds: 4);

    [Fact]
    public Task Two_data_centres_are_far_apart() => Simulation.CheckAsync(
        static async simulation =>
        {
            var (a, b) = (simulation.AddWebHost("a", Serve), simulation.AddWebHost("b", Serve));
            var (c, d) = (simulation.AddWebHost("c", Serve), simulation.AddWebHost("d", Serve));
            simulation.Link([a, b], [c, d], latency: TimeSpan.FromMilliseconds(40));

            Assert.InRange(await TimeOfAsync(a, b), 1, 20);
            Assert.InRange(await TimeOfAsync(c, d), 1, 20);
            Assert.InRange(await TimeOfAsync(d, b), 160, 400);
        },
        seeds: 4);

    [Fact]
    public Task Packets_go_from_link_to_link_where_not_everyone_has_one_to_everyone() => Simulation.CheckAsync(
        static async simulation =>
        {
            var (a, b) = (simulation.AddWebHost("a", Serve), simulation.AddWebHost("b", Serve));
            simulation.Options = simulation.Options with { Topology = new Topology(TopologyShape.Datacenters, 2) };

            // California and Virginia.
            Assert.InRange(await TimeOfAsync(a, b), 144, 400);
        },
        seeds: 4);

    private static WebApplication Serve(WebApplicationBuilder builder)
    {
        var app = builder.Build();
        app.MapGet("/", static () => Results.Bytes(new byte[10_000]));
        return app;
    }

    private static async Task<double> TimeOfAsync(SimulatedHost from, SimulatedHost to)
    {
        var start = from.Simulation.Now;
        await from.CreateHttpClient().GetByteArrayAsync($"http://{to.Name}/");
        return (from.Simulation.Now - start).TotalMilliseconds;
    }
}
