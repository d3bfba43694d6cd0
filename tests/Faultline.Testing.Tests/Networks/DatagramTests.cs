namespace Faultline.Testing.Tests.Networks;

[Slow]
public sealed class DatagramTests
{
    [Fact]
    public Task A_datagram_arrives_with_its_senders_name() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddHost("echo", static async host =>
            {
                using var socket = host.Bind(7);
                while (true)
                {
                    var (from, port, bytes) = await socket.ReceiveAsync();
                    socket.Send(from, port, bytes.Span);
                }
            });
            var client = simulation.AddClient("asker");

            using var socket = client.Bind();
            socket.Send("echo", 7, [1, 2, 3]);
            var (host, port, bytes) = await socket.ReceiveAsync();

            Assert.Equal(("echo", 7), (host, port));
            Assert.Equal([1, 2, 3], bytes.ToArray());
        },
        seeds: 4);

    [Fact]
    public Task What_is_cut_off_is_lost_and_what_is_held_comes_later_in_any_order() => Simulation.CheckAsync(
        static async simulation =>
        {
            var heard = new List<byte>();
            var sink = simulation.AddHost("sink", async host =>
            {
                using var socket = host.Bind(7);
                while (true) heard.Add((await socket.ReceiveAsync()).Bytes.Span[0]);
            });
            var client = simulation.AddClient();
            using var socket = client.Bind();

            simulation.Partition(sink);
            await simulation.Delay(TimeSpan.FromSeconds(1));
            socket.Send("sink", 7, [1]);
            await simulation.Delay(TimeSpan.FromSeconds(1));
            simulation.Heal();
            simulation.Hold(client, sink);
            await simulation.Delay(TimeSpan.FromSeconds(1));
            socket.Send("sink", 7, [2]);
            socket.Send("sink", 7, [3]);
            await simulation.Delay(TimeSpan.FromSeconds(1));
            Assert.Empty(heard);
            simulation.Release(client, sink);
            await simulation.Delay(TimeSpan.FromSeconds(1));

            Assert.Equal([2, 3], heard.Order().Select(static one => (int)one));
        },
        seeds: 4);
}
