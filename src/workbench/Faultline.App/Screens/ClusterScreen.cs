using System.Globalization;
using Faultline.Model.Operations;
using Faultline.Workbench.Clusters;
using Faultline.Workbench.Runs;

namespace Faultline.App.Screens;

/// <summary>A real cluster, in the terminal.</summary>
internal static class ClusterScreen
{
    public static void Show(LocalCluster cluster, ClusterView view)
    {
        Terminal.Line($"{view.System.Name} in {cluster.Folder}");
        var table = new PlainTable("node", "state", "address", "process", "up", "reaches", "index", "disk");
        foreach (var node in view.Nodes) table.Add(Row(node));
        table.Write();
        foreach (var finding in view.Findings) Terminal.Line($"  {finding}", Terminal.Warning);
        if (cluster.Nodes.Any(node => File.Exists(cluster.LogOf(node))))
            Terminal.Line($"  logs {Path.Combine(cluster.Folder, "n*.log")}");
        if (!view.CanServe) return;
        var example = RealClients.Serves(view.System) ? "kv put a 1" : "load";
        Terminal.Line($"  try  {ThisProgram.Command} {example} --data {cluster.Folder}");
    }

    private static Cell[] Row(NodeView node) =>
    [
        node.Node.ToString(),
        node.Role == MemberRole.Learner ? $"{node.State}, learner" : node.State,
        node.Address,
        Cell.Number(node.Process?.ToString(CultureInfo.InvariantCulture) ?? ""),
        Cell.Number(node.Status is { } up
            ? Figures.Duration(TimeSpan.FromSeconds(Math.Max(1, up.UpTicks / TimeSpan.TicksPerSecond))) : ""),
        node.Status is { } status ? string.Join(" ", status.Reached) : "",
        Cell.Number(node.Details is { CommitIndex: > 0 } details ? Figures.Count(details.CommitIndex) : ""),
        Cell.Number(node.Status is { } disk
            ? string.Create(CultureInfo.InvariantCulture, $"{disk.DiskBytes / 1048576.0:N1} MiB") : ""),
    ];
}
