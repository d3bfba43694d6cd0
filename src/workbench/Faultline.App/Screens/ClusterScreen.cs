using System.Globalization;
using Faultline.Model.Operations;
using Faultline.Workbench.Clusters;
using Faultline.Workbench.Runs;
using Spectre.Console;

namespace Faultline.App.Screens;

/// <summary>A real cluster, in the terminal.</summary>
internal static class ClusterScreen
{
    public static void Show(LocalCluster cluster, ClusterView view)
    {
        AnsiConsole.MarkupLineInterpolated($"[bold]{view.System.Name}[/] in {cluster.Folder}");
        var table = Words.Table("node", "state", "address", "process", "up", "reaches", "index", "disk");
        foreach (var node in view.Nodes) table.AddRow(Row(node));
        AnsiConsole.Write(table);
        foreach (var finding in view.Findings) AnsiConsole.MarkupLineInterpolated($"  [yellow]{finding}[/]");
        if (cluster.Nodes.Any(node => File.Exists(cluster.LogOf(node))))
            AnsiConsole.MarkupLineInterpolated($"  [grey]logs[/] {Path.Combine(cluster.Folder, "n*.log")}");
        if (!view.CanServe) return;
        var example = RealClients.Serves(view.System) ? "kv put a 1" : "load";
        AnsiConsole.MarkupLineInterpolated($"  [grey]try [/] {ThisProgram.Command} {example} --data {cluster.Folder}");
    }

    private static Text[] Row(NodeView node) =>
    [
        new Text(node.Node.ToString()),
        new Text(node.Role == MemberRole.Learner ? $"{node.State}, learner" : node.State),
        new Text(node.Address),
        Words.Cell(node.Process?.ToString(CultureInfo.InvariantCulture) ?? ""),
        Words.Cell(node.Status is { } up ? new TimeSpan(up.UpTicks).ToString(@"d\.hh\:mm\:ss", CultureInfo.InvariantCulture) : ""),
        new Text(node.Status is { } status ? string.Join(" ", status.Reached) : ""),
        Words.Cell(node.Details is { CommitIndex: > 0 } details ? Figures.Count(details.CommitIndex) : ""),
        Words.Cell(node.Status is { } disk ? string.Create(CultureInfo.InvariantCulture, $"{disk.DiskBytes / 1048576.0:N1} MiB") : ""),
    ];
}
