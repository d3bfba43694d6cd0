using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Searches;

/// <summary>
/// Whether users can expect their objectives to be met: at no time do faults strike more nodes than the system can lose for good.
/// </summary>
internal static class Disturbance
{
    public static bool IsTolerated(RunSetup setup)
    {
        var most = setup.System.Tolerates(setup.Cluster).LostNodes;
        var faults = setup.Plan.Faults;

        // Most nodes are struck at once when one of the faults has just begun.
        return faults.All(begun => faults
            .Where(fault => fault.Start <= begun.Start && (fault.Forever || fault.End > begun.Start))
            .SelectMany(fault => StruckBy(fault, setup)).Distinct().Count() <= most);
    }

    /// <summary>The hosts that a fault affects. Faults of links and of whole networks may affect all of them.</summary>
    private static IEnumerable<NodeId> StruckBy(Fault fault, RunSetup setup) =>
        fault is HostFault { Nodes: var nodes } ? nodes : setup.Hosts.Nodes;
}
