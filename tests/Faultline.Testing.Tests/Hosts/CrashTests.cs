using System.Threading.Channels;
using Faultline.Simulation.Faults;
using Faultline.Testing.Networks;

namespace Faultline.Testing.Tests.Hosts;

[Slow]
public sealed class CrashTests
{
    [Fact]
    public Task After_a_crash_no_line_of_the_process_runs_again_not_even_a_finally() => Simulation.CheckAsync(
        static async simulation =>
        {
            var lines = new List<string>();
            var host = simulation.AddHost("host", async host =>
            {
                var name = $"process {host.Starts}";
                var channel = Channel.CreateUnbounded<int>();
                _ = Task.Run(async () =>
                {
                    using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1), host.Time);
                    while (await timer.WaitForNextTickAsync()) channel.Writer.TryWrite(1);
                });
                try
                {
                    await foreach (var _ in channel.Reader.ReadAllAsync()) lines.Add(name);
                }
                finally
                {
                    lines.Add("finally");
                }
            });

            await simulation.Delay(TimeSpan.FromSeconds(3.5));
            simulation.Crash(host);
            await simulation.Delay(TimeSpan.FromSeconds(10));
            Assert.False(host.IsUp);
            Assert.Equal("host is down", Assert.Throws<InvalidOperationException>(() => host.Files).Message);
            simulation.Restart(host);
            await simulation.Delay(TimeSpan.FromSeconds(2.5));

            Assert.Equal(["process 1", "process 1", "process 1", "process 2", "process 2"], lines);
        },
        seeds: 4);

    [Fact]
    public Task A_connection_of_a_host_that_has_lost_power_stays_half_open_when_the_host_is_back() => Simulation.CheckAsync(
        static async simulation =>
        {
            var sessions = new List<SimulatedStream>();
            simulation.AddHost("server", async host =>
            {
                var listener = host.Listen(80);
                while (await listener.AcceptAsync() is { } session) sessions.Add(session);
            });
            var client = simulation.AddHost("client", static async host =>
            {
                await Task.Delay(100);
                await host.ConnectAsync("server", 80);
            });
            await Task.Delay(1000);

            simulation.LosePower(client);
            simulation.Restart(client);
            await Task.Delay(1000);

            Assert.Equal(2, sessions.Count);
            Assert.False(sessions[0].ReadAsync(new byte[1]).AsTask().IsCompleted);
        },
        seeds: 4);

    [Fact]
    public Task Each_drawn_power_loss_strikes_a_host_that_writes_nothing() => Simulation.CheckAsync(
        static async simulation =>
        {
            var host = simulation.AddHost("host", static _ => Task.CompletedTask);
            simulation.UseFaults("power-loss");
            simulation.Begin();
            foreach (var fault in simulation.Plan.Faults.OfType<PowerLossFault>())
            {
                // A loss that waits for a write is followed by one that does not.
                var end = fault.AtWrite ? fault.End + TimeSpan.FromTicks(1) : fault.End - TimeSpan.FromTicks(1);
                await simulation.Delay(end - simulation.Now);
                Assert.False(host.IsUp, $"{fault}");
            }
        },
        seeds: 10);

    [Fact]
    public Task What_is_refused_changes_nothing() => Simulation.CheckAsync(
        static async simulation =>
        {
            var host = simulation.AddHost("host", static host => host.Bind(7).ReceiveAsync().AsTask());
            var client = simulation.AddClient();
            await simulation.Delay(TimeSpan.FromSeconds(1));

            simulation.Crash(host);
            Assert.Equal("host is down already", Assert.Throws<InvalidOperationException>(() => simulation.LosePower(host)).Message);
            simulation.Restart(host);
            simulation.Hold(client, host);
            Assert.Throws<InvalidOperationException>(() => simulation.Hold(client, host));
            simulation.Release(client, host);
            await simulation.Delay(TimeSpan.FromSeconds(1));
            Assert.True(host.IsUp);
            client.Bind().Send("host", 7, "hello"u8);
            await simulation.Delay(TimeSpan.FromSeconds(1));

            Assert.True(host.Process.Main!.IsCompletedSuccessfully);
        },
        seeds: 1);

    [Fact]
    public async Task A_host_that_throws_fails_the_test()
    {
        var failed = await Assert.ThrowsAsync<SimulationFailedException>(static () => Simulation.CheckAsync(
            static async simulation =>
            {
                simulation.AddHost("bad", static async host =>
                {
                    await Task.Delay(TimeSpan.FromSeconds(1), host.Time);
                    throw new InvalidDataException("no such luck");
                });
                await simulation.Delay(TimeSpan.FromSeconds(2));
            },
            seeds: 1));

        Assert.Contains("the code of bad threw InvalidDataException: no such luck", failed.Message, StringComparison.Ordinal);
    }
}
