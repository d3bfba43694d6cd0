using System.Net;
using System.Net.Sockets;
using System.Text;
using Faultline.Model.Messages;
using Faultline.Model.Nodes;
using Faultline.Programs.Guests;
using Faultline.Programs.Supervision;
using Faultline.Simulation.Worlds;
#pragma warning disable CS0618 // Released programs use these types.

namespace Faultline.Programs.Tests.Tcp;

/// <summary>A world of somebody else can still give programs a network of its own.</summary>
[Slow]
public sealed class GuestNetworkTests
{
    private const string Program = """
        from socket import *
        listener, udp = create_server(("", 80)), socket(type=SOCK_DGRAM)
        udp.bind(("", 53))
        peer, address = listener.accept()
        print(address, peer.recv(9), udp.recvfrom(9), socket().connect_ex(("10.7.7.7", 81)))
        udp.sendto(b"pong", ("10.7.7.7", 54))
        create_connection(("10.7.7.7", 80)).send(b"out")
        """;

    [Fact]
    public async Task Connections_and_datagrams_go_both_ways()
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null || !File.Exists("/usr/bin/python3"), "no python3 or tracer");
        var (python, host) = (new ProgramOptions("/usr/bin/python3") { Arguments = ["-c", Program] }, NodeId.Node(1));
        var world = new World(new WorldOptions
        {
            Seed = 1,
            Cluster = new ProgramCluster { Nodes = [python] }.Hosts,
            CreateNode = static _ => new ProgramNode(static () => { }),
            Codec = MessageCodec.Combine(),
        });
        var (network, output, from) = (new Outside(world), new StringBuilder(), IPEndPoint.Parse("10.7.7.7:999"));
        using var programs = new GuestPrograms(world, network, written => output.Append(Encoding.UTF8.GetString(written.Content.Span)));
        programs.Start(host, python, names: "", code => network.Seen.Add($"exit {code}"));
        world.RunUntil(TimeSpan.FromSeconds(1));

        Assert.Null(programs.Connect(host, 81, from));
        await programs.Connect(host, 80, from)!.WriteAsync("in"u8.ToArray(), TestContext.Current.CancellationToken);
        programs.Receive(host, 53, from, "ping"u8.ToArray());
        world.RunUntil(TimeSpan.FromSeconds(2));

        Assert.Equal("('10.7.7.7', 999) b'in' (b'ping', ('10.7.7.7', 999)) 111\n", output.ToString());
        Assert.Equal("out", await new StreamReader(network.Accepted!).ReadToEndAsync(TestContext.Current.CancellationToken));
        Assert.Equal(
            ["close 53", "close 80", "exit 0", "open 53 False", "open 80 True", "pong from 53 to 10.7.7.7:54"],
            network.Seen.Order(StringComparer.Ordinal));
    }

    private sealed class Outside(World world) : GuestNetwork
    {
        public List<string> Seen { get; } = [];

        public GuestStream? Accepted { get; private set; }

        public override void Run(NodeId host, TimeSpan time, Action action) => world.At(time, "outside", action);

        public override void Connect(NodeId host, IPEndPoint address, GuestRequest request)
        {
            if (address.Port == 80) Accepted = request.Accept();
            else request.Refuse(SocketError.ConnectionRefused);
        }

        public override void Send(NodeId host, int port, IPEndPoint address, ReadOnlyMemory<byte> content) =>
            Seen.Add($"{Encoding.UTF8.GetString(content.Span)} from {port} to {address}");

        public override void Open(NodeId host, int port, bool isStream) => Seen.Add($"open {port} {isStream}");

        public override void Close(NodeId host, int port, bool isStream) => Seen.Add($"close {port}");
    }
}
