using System.Net.Sockets;
using Faultline.Model.Randomness;
using Faultline.Simulation.Faults;
using Faultline.Testing.Hosts;
using Faultline.Testing.Networks;

namespace Faultline.Testing.Tests.Networks;

/// <summary>The effects of a bad network on streams, measured by their duration.</summary>
[Slow]
public sealed class LossyStreamTests
{
    private const int Bytes = 1_000_000;

    [Fact]
    public Task A_connection_is_asked_for_again_until_somebody_answers() => Simulation.CheckAsync(
        static async simulation =>
        {
            var echo = simulation.AddHost("echo", StreamTests.EchoAsync);
            var client = simulation.AddClient();
            simulation.Partition(echo);
            await simulation.Delay(TimeSpan.FromSeconds(1));
            var opening = client.ConnectAsync("echo", 7);
            await simulation.Delay(TimeSpan.FromSeconds(5));
            simulation.Heal();

            await using var stream = await opening;

            // Sent at 0, 1, 3 and 7 s.
            Assert.InRange(simulation.Now.TotalSeconds, 8, 8.1);
        },
        seeds: 4);

    [Fact]
    public Task What_is_lost_is_sent_again_long_before_the_timeout() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.Options = simulation.Options with
            {
                Plan = new FaultPlan([new LossFault { Start = TimeSpan.Zero, End = TimeSpan.FromHours(1), Chance = Chance.Percent(5) }]),
                Streams = new StreamOptions { LeastTimeout = TimeSpan.FromSeconds(30) },
            };
            var read = 0;
            simulation.AddHost("sink", host => SinkAsync(host, count => read += count));
            var client = simulation.AddClient();
            await using var stream = await client.ConnectAsync("sink", 9);

            await stream.WriteAsync(new byte[Bytes]);
            while (read < Bytes - (64 * 1024)) await simulation.Delay(TimeSpan.FromMilliseconds(10));

            // About 35 of 690 segments are lost. Only one whose retransmission is lost as well waits for the timeout of 30 s.
            Assert.InRange(simulation.Now.TotalSeconds, 0, 250);
        },
        seeds: 4);

    [Fact]
    public Task A_slow_reader_sets_the_pace() => Simulation.CheckAsync(
        static async simulation =>
        {
            var done = TimeSpan.Zero;
            simulation.AddHost("slow", async host =>
            {
                using var listener = host.Listen(9);
                await using var stream = (await listener.AcceptAsync())!;
                var buffer = new byte[10_000];
                for (var i = 0; i < Bytes / buffer.Length; i++)
                {
                    await Task.Delay(TimeSpan.FromMilliseconds(100), host.Time);
                    await stream.ReadExactlyAsync(buffer);
                }

                done = simulation.Now;
            });
            var client = simulation.AddClient();
            await using var stream = await client.ConnectAsync("slow", 9);

            await stream.WriteAsync(new byte[Bytes]);
            while (done == TimeSpan.Zero) await simulation.Delay(TimeSpan.FromSeconds(1));

            Assert.InRange(done.TotalSeconds, 10, 10.1);
        },
        seeds: 4);

    [Fact]
    public Task A_writer_asks_for_room_where_nobody_tells_it_that_there_is_some() => Simulation.CheckAsync(
        static async simulation =>
        {
            var read = 0;
            var slow = simulation.AddHost("slow", async host =>
            {
                using var listener = host.Listen(9);
                var stream = (await listener.AcceptAsync())!;
                await Task.Delay(TimeSpan.FromSeconds(20), host.Time);
                var buffer = new byte[100_000];
                while (await stream.ReadAsync(buffer) is > 0 and var count) read += count;
            });
            var client = simulation.AddClient();
            await using var stream = await client.ConnectAsync("slow", 9);
            var writing = stream.WriteAsync(new byte[200_000]).AsTask();

            await simulation.Delay(TimeSpan.FromSeconds(19));
            simulation.Partition(slow);
            await simulation.Delay(TimeSpan.FromSeconds(3));
            simulation.Heal();
            await writing;
            await simulation.Delay(TimeSpan.FromSeconds(1));

            Assert.Equal(200_000, read);
            Assert.InRange(simulation.Now.TotalSeconds, 22, 60);
        },
        seeds: 4);

    [Fact]
    public Task One_who_comes_back_on_the_same_port_is_a_new_one() => Simulation.CheckAsync(
        static async simulation =>
        {
            var answers = new List<int>();
            simulation.AddHost("echo", StreamTests.EchoAsync);
            var caller = simulation.AddHost("caller", async host =>
            {
                await using var stream = await host.ConnectAsync("echo", 7);
                await stream.WriteAsync(new byte[] { (byte)host.Starts });
                var answer = new byte[1];
                await stream.ReadExactlyAsync(answer);
                answers.Add(answer[0]);
                await Task.Delay(Timeout.Infinite);
            });

            await simulation.Delay(TimeSpan.FromSeconds(1));
            simulation.LosePower(caller);
            await simulation.Delay(TimeSpan.FromSeconds(1));
            simulation.Restart(caller);
            await simulation.Delay(TimeSpan.FromSeconds(1));

            Assert.Equal([1, 2], answers);
        },
        seeds: 4);

    [Fact]
    public Task Who_closes_without_reading_resets_and_so_does_who_gets_more_after_that() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddHost("rude", static async host =>
            {
                using var listener = host.Listen(9);
                while (await listener.AcceptAsync() is { } stream)
                {
                    await Task.Delay(TimeSpan.FromSeconds(1), host.Time);
                    await stream.DisposeAsync();
                }
            });
            var client = simulation.AddClient();
            await using var unread = await client.ConnectAsync("rude", 9);
            await unread.WriteAsync(new byte[10]);
            var reset = await Assert.ThrowsAsync<IOException>(() => unread.ReadAsync(new byte[1]).AsTask());

            await using var late = await client.ConnectAsync("rude", 9);
            Assert.Equal(0, await late.ReadAsync(new byte[1]));
            await late.WriteAsync(new byte[10]);
            await simulation.Delay(TimeSpan.FromSeconds(1));
            var gone = await Assert.ThrowsAsync<IOException>(() => late.WriteAsync(new byte[10]).AsTask());

            Assert.Equal(SocketError.ConnectionReset, ((SocketException)reset.InnerException!).SocketErrorCode);
            Assert.Equal(SocketError.Shutdown, ((SocketException)gone.InnerException!).SocketErrorCode);
        },
        seeds: 4);

    private static async Task SinkAsync(SimulatedHost host, Action<int> read)
    {
        using var listener = host.Listen(9);
        var stream = (await listener.AcceptAsync())!;
        var buffer = new byte[100_000];
        while (await stream.ReadAsync(buffer) is > 0 and var count) read(count);
    }
}
