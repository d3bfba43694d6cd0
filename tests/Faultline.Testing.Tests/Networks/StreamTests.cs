using System.Net.Sockets;
using System.Text;
using Faultline.Simulation.Faults;
using Faultline.Testing.Hosts;
using Faultline.Testing.Networks;

namespace Faultline.Testing.Tests.Networks;

[Slow]
public sealed class StreamTests
{
    private static readonly string[] Network = ["loss", "duplication", "reordering", "corruption", "slow-links", "partition"];

    [Fact]
    public Task What_is_written_is_read_at_the_other_end() => Simulation.CheckAsync(static async simulation =>
    {
        simulation.AddHost("echo", EchoAsync);
        var client = simulation.AddClient();

        await using var stream = await client.ConnectAsync("echo", 7);
        await stream.WriteAsync("hello"u8.ToArray());
        var answer = new byte[5];
        await stream.ReadExactlyAsync(answer);

        Assert.Equal("hello", Encoding.UTF8.GetString(answer));
        Assert.InRange(simulation.Now.TotalMilliseconds, 1, 10);
    }, seeds: 4);

    [Fact]
    public Task A_stream_survives_loss_copies_reordering_and_damage() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.Options = simulation.Options with { Faults = FaultKinds.All.Where(static kind => Network.Contains(kind.Name)).ToArray() };
            simulation.AddHost("echo", EchoAsync);
            var client = simulation.AddClient();
            var sent = new byte[300_000];
            for (var i = 0; i < sent.Length; i++) sent[i] = (byte)client.Random.Below(256);

            await using var stream = await client.ConnectAsync("echo", 7);
            var received = new byte[sent.Length];
            var reading = stream.ReadExactlyAsync(received).AsTask();
            for (var i = 0; i < sent.Length; i += 10_000)
            {
                await stream.WriteAsync(sent.AsMemory(i, 10_000));
                await simulation.Delay(TimeSpan.FromSeconds(1));
            }

            await reading;
            Assert.Equal(sent, received);
        },
        seeds: 4);

    [Fact]
    public Task A_writer_waits_for_a_reader_that_does_not_read() => Simulation.CheckAsync(
        static async simulation =>
        {
            var read = 0;
            simulation.AddHost("slow", async host =>
            {
                using var listener = host.Listen(9);
                var stream = (await listener.AcceptAsync())!;
                await Task.Delay(TimeSpan.FromSeconds(600), host.Time);
                var buffer = new byte[10_000];
                while (await stream.ReadAsync(buffer) is > 0 and var count) read += count;
            });
            var client = simulation.AddClient();

            await using var stream = await client.ConnectAsync("slow", 9);
            var written = 0;
            var writing = WriteAsync();
            await simulation.Delay(TimeSpan.FromSeconds(500));
            var before = written;
            await writing;
            await simulation.Delay(TimeSpan.FromSeconds(200));

            // One buffer at each end, of which the writer's may be up to a third empty.
            Assert.InRange(before, (2 * 64 - 22) * 1024, 2 * 64 * 1024 + 1000);
            Assert.Equal(1_000_000, read);

            async Task WriteAsync()
            {
                for (; written < 1_000_000; written += 1000) await stream.WriteAsync(new byte[1000]);
                stream.CompleteWriting();
            }
        },
        seeds: 4);

    [Fact]
    public Task Nobody_listens() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddHost("quiet", static host => Task.Delay(Timeout.Infinite));
            var client = simulation.AddClient();

            var refused = await Assert.ThrowsAsync<SocketException>(() => client.ConnectAsync("quiet", 7));
            var unknown = await Assert.ThrowsAsync<SocketException>(() => client.ConnectAsync("nobody", 7));

            Assert.Equal(SocketError.ConnectionRefused, refused.SocketErrorCode);
            Assert.Equal(SocketError.HostNotFound, unknown.SocketErrorCode);
        },
        seeds: 4);

    [Fact]
    public Task A_crash_closes_streams_and_refuses_new_ones_until_the_restart() => Simulation.CheckAsync(
        static async simulation =>
        {
            var echo = simulation.AddHost("echo", EchoAsync);
            var client = simulation.AddClient();
            await using var stream = await client.ConnectAsync("echo", 7);
            await stream.WriteAsync(new byte[1]);
            await stream.ReadExactlyAsync(new byte[1]);
            await simulation.Delay(TimeSpan.FromSeconds(1));

            simulation.Crash(echo);
            var read = await stream.ReadAsync(new byte[1]);
            var refused = await Assert.ThrowsAsync<SocketException>(() => client.ConnectAsync("echo", 7));
            simulation.Restart(echo);
            await simulation.Delay(TimeSpan.FromMilliseconds(1));
            await using var again = await client.ConnectAsync("echo", 7);

            Assert.Equal(0, read);
            Assert.Equal(SocketError.ConnectionRefused, refused.SocketErrorCode);
            Assert.Equal(2, echo.Starts);
        },
        seeds: 4);

    [Fact]
    public Task A_loss_of_power_leaves_streams_half_open_until_the_restart() => Simulation.CheckAsync(
        static async simulation =>
        {
            var echo = simulation.AddHost("echo", EchoAsync);
            var client = simulation.AddClient();
            await using var stream = await client.ConnectAsync("echo", 7);
            var reading = stream.ReadExactlyAsync(new byte[1]).AsTask();

            simulation.LosePower(echo);
            await stream.WriteAsync(new byte[1]);
            await simulation.Delay(TimeSpan.FromMinutes(1));
            Assert.False(reading.IsCompleted);
            simulation.Restart(echo);

            var reset = await Assert.ThrowsAsync<IOException>(() => reading);
            Assert.Equal(SocketError.ConnectionReset, ((SocketException)reset.InnerException!).SocketErrorCode);
        },
        seeds: 4);

    [Fact]
    public Task A_partition_stops_a_stream_and_healing_lets_it_go_on() => Simulation.CheckAsync(
        static async simulation =>
        {
            var echo = simulation.AddHost("echo", EchoAsync);
            var client = simulation.AddClient();
            await using var stream = await client.ConnectAsync("echo", 7);

            simulation.Partition(echo);
            await stream.WriteAsync(new byte[1]);
            var reading = stream.ReadExactlyAsync(new byte[1]).AsTask();
            await simulation.Delay(TimeSpan.FromSeconds(30));
            Assert.False(reading.IsCompleted);
            simulation.Heal();

            await reading;
            Assert.InRange(simulation.Now.TotalSeconds, 30, 62);
        },
        seeds: 4);

    [Fact]
    public Task What_is_cut_off_for_too_long_is_given_up() => Simulation.CheckAsync(
        static async simulation =>
        {
            var echo = simulation.AddHost("echo", EchoAsync);
            var client = simulation.AddClient();
            await using var stream = await client.ConnectAsync("echo", 7);

            simulation.Partition(echo);
            await stream.WriteAsync(new byte[1]);
            var opening = client.ConnectAsync("echo", 7);
            var unanswered = await Assert.ThrowsAsync<SocketException>(() => opening);
            var opened = simulation.Now;
            var gone = await Assert.ThrowsAsync<IOException>(() => stream.ReadExactlyAsync(new byte[1]).AsTask());

            Assert.Equal(SocketError.TimedOut, unanswered.SocketErrorCode);
            Assert.InRange(opened.TotalSeconds, 127, 260);
            Assert.Equal(SocketError.TimedOut, ((SocketException)gone.InnerException!).SocketErrorCode);
            Assert.InRange(simulation.Now.TotalSeconds, 924, 1100);
        },
        seeds: 3);

    [Fact]
    public Task Half_of_a_stream_can_be_closed() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddHost("counter", static async host =>
            {
                using var listener = host.Listen(9);
                await using var stream = (await listener.AcceptAsync())!;
                var (total, buffer) = (0, new byte[100]);
                while (await stream.ReadAsync(buffer) is > 0 and var count) total += count;
                await stream.WriteAsync(BitConverter.GetBytes(total));
            });
            var client = simulation.AddClient();

            await using var stream = await client.ConnectAsync("counter", 9);
            await stream.WriteAsync(new byte[12_345]);
            stream.CompleteWriting();
            var answer = new byte[4];
            await stream.ReadExactlyAsync(answer);

            Assert.Equal(12_345, BitConverter.ToInt32(answer));
            Assert.Equal(0, await stream.ReadAsync(answer));
        },
        seeds: 4);

    internal static async Task EchoAsync(SimulatedHost host)
    {
        using var listener = host.Listen(7);
        while (await listener.AcceptAsync() is { } stream) _ = ServeAsync(stream);
    }

    private static async Task ServeAsync(SimulatedStream stream)
    {
        await using var opened = stream;
        var buffer = new byte[4096];
        while (await stream.ReadAsync(buffer) is > 0 and var count) await stream.WriteAsync(buffer.AsMemory(0, count));
    }
}
