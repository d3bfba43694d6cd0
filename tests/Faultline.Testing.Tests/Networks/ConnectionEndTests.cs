using System.Net;
using System.Net.Sockets;
using Faultline.Simulation.Faults;
using Faultline.Testing.Hosts;

namespace Faultline.Testing.Tests.Networks;

/// <summary>How the framework's sockets learn that a connection or a name is gone.</summary>
[Slow]
public sealed class ConnectionEndTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public Task Keep_alive_ends_a_half_open_connection_and_nothing_else_does() => Simulation.CheckAsync(
        static async simulation =>
        {
            var server = simulation.AddHost("server", ListenAsync);
            simulation.AddClient();
            await Task.Delay(Second);
            using Socket plain = await ConnectAsync(), careful = await ConnectAsync();
            careful.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
            careful.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 10);
            careful.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, 2);
            careful.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount, 3);
            var reading = plain.ReceiveAsync(new byte[1]);
            await Task.Delay(Second);

            simulation.LosePower(server);
            var error = await Assert.ThrowsAsync<SocketException>(() => careful.ReceiveAsync(new byte[1]));

            Assert.Equal(SocketError.TimedOut, error.SocketErrorCode);
            Assert.InRange(simulation.Now.TotalSeconds, 17, 17.1);
            Assert.Equal(10, careful.GetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime));
            await Task.Delay(TimeSpan.FromMinutes(30));
            Assert.False(reading.IsCompleted);
        },
        seeds: 2);

    [Fact]
    public Task A_reset_and_an_outage_of_names_strike_a_service() => Simulation.CheckAsync(
        static async simulation =>
        {
            var server = simulation.AddHost("server", ListenAsync);
            var client = simulation.AddClient();
            simulation.Options = simulation.Options with
            {
                Plan = new FaultPlan(
                [
                    new DnsOutageFault { Start = 2 * Second, End = 4 * Second, Nodes = [client.Id] },
                    new ConnectionResetFault { Start = 5 * Second, End = 7 * Second, Nodes = [server.Id] },
                ]),
            };
            await Task.Delay(3 * Second);

            Assert.Equal(SocketError.TryAgain, (await Assert.ThrowsAsync<SocketException>(ConnectAsync)).SocketErrorCode);
            await Assert.ThrowsAsync<SocketException>(() => client.ConnectAsync("server", 7));
            await using var byAddress = await client.ConnectAsync($"{server.Address}", 7);
            await Task.Delay(3 * Second);
            using var socket = await ConnectAsync();
            await socket.SendAsync(new byte[1]);
            var error = await Assert.ThrowsAsync<SocketException>(() => socket.ReceiveAsync(new byte[1]));

            Assert.Equal(SocketError.ConnectionReset, error.SocketErrorCode);
        },
        seeds: 2);

    private static async Task<Socket> ConnectAsync()
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(await Dns.GetHostAddressesAsync("server"), 7);
        return socket;
    }

    private static async Task ListenAsync(SimulatedHost host)
    {
        using var listener = host.Listen(7);
        await Task.Delay(Timeout.Infinite);
    }
}
