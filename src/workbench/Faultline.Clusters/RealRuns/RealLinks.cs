using Faultline.Runtime.Clients;
using Faultline.Runtime.Transport;

namespace Faultline.Workbench.RealRuns;

/// <summary>The current faults of the links between the hosts of a real cluster; several may strike the same link.</summary>
/// <remarks>Messages are struck at their sender: by the node, or by the clients.</remarks>
/// <param name="operators">Sends the faults to the nodes.</param>
/// <param name="clients">The run's clients.</param>
internal sealed class RealLinks(PatientOperators operators, ClientPool clients) : IDisposable
{
    /// <summary>The links whose changes a node could not be told of, because it was down or paused.</summary>
    private readonly HashSet<(NodeId From, NodeId To)> _untold = [];

    private readonly List<(NodeId From, NodeId To, LinkFault Fault)> _struck = [];
    private readonly SemaphoreSlim _turn = new(1);

    /// <summary>Strikes links; the returned action repairs them.</summary>
    public async Task<Func<Task>> StrikeAsync(IReadOnlyList<(NodeId From, NodeId To)> ways, LinkFault fault)
    {
        (NodeId, NodeId, LinkFault)[] added = [.. ways.Select(way => (way.From, way.To, fault))];
        await ChangeAsync(() => _struck.AddRange(added), () => ways).ConfigureAwait(false);
        return () => ChangeAsync(
            () =>
            {
                foreach (var one in added) _struck.Remove(one);
            },
            () => ways);
    }

    /// <summary>Sends the current link faults to a node that was down or paused.</summary>
    public Task TellAsync(NodeId node) => ChangeAsync(
        static () => { },
        () => _struck.Select(static one => (one.From, one.To)).Concat(_untold).Where(way => way.From == node));

    public void Dispose() => _turn.Dispose();

    private async Task ChangeAsync(Action change, Func<IEnumerable<(NodeId From, NodeId To)>> ways)
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        try
        {
            change();
            foreach (var (from, to) in ways().Distinct().ToList())
            {
                if (from.IsClient) clients.SetFault(from, to, Merged(from, to));
                else if (await operators.SetLinkAsync(from, to, Merged(from, to)).ConfigureAwait(false)) _untold.Remove((from, to));
                else _untold.Add((from, to));
            }
        }
        finally
        {
            _turn.Release();
        }
    }

    private LinkFault? Merged(NodeId from, NodeId to)
    {
        LinkFault? merged = null;
        foreach (var (_, _, fault) in _struck.Where(one => one.From == from && one.To == to))
        {
            merged = merged is null ? fault : new LinkFault(
                merged.IsCut || fault.IsCut, merged.IsDeaf || fault.IsDeaf, EitherOf(merged.LossPerMillion, fault.LossPerMillion),
                EitherOf(merged.CopiesPerMillion, fault.CopiesPerMillion), merged.LeastDelay + fault.LeastDelay,
                merged.MostDelay + fault.MostDelay);
        }

        return merged;
    }

    /// <summary>The chance that at least one of two independent faults strikes.</summary>
    private static int EitherOf(int one, int other) => (int)(one + other - ((long)one * other / 1_000_000));
}
