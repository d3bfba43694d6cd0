using System.Text.Json.Nodes;
using Faultline.Web.Pages;
using Faultline.Workbench;
using Faultline.Workbench.Clusters;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Faultline.Web.Hosting;

/// <summary>A real cluster on this machine: its state, and the actions on its processes.</summary>
internal sealed class ClusterEndpoints(ClusterAccess access)
{
    private int _isBusy;

    public void Map(IEndpointRouteBuilder app)
    {
        app.Get("/cluster", static context => context.PageAsync<ClusterPage>());
        app.GetJson("/cluster/state", StateAsync);
        app.PostJson("/cluster/nodes/{node}/{action}", ActAsync);
    }

    private async Task<JsonObject> StateAsync(HttpContext context)
    {
        if (!LocalCluster.IsIn(access.Folder))
        {
            return new JsonObject
            {
                ["missing"] = $"There is no cluster in {access.Folder}. "
                    + "Start one with `faultline cluster up kv-paxos`; this page then shows it.",
            };
        }

        using var cluster = LocalCluster.Open(access.Folder);
        var view = await ClusterView.OfAsync(cluster, context.RequestAborted).ConfigureAwait(false);
        return new JsonObject
        {
            ["system"] = view.System.Name,
            ["canServe"] = view.CanServe,
            ["findings"] = Answers.Lines(view.Findings),
            ["nodes"] = new JsonArray([.. view.Nodes.Select(static node => new JsonObject
            {
                ["name"] = node.Node.ToString(),
                ["state"] = node.State,
                ["index"] = node.Details?.CommitIndex ?? 0,
                ["messages"] = node.Status?.MessagesSent ?? 0,
                ["cut"] = Answers.Lines(node.Cut.Select(static other => other.ToString())),
            })]),
        };
    }

    private async Task<JsonObject> ActAsync(HttpContext context)
    {
        var stop = context.RequestAborted;
        using var cluster = LocalCluster.Open(access.Folder);
        if (!NodeId.TryParse(context.Part("node"), out var node) || !cluster.Nodes.Contains(node))
            throw new BadInputException("There is no such node in this cluster.");
        if (Interlocked.Exchange(ref _isBusy, 1) == 1)
            throw new BadInputException("Another change is under way: try again when it is done.");
        try
        {
            var action = context.Part("action") switch
            {
                "crash" => Task.Run(() => cluster.Kill([node]), stop),
                "pause" => Task.Run(() => cluster.Pause([node]), stop),
                "resume" => Task.Run(() => cluster.Resume([node]), stop),
                "start" when access.Command.Count > 0 => cluster.StartAsync(access.Command, [node], stop),
                "isolate" => cluster.PartitionAsync([[node]], stop),
                "heal" => cluster.HealAsync(stop),
                _ => throw new BadInputException("This cannot be done to a node from here: use `faultline cluster`."),
            };
            await action.ConfigureAwait(false);
        }
        finally
        {
            Volatile.Write(ref _isBusy, 0);
        }

        return [];
    }
}
