using System.Net;
using System.Net.Sockets;
using System.Text;
using Faultline.Testing.Hosts;

namespace Faultline.Testing.Tests.Networks;

/// <summary>The framework's own sockets, name resolution and HTTP clients reach the simulated hosts, unmodified.</summary>
[Slow]
public sealed class SocketTests
{
    /// <summary>The actions of a client with a host "server", which depend on the seed.</summary>
    private static readonly Func<SimulatedHost, Task>[] Codes =
    [
        static _ =>
        {
            using var tcp = new TcpClient("server", 7);
            using var stream = tcp.GetStream();
            stream.ReadTimeout = 500;
            Assert.Throws<IOException>(() => stream.ReadByte());
            stream.Write("hello"u8);
            Assert.Equal("hello", Read(stream, 5));
            tcp.Client.Shutdown(SocketShutdown.Send);
            Assert.Equal(-1, stream.ReadByte());
            return Task.CompletedTask;
        },
        static async _ =>
        {
            using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync("server", 7);
            byte[] sent = [.. Enumerable.Range(0, 1_000_000).Select(static i => (byte)(i % 251))];
            var sending = socket.SendAsync(sent);
            var received = new byte[sent.Length];
            for (var count = 0; count < received.Length;)
                count += await socket.ReceiveAsync(received.AsMemory(count));
            Assert.Equal(sent.Length, await sending);
            Assert.Equal(sent, received);
            Assert.Equal(7, ((IPEndPoint)socket.RemoteEndPoint!).Port);
        },
        static async _ =>
        {
            var refused = await Assert.ThrowsAsync<SocketException>(static () => new TcpClient().ConnectAsync("server", 8));
            Assert.Equal(SocketError.ConnectionRefused, refused.SocketErrorCode);
            Assert.Equal(SocketError.ConnectionRefused, Assert.Throws<SocketException>(static () => new TcpClient("server", 8)).SocketErrorCode);
        },
        static async _ =>
        {
            using var udp = new UdpClient();
            udp.Send("hello"u8, "server", 7);
            IPEndPoint? from = null;
            Assert.Equal("hello"u8.ToArray(), udp.Receive(ref from));
            await udp.SendAsync("again"u8.ToArray(), "server", 7);
            Assert.Equal("again"u8.ToArray(), (await udp.ReceiveAsync()).Buffer);
            Assert.Equal(7, from!.Port);
        },
        static async client =>
        {
            // Within one host, as services and their helpers do.
            using var listener = new TcpListener(IPAddress.Loopback, 0);
            listener.Start();
            var accepting = listener.AcceptTcpClientAsync();
            using var one = new TcpClient("localhost", ((IPEndPoint)listener.LocalEndpoint).Port);
            using var other = await accepting;
            one.GetStream().Write("hello"u8);
            Assert.Equal("hello", Read(other.GetStream(), 5));
            Assert.Equal(one.Client.LocalEndPoint!.ToString()!.Split(':')[^1], other.Client.RemoteEndPoint!.ToString()!.Split(':')[^1]);
            Assert.Equal(client.Name, Dns.GetHostName());
            Assert.Equal(client.Name, Environment.MachineName);
            Assert.Equal(client.Simulation.Hosts.Single(static host => host.Name == "server").Address, (await Dns.GetHostAddressesAsync("server")).Single());
        },
        static async _ =>
        {
            using var http = new HttpClient();
            for (var i = 0; i < 3; i++) Assert.Equal("hello", await http.GetStringAsync("http://web/"));
        },
        static async _ =>
        {
            // A pending read ends with the socket.
            using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            socket.Connect("server", 7);
            var reading = Task.Run(() => socket.Receive(new byte[1]));
            await Task.Delay(10);
            socket.Dispose();
            await Assert.ThrowsAsync<SocketException>(() => reading);
        },
    ];

    [Fact]
    public Task Unmodified_code_talks_over_the_simulated_network_and_two_processes_do_the_same() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddHost("server", static _ => Task.WhenAll(EchoAsync(), EchoDatagramsAsync()));
            simulation.AddWebHost("web", static builder =>
            {
                var app = builder.Build();
                Microsoft.AspNetCore.Builder.EndpointRouteBuilderExtensions.MapGet(app, "/", static () => "hello");
                return app;
            });
            var isDone = false;
            simulation.AddHost("client", async host =>
            {
                await Task.Delay(10);
                await Codes[(simulation.Options.Seed - 1) % (ulong)Codes.Length](host);
                isDone = true;
            });
            await simulation.Delay(TimeSpan.FromMinutes(1));
            Assert.True(isDone);
        },
        seeds: Codes.Length, twice: true);

    private static string Read(Stream stream, int count)
    {
        var bytes = new byte[count];
        stream.ReadExactly(bytes);
        return Encoding.UTF8.GetString(bytes);
    }

    private static async Task EchoAsync()
    {
        using var listener = new TcpListener(IPAddress.Any, 7);
        listener.Start();
        while (true) _ = EchoAsync(await listener.AcceptTcpClientAsync());
    }

    private static async Task EchoAsync(TcpClient client)
    {
        using (client)
        {
            try
            {
                await client.GetStream().CopyToAsync(client.GetStream());
            }
            catch (IOException)
            {
                // It was reset.
            }
        }
    }

    private static async Task EchoDatagramsAsync()
    {
        using var udp = new UdpClient(7);
        while (true)
        {
            var received = await udp.ReceiveAsync();
            await udp.SendAsync(received.Buffer, received.RemoteEndPoint);
        }
    }
}
