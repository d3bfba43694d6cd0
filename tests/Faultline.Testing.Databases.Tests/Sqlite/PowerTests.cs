using System.Net.Http.Json;

namespace Faultline.Testing.Databases.Tests.Sqlite;

public sealed class PowerTests
{
    [Fact]
    public Task Orders_that_were_synced_outlive_a_power_cut() => Simulation.CheckAsync(
        static simulation => OrderAsync(simulation, "pragma synchronous = extra"), seeds: 12);

    [Fact]
    public Task Orders_in_a_log_that_was_synced_outlive_a_power_cut() => Simulation.CheckAsync(
        static simulation => OrderAsync(simulation, "pragma journal_mode = wal; pragma synchronous = full"), seeds: 12);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Confirmed_orders_that_were_not_synced_are_lost_in_some_seed(bool hasLog)
    {
        var failed = await Assert.ThrowsAsync<SimulationFailedException>(() => hasLog
            ? Simulation.CheckAsync(static simulation => OrderAsync(simulation, "pragma journal_mode = wal; pragma synchronous = normal"))
            : Simulation.CheckAsync(static simulation => OrderAsync(simulation, "pragma synchronous = off")));

        Assert.Contains("confirmed orders are lost", failed.Message, StringComparison.Ordinal);
    }

    private static async Task OrderAsync(Simulation simulation, string settings)
    {
        var shop = simulation.AddWebHost("shop", builder => Shop.Build(builder, settings));
        var client = simulation.AddClient();
        var http = client.CreateHttpClient();
        var confirmed = new List<long>();
        var hasPower = true;
        _ = Task.Run(async () =>
        {
            for (var id = 1; hasPower; id++)
            {
                try
                {
                    (await http.PostAsync(new Uri($"http://shop/orders/{id}"), null)).EnsureSuccessStatusCode();
                    if (hasPower) confirmed.Add(id);
                }
                catch (HttpRequestException)
                {
                    // It has not started yet.
                    await Task.Delay(5);
                }
            }
        });
        await simulation.Delay(client.Random.Between(TimeSpan.FromMilliseconds(50), TimeSpan.FromMilliseconds(200)));

        hasPower = false;
        simulation.LosePower(shop);
        simulation.Restart(shop);
        await simulation.Delay(TimeSpan.FromSeconds(1));

        var answer = await client.CreateHttpClient().GetAsync(new Uri("http://shop/orders"));
        var kept = answer.IsSuccessStatusCode ? await answer.Content.ReadFromJsonAsync<long[]>() ?? [] : [];
        Assert.NotEmpty(confirmed);
        if (confirmed.Except(kept).Any())
            throw new InvalidDataException($"confirmed orders are lost: {confirmed.Count} were confirmed, {kept.Length} are there");
    }
}
