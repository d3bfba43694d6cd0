using Faultline.Workbench;
using Faultline.Workbench.Scenarios;

namespace Faultline.App.Commands;

/// <summary>The option <c>--host</c>.</summary>
internal static class HostOption
{
    /// <summary>Finds a node or a client by either of its names.</summary>
    /// <exception cref="BadInputException">The run has no such host.</exception>
    public static NodeId Find(Cluster hosts, HostNaming naming, string name)
    {
        const int most = 12;
        NodeId[] all = [.. hosts.Nodes, .. hosts.Clients];
        var some = string.Join(", ", all.Take(most).Select(naming.NameOf))
            + (all.Length > most ? " and so on" : "");
        return naming.Find(name) is { } host && all.Contains(host)
            ? host
            : throw new BadInputException($"--host cannot be \"{name}\": write one of {some}");
    }
}
