using System.Net;

namespace Faultline.Testing.Hosts;

/// <summary>Gives hosts new addresses. At each address that one has left there is a host that never answers.</summary>
/// <param name="simulation">The simulation.</param>
internal sealed class HostMoves(Simulation simulation)
{
    /// <summary>The number of the first of these hosts. They are not part of the world.</summary>
    private const int FirstVacant = 1 << 16;

    private readonly List<SimulatedHost> _vacant = [];

    /// <summary>The hosts at the addresses that have been left.</summary>
    public IReadOnlyList<SimulatedHost> Vacant => _vacant;

    /// <summary>Whether packets to a host are lost because it only stands for an address that has been left.</summary>
    public static bool IsVacant(NodeId host) => !host.IsClient && host.Number >= FirstVacant;

    /// <summary>Moves a host that is down.</summary>
    public void Move(SimulatedHost host)
    {
        Invariant.Holds(!host.IsUp, $"a host moves while it is down: {host.Name} is up");
        var id = NodeId.Node(FirstVacant + _vacant.Count);
        _vacant.Add(new SimulatedHost(simulation, id, host.Name, main: null) { Address = host.Address });
        host.Address = new IPAddress([10, 2, (byte)(_vacant.Count >> 8), (byte)(_vacant.Count & 0xFF)]);
        foreach (var other in simulation.Hosts) other.Running?.Network.Strand(host.Id);
    }
}
