using System.Net;
using Faultline.Model.Operations;
using Faultline.Runtime.Transport;
using Faultline.Workbench;
using Faultline.Workbench.Clusters;

namespace Faultline.App.Commands;

/// <summary>A change of the members of a cluster that is being made. Each method returns its result in words.</summary>
/// <param name="cluster">The cluster.</param>
/// <param name="waits">Shows what it waits for.</param>
/// <param name="done">Receives the steps that have been made.</param>
/// <param name="cancellation">Stops it.</param>
internal sealed class MemberChange(LocalCluster cluster, Action<string> waits, List<string> done, CancellationToken cancellation)
{
    public async Task<string> AddAsync(NodeId node, EndPoint? address)
    {
        var startsHere = address is null;
        if (startsHere && !cluster.IsHere) throw NeedsAddress(node);

        // One that was added and not made to its end keeps its address.
        address ??= cluster.File.Nodes.GetValueOrDefault(node) ?? LocalCluster.FreeAddress();
        await StepAsync(new AddMember(node, NodeAddress.Write(address)), $"{node} is a learner").ConfigureAwait(false);
        if (startsHere)
        {
            cluster.CreateMember(node);
            await cluster.StartAsync(Self.Command, [node], cancellation).ConfigureAwait(false);
        }

        return $"{node} is a learner: `faultline cluster member promote {node}` lets it vote";
    }

    public Task<string> PromoteAsync(NodeId node) => StepAsync(new PromoteMember(node), $"{node} votes");

    public Task<string> LeadAsync(NodeId node) => StepAsync(new LeadMember(node), $"{node} leads");

    public async Task<string> RemoveAsync(NodeId node)
    {
        var removed = await StepAsync(new RemoveMember(node), $"{node} was removed").ConfigureAwait(false);
        if (cluster.ProcessOf(node) is null) return $"{removed}: stop it where it runs";
        await cluster.StopAsync([node], static _ => { }, cancellation).ConfigureAwait(false);
        return $"{removed} and stopped";
    }

    public async Task<string> ReplaceAsync(NodeId old, NodeId node, EndPoint? address)
    {
        await AddAsync(node, address).ConfigureAwait(false);
        var promoted = await PromoteAsync(node).ConfigureAwait(false);
        return $"{promoted}; {await RemoveAsync(old).ConfigureAwait(false)}";
    }

    public async Task<string> MoveAsync(NodeId node, EndPoint? to)
    {
        var isHere = File.Exists(cluster.ConfigOf(node));
        if (to is null && !isHere) throw NeedsAddress(node);
        to ??= LocalCluster.FreeAddress();
        var address = NodeAddress.Write(to);
        if (isHere)
        {
            // It reaches the others from its new address, and they answer it there, before they know that it has moved.
            var wasRunning = cluster.ProcessOf(node) is not null;
            cluster.SetAddress(node, to);
            done.Add($"{node} listens on {address} from its next start on");
            await cluster.StopAsync([node], static _ => { }, cancellation).ConfigureAwait(false);
            if (wasRunning)
            {
                await cluster.StartAsync(Self.Command, [node], cancellation).ConfigureAwait(false);

                // Without a leader, clients only get the previous addresses of the members.
                await cluster.WaitForLeaderAsync(cancellation).ConfigureAwait(false);
            }
        }

        var moved = await StepAsync(new MoveMember(node, address), $"{node} is at {address}").ConfigureAwait(false);
        return isHere ? moved : $"{moved}: set that address in its file, and start it there";
    }

    private async Task<string> StepAsync(MemberOperation operation, string result)
    {
        await cluster.AskAsync(operation, waits, cancellation).ConfigureAwait(false);
        done.Add(result);
        return result;
    }

    private static BadInputException NeedsAddress(NodeId node) =>
        new($"--address is missing: say where {node} will listen, such as 10.0.0.4:7101");
}
