using Faultline.Simulation.Worlds;
using Faultline.Testing.Hosts;

namespace Faultline.Testing.Networks;

/// <summary>Gives a process its time to end. What a machine sends without one is up to its TCP.</summary>
internal sealed class MachineKernel : HostKernel
{
    public override IEnumerable<(NodeId To, Message Message)> OnDied(Node node) => [];

    public override TimeSpan PatienceFor(Node node) => ((HostProcess)node).Applications.Patience;

    public override Message? OnMissed(Message message) => null;
}
