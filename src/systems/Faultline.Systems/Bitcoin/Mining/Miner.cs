using Faultline.Systems.Bitcoin.Blocks;
using Faultline.Systems.Bitcoin.Chain;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.Bitcoin.Mempool;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Mining;

/// <summary>Searches for the next block, and restarts whenever the block to build on changes.</summary>
/// <param name="chain">The node's chain.</param>
/// <param name="pool">The mempool.</param>
/// <param name="proof">Creates the proof of work: by a random draw or by real hashing.</param>
/// <param name="hashesPerSecond">The node's hash rate; zero if it does not mine.</param>
/// <param name="shock">The time and size of a change in all hash rates; null for none.</param>
/// <param name="keyHash">The recipient of the new coins.</param>
internal sealed class Miner(
    ChainState chain, TransactionPool pool, IProofOfWork proof, double hashesPerSecond, HashRateShock? shock, Hash256 keyHash)
{
    private const int Version = 2;

    private static readonly TimerKind Found = new("a block is found");

    private HeaderEntry? _parent;

    /// <summary>A block that was found, while the miner still waits for the time that its hashes take.</summary>
    private Block? _found;

    /// <summary>Whether the node mines.</summary>
    public bool IsOn => hashesPerSecond > 0;

    public static bool Owns(TimerKey timer) => timer.Kind == Found;

    /// <summary>Starts the search for a block after the given one, unless it is already running.</summary>
    public void BuildOn(NodeContext context, HeaderEntry parent)
    {
        if (!IsOn || parent == _parent) return;
        (_parent, _found) = (parent, null);
        var work = Target.Work(Retargeting.BitsAfter(parent, chain.Tree.Parameters)).ToDouble();
        Wait(context, proof.Wait(context.Random, work, hashesPerSecond));
    }

    /// <summary>Completes the wait. Returns the block unless its hashes take longer.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="body">The transactions besides the coinbase; null to take them from the mempool.</param>
    /// <param name="timeOf">Gets the time of the block from the previous block and the node's time.</param>
    /// <returns>The block, after which the miner is idle until the next call of <see cref="BuildOn"/>; null if there is none yet.</returns>
    public Block? Find(NodeContext context, IReadOnlyList<Transactions.Transaction>? body, Func<HeaderEntry, long, uint> timeOf)
    {
        if (_parent is not { } parent) return null;
        if (_found is null)
        {
            _found = Assemble(context, parent, body, timeOf, out var hashes);
            if (hashes > 0)
            {
                Wait(context, TimeSpan.FromSeconds(hashes / hashesPerSecond));
                return null;
            }
        }

        var found = _found;
        (_parent, _found) = (null, null);
        return found;
    }

    private Block Assemble(
        NodeContext context, HeaderEntry parent, IReadOnlyList<Transactions.Transaction>? body, Func<HeaderEntry, long, uint> timeOf,
        out long hashes)
    {
        var template = body is null
            ? BlockAssembler.Assemble(chain, pool, keyHash, context.Random.NextUInt64())
            : Template(context, parent, body);
        var time = timeOf(parent, context.Clock.GetUtcNow().ToUnixTimeSeconds());
        var bits = Retargeting.BitsAfter(parent, chain.Tree.Parameters);
        var header = new BlockHeader(Version, parent.Hash, template.MerkleRoot, time, bits, 0);
        return new Block(proof.Prove(header, out hashes), template.Transactions);
    }

    private void Wait(NodeContext context, TimeSpan wait) =>
        context.SetTimer(Found, shock is null ? wait : shock.Adjust(wait, context.Clock.GetUtcNow()));

    private BlockTemplate Template(NodeContext context, HeaderEntry parent, IReadOnlyList<Transactions.Transaction> body)
    {
        var height = parent.Height + 1;
        var coinbase = Coinbase.Create(height, chain.Rules.Subsidy(height), keyHash, context.Random.NextUInt64());
        return BlockAssembler.Of(height, [coinbase, .. body], 0);
    }
}
