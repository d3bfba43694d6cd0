using Faultline.Workbench.Binding;

namespace Faultline.Workbench.Workloads.Sending;

/// <summary>Finds the line of a log that explains a server error. No verdict depends on it.</summary>
internal static class Complaints
{
    public static string Describe(string operation, string? log) =>
        $"`{operation}` gets 500 without any fault{(log is null ? "" : $": {log}")}";

    /// <summary>Gets that line since a time, from the application rather than a dependency; null for none.</summary>
    /// <param name="branch">The run.</param>
    /// <param name="cluster">The project.</param>
    /// <param name="servers">The nodes that have served the request. The last one knows most.</param>
    /// <param name="since">When the request was sent.</param>
    public static string? Find(Branch branch, BoundCluster cluster, IEnumerable<NodeId> servers, TimeSpan since)
    {
        var nodes = servers.Reverse().Union(cluster.Programs.Hosts.Nodes)
            .OrderBy(node => cluster.SpecOf(node).IsDependency);
        var logs = branch.Run.Record.Log.Logs;
        return nodes.Select(node => logs.Symptom(node, since, branch.Session.Now)).OfType<string>().FirstOrDefault();
    }
}
