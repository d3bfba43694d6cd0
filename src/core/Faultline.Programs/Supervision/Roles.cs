using Faultline.Programs.Machines;
using Faultline.Simulation.Moments;
using Faultline.Simulation.Tracing;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Supervision;

/// <summary>
/// Tells the world what faults wait for or aim at: which node leads, and that a host has printed a text.
/// </summary>
/// <param name="world">The world.</param>
/// <param name="nodes">The programs of the nodes.</param>
internal sealed class Roles(World world, IReadOnlyList<ProgramOptions> nodes)
{
    private readonly string[] _texts =
    [
        .. world.Plan.Faults.Select(static fault => fault.When).Where(static moment => moment?.Event == Moment.Prints)
            .Select(static moment => moment!.Type!).Distinct(),
    ];

    private readonly OutputLines _lines = new();

    /// <summary>Takes what a program has written.</summary>
    public void Hear(ProgramOutput output)
    {
        var leader = output.Host.IsClient ? null : nodes[output.Host.Number - 1].LeaderText;
        if (leader is null && _texts.Length == 0) return;
        foreach (var line in _lines.Add(output))
        {
            if (leader is not null && line.Contains(leader, StringComparison.Ordinal))
                Tell(output.Host, new NodeEvent(NodeEventKind.BecameLeader));
            foreach (var text in _texts.Where(text => line.Contains(text, StringComparison.Ordinal)))
                Tell(output.Host, Moment.EventOfPrinting(text));
        }
    }

    /// <summary>Asks a node that has started, once a second, whether it leads.</summary>
    public void Watch(Supervisor node)
    {
        if (node.Version.LeaderCommand is not { } command) return;
        var hasLed = false;
        node.Poll(command, Machine.Second, leads =>
        {
            if (leads && !hasLed) Tell(node.Id, new NodeEvent(NodeEventKind.BecameLeader));
            hasLed = leads;
            return true;
        });
    }

    private void Tell(NodeId host, NodeEvent said)
    {
        world.Observers.Said(host, said);
        world.Observers.Tell(TraceKind.Said, host, what: said);
    }
}
