using Faultline.Workbench;
using Faultline.Workbench.Runs;

namespace Faultline.App.Commands;

/// <summary>The option <c>--host</c>.</summary>
internal static class HostOption
{
    /// <summary>Finds a node or a client by either of its names.</summary>
    /// <exception cref="BadInputException">The run has no such host.</exception>
    public static NodeId Find(RunSetup setup, string name)
    {
        const int most = 12;
        NodeId[] all = [.. setup.Cluster.Nodes, .. setup.Cluster.Clients];
        var some = string.Join(", ", all.Take(most).Select(setup.Naming.NameOf))
            + (all.Length > most ? " and so on" : "");
        return setup.Naming.Find(name) is { } host && all.Contains(host)
            ? host
            : throw new BadInputException($"--host cannot be \"{name}\": write one of {some}");
    }
}
