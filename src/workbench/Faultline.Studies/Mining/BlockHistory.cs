using Faultline.Simulation.Worlds;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Stepping;

namespace Faultline.Workbench.Mining;

/// <summary>A block that a node has mined in a run.</summary>
/// <param name="Entry">The block's header and its place in the tree.</param>
/// <param name="Miner">The miner of the block.</param>
/// <param name="Found">The time in the run at which it was mined.</param>
public sealed record MinedBlock(HeaderEntry Entry, NodeId Miner, TimeSpan Found)
{
    /// <summary>The transaction of an attack that it holds: <c>Payment</c>, <c>Double spend</c> or null.</summary>
    public string? Holds { get; init; }
}

/// <summary>All blocks that the nodes of a run mine, those of abandoned branches included.</summary>
/// <param name="Blocks">The blocks in the order in which they were found, which is after their parents.</param>
public sealed record BlockHistory(IReadOnlyList<MinedBlock> Blocks)
{
    /// <summary>The end of the chain with the most work; the first one if several are equal. Null if no block was found.</summary>
    public HeaderEntry? Tip { get; } = Blocks.Select(static block => block.Entry).MaxBy(static entry => entry.ChainWork);

    /// <summary>Runs a block chain to its end for its blocks.</summary>
    /// <param name="setup">A run of <c>bitcoin</c> with real hashes, as <c>work=real</c> asks for.</param>
    /// <param name="cancellation">Cancels the run with an <see cref="OperationCanceledException"/>.</param>
    /// <returns>The blocks.</returns>
    /// <exception cref="BadInputException">It is another system, or its hashes are not computed.</exception>
    public static BlockHistory From(RunSetup setup, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(setup);
        if (setup.System.Name != "bitcoin" || setup.Cluster.Options["work"] != "real")
            throw new BadInputException("Only runs of bitcoin with the option work=real have blocks with hashes to look at.");
        return new BlockHistory(Runner.Observe(setup, static world => new Watch(world), cancellation).Blocks);
    }

    private sealed class Watch(World world) : WorldObserver
    {
        public List<MinedBlock> Blocks { get; } = [];

        public override void OnNodeEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
        {
            if (nodeEvent.Kind != NodeEventKind.Mined) return;
            if (!ObjectTree.TryFind(world.NodeOn(node), "parts.chain.tree.order", out var known, out var missing))
                throw new InvalidOperationException($"the blocks of {node} are elsewhere: {missing}");

            // A node knows its own block as the last one.
            var entry = ((List<HeaderEntry>)known!)[^1];
            var facts = ((IHasFacts)world.NodeOn(node)!).Facts(default);
            var held = facts.FirstOrDefault(fact => fact.Value == $"in block {Figures.Count(entry.Height)}");
            Blocks.Add(new MinedBlock(entry, node, time) { Holds = held.Name });
        }
    }
}
