using Faultline.Model.Operations;
using Faultline.Workbench.Clusters;
using Faultline.Workbench.Objectives;

namespace Faultline.Workbench.Files;

/// <summary>The JSON output of <c>cluster status --json</c>.</summary>
/// <param name="System">The name of the system.</param>
/// <param name="CanServe">Whether clients can read and write, as far as the nodes know.</param>
/// <param name="Findings">The detected problems, one sentence each.</param>
/// <param name="Nodes">The nodes.</param>
public sealed record ClusterSummary(string System, bool CanServe, IReadOnlyList<string> Findings, IReadOnlyList<NodeSummary> Nodes)
{
    /// <summary>The results of the objectives since the nodes' start; absent if none were requested.</summary>
    public IReadOnlyList<ObjectiveSummary>? Objectives { get; init; }

    /// <summary>Creates the summary of a cluster.</summary>
    /// <param name="view">The status of the cluster.</param>
    /// <returns>The summary.</returns>
    public static ClusterSummary From(ClusterView view) => new(
        view.System.Name, view.CanServe && !view.RefusesWrites, view.Findings, [.. view.Nodes.Select(static node => new NodeSummary(
            node.Node.ToString(), node.State, node.Process, node.Details?.CommitIndex, node.Status?.DiskBytes, node.Details?.DiskFree,
            node.Role)
        {
            Address = node.Address,
            UpSeconds = node.Status is { } status ? status.UpTicks / TimeSpan.TicksPerSecond : null,
            Reaches = node.Status is { } reached ? [.. reached.Reached.Select(static other => other.ToString())] : null,
        })]);
}

/// <summary>The status of a node.</summary>
/// <param name="Node">The name of the node.</param>
/// <param name="State"><c>leads</c>, <c>runs</c>, <c>no answer</c> or <c>down</c>.</param>
/// <param name="Process">The process id, if this command started it.</param>
/// <param name="CommitIndex">The highest log index up to which it knows all entries to be decided.</param>
/// <param name="DiskBytes">The size of its files.</param>
/// <param name="DiskFreeBytes">The number of free bytes on its disk.</param>
/// <param name="Role">Whether it is a voter or a learner.</param>
public sealed record NodeSummary(
    string Node, string State, int? Process, long? CommitIndex, long? DiskBytes, long? DiskFreeBytes, MemberRole Role)
{
    /// <summary>The address at which it listens.</summary>
    public string Address { get; init; } = "";

    /// <summary>The seconds since its process started.</summary>
    public long? UpSeconds { get; init; }

    /// <summary>The nodes to which it is connected.</summary>
    public IReadOnlyList<string>? Reaches { get; init; }
}
