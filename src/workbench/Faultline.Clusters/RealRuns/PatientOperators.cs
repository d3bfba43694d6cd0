using Faultline.Runtime.Control;
using Faultline.Runtime.Transport;

namespace Faultline.Workbench.RealRuns;

/// <summary>
/// Gives orders to nodes, and repeats them until they are answered: a busy machine may need longer than one request waits.
/// </summary>
/// <param name="operators">Sends each request.</param>
/// <param name="canAnswer">Whether a node runs at the moment: one that is down or paused is not asked again.</param>
internal sealed class PatientOperators(Operators operators, Func<NodeId, bool> canAnswer)
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <summary>Gets the status of a node; null if it is down or paused.</summary>
    public Task<NodeStatus?> StatusAsync(NodeId node) => RepeatAsync(node, () => operators.StatusAsync(node, CancellationToken.None));

    /// <summary>Gets the number of writes that a node's quota has refused; null if it is down or paused.</summary>
    public async Task<long?> WritesRefusedAsync(NodeId node) =>
        (await RepeatAsync(node, () => operators.DetailsAsync(node, CancellationToken.None)).ConfigureAwait(false))?.WritesRefused;

    /// <summary>Limits the size of a node's files.</summary>
    /// <returns>Whether the node does so.</returns>
    public Task<bool> SetQuotaAsync(NodeId node, long? bytes) =>
        RepeatAsync(node, () => operators.SetQuotaAsync(node, bytes, CancellationToken.None));

    /// <summary>Injects a fault into the connection from one node to another; null heals it.</summary>
    /// <returns>Whether the node does so.</returns>
    public Task<bool> SetLinkAsync(NodeId node, NodeId peer, LinkFault? fault) =>
        RepeatAsync(node, () => operators.SetLinkAsync(node, peer, fault, CancellationToken.None));

    /// <summary>Asks until there is an answer: neither null nor false.</summary>
    private async Task<T?> RepeatAsync<T>(NodeId node, Func<Task<T?>> ask)
    {
        for (var since = TimeProvider.System.GetTimestamp(); canAnswer(node) && TimeProvider.System.GetElapsedTime(since) < MaxWait;)
        {
            if (await ask().ConfigureAwait(false) is { } answer && answer is not false) return answer;
            await Task.Delay(Pause).ConfigureAwait(false);
        }

        return default;
    }
}
