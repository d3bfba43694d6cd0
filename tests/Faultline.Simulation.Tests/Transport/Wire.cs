using Faultline.Model.Nodes;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Tests.Nodes;
using Faultline.Simulation.Transport;
using Faultline.Simulation.Worlds;
using static Faultline.Simulation.Tests.Nodes.TestWorld;

namespace Faultline.Simulation.Tests.Transport;

/// <summary>A connection from n1 to n2, which is open after a second.</summary>
internal sealed class Wire
{
    public Wire(ulong seed, params Fault[] faults)
    {
        World = new World(Options(2, static _ => new ScriptedNode()) with
        {
            Seed = seed,
            Codec = IpPacket.Codec,
            Latency = LatencyDistribution.Default,
            Plan = new FaultPlan(faults),
        });
        var (listener, address) = (Socket(N2), Endpoint.OfV4(NetworkStack.FirstAddressOf(N2), 80));
        listener.Bind(address);
        listener.Listen(backlog: 1);
        Client = Socket(N1);
        Client.Connect(N2, Endpoint.OfV4(NetworkStack.FirstAddressOf(N1), 0).Address, address);
        Pass(Ms(1000));
        Server = listener.Accept()!;
    }

    public World World { get; }

    public TcpSocket Client { get; }

    public TcpSocket Server { get; }

    /// <summary>Sends what calls have left, and lets time pass.</summary>
    public void Pass(TimeSpan time)
    {
        NetworkStack.Of(World, N1).Flush();
        NetworkStack.Of(World, N2).Flush();
        World.RunUntil(World.Now + time);
        Assert.Null(World.Finding);
    }

    private TcpSocket Socket(NodeId host) => new(NetworkStack.Of(World, host), new TcpOptions());
}
