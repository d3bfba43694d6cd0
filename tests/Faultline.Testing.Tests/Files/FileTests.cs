using System.Text;

namespace Faultline.Testing.Tests.Files;

[Slow]
public sealed class FileTests
{
    [Fact]
    public Task What_is_synced_outlives_a_loss_of_power() => Simulation.CheckAsync(
        static async simulation =>
        {
            var host = simulation.AddHost("host", static _ => Task.CompletedTask);
            await simulation.Delay(TimeSpan.Zero);
            host.Files.Write("log", 0, "one"u8.ToArray());
            await host.Files.SyncAsync("log");
            host.Files.Write("log", 3, "two"u8.ToArray());
            Assert.Equal("onetwo", Encoding.UTF8.GetString((await host.Files.ReadAsync("log"))!));

            simulation.LosePower(host);
            await simulation.Delay(TimeSpan.FromSeconds(1));
            simulation.Restart(host);
            await simulation.Delay(TimeSpan.FromSeconds(1));

            Assert.StartsWith("one", Encoding.UTF8.GetString((await host.Files.ReadAsync("log"))!), StringComparison.Ordinal);
        },
        seeds: 4);

    [Fact]
    public async Task What_is_not_synced_is_lost_in_some_seed()
    {
        var failed = await Assert.ThrowsAsync<SimulationFailedException>(static () => Simulation.CheckAsync(
            static async simulation =>
            {
                var host = simulation.AddHost("host", static _ => Task.CompletedTask);
                await simulation.Delay(TimeSpan.Zero);
                host.Files.Write("log", 0, "one"u8.ToArray());
                await simulation.Delay(TimeSpan.FromSeconds(1));
                simulation.LosePower(host);
                await simulation.Delay(TimeSpan.FromSeconds(1));
                simulation.Restart(host);
                await simulation.Delay(TimeSpan.FromSeconds(1));

                if (await host.Files.ReadAsync("log") is not { Length: 3 }) throw new InvalidDataException("the log is gone");
            },
            seeds: 20));

        Assert.Contains("the log is gone", failed.Message, StringComparison.Ordinal);
    }

    [Fact]
    public Task A_crash_keeps_what_was_written() => Simulation.CheckAsync(
        static async simulation =>
        {
            var host = simulation.AddHost("host", static _ => Task.CompletedTask);
            await simulation.Delay(TimeSpan.Zero);
            host.Files.Write("log", 0, "one"u8.ToArray());
            await simulation.Delay(TimeSpan.FromSeconds(1));

            simulation.Crash(host);
            await simulation.Delay(TimeSpan.FromSeconds(1));
            simulation.Restart(host);
            await simulation.Delay(TimeSpan.FromSeconds(1));

            Assert.Equal("one"u8.ToArray(), await host.Files.ReadAsync("log"));
            Assert.Null(await host.Files.ReadAsync("other"));
        },
        seeds: 4);

    [Fact]
    public Task A_replacement_is_whole_or_not_there() => Simulation.CheckAsync(
        static async simulation =>
        {
            var host = simulation.AddHost("host", static _ => Task.CompletedTask);
            await simulation.Delay(TimeSpan.Zero);
            await host.Files.ReplaceAsync("state", new byte[] { 1, 1, 1 });
            var replacing = host.Files.ReplaceAsync("state", new byte[] { 2, 2 }).AsTask();

            await simulation.Delay(host.Random.Between(TimeSpan.Zero, TimeSpan.FromMilliseconds(2)));
            simulation.LosePower(host);
            await simulation.Delay(TimeSpan.FromSeconds(1));
            simulation.Restart(host);
            await simulation.Delay(TimeSpan.FromSeconds(1));

            var state = await host.Files.ReadAsync("state");
            Assert.True(state is [2, 2] || (state is [1, 1, 1] && !replacing.IsCompleted));
        },
        seeds: 4);
}
