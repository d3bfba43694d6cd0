namespace Faultline.Testing.Tests.Hosts;

[Slow]
public sealed class InterleavingTests
{
    [Fact]
    public async Task Seeds_find_a_check_that_is_not_true_any_more_when_it_is_acted_on()
    {
        // Two workers. In the pool's own order, the first is always done before the second.
        var failed = await Assert.ThrowsAsync<SimulationFailedException>(static () => Simulation.CheckAsync(static simulation => OverdrawAsync(simulation, true)));

        Assert.Contains("overdrawn", failed.Message, StringComparison.Ordinal);
        await Simulation.CheckAsync(static simulation => OverdrawAsync(simulation, false), seeds: 4);
    }

    [Fact]
    public Task The_same_seed_gives_the_same_order_in_two_processes() => Simulation.CheckAsync(
        static async simulation =>
        {
            var order = new List<int>();
            var client = simulation.AddClient();
            await Task.WhenAll(Enumerable.Range(0, 20).Select(i => Task.Run(async () =>
            {
                for (var turn = 0; turn < 5; turn++)
                {
                    await Task.Yield();
                    order.Add(i);
                }
            })));

            // The order goes into a message, and therefore into the hash.
            using var socket = client.Bind();
            socket.Send("client", 1, [.. order.Select(static i => (byte)i)]);
            await simulation.Delay(TimeSpan.FromSeconds(1));
        },
        seeds: 4,
        twice: true);

    private static async Task OverdrawAsync(Simulation simulation, bool interleave)
    {
        simulation.Options = simulation.Options with { Interleave = interleave };
        await simulation.Delay(TimeSpan.Zero);
        var balance = 100;
        await Task.WhenAll(Task.Run(() => TakeAsync(100, steps: 1)), Task.Run(() => TakeAsync(100, steps: 4)));
        if (balance < 0) throw new InvalidOperationException("the account is overdrawn");

        async Task TakeAsync(int amount, int steps)
        {
            for (var i = 0; i < steps; i++) await Task.Yield();
            if (balance < amount) return;
            await Task.Yield();
            balance -= amount;
        }
    }
}
