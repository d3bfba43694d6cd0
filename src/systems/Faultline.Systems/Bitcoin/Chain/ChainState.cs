using Faultline.Systems.Bitcoin.Blocks;
using Faultline.Systems.Bitcoin.Coins;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.Bitcoin.Transactions;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Chain;

/// <summary>The chain that a node follows, with its unspent coins.</summary>
/// <remarks>
/// Guarantees: 1. The coins are always those after <see cref="Tip"/>. 2. The chain moves to another branch completely or not at all: if a
/// block of the new branch is invalid, the node keeps its chain. 3. An invalid block, and any block that builds on it, is not tried again.
/// </remarks>
/// <param name="tree">The node's headers.</param>
/// <param name="pool">The results that the nodes of a process share.</param>
internal sealed class ChainState(BlockTree tree, CoinPool pool)
{
    private readonly Dictionary<HeaderEntry, Block> _blocks = [];
    private readonly Dictionary<HeaderEntry, Coin[]> _undo = [];

    /// <summary>The node's headers.</summary>
    public BlockTree Tree => tree;

    /// <summary>The network's rules.</summary>
    public CoinRules Rules => pool.Rules;

    /// <summary>The last block of the chain.</summary>
    public HeaderEntry Tip { get; private set; } = tree.Genesis;

    /// <summary>The unspent coins after it.</summary>
    public CoinSet Coins { get; private set; } = pool.Genesis;

    /// <summary>The position of the next block.</summary>
    public BlockPlace Next => new(Tip.Height + 1, Tip.MedianTimePast, pool.Rules);

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants() => Invariant.Holds(
        !tree.Is(Tip, BlockStatus.AnyFailure), $"a node follows only valid blocks: not that at height {Tip.Height}");

    /// <summary>The block with a header; null if the node does not have it, and for the first block, which has no body.</summary>
    public Block? Find(HeaderEntry entry) => _blocks.GetValueOrDefault(entry);

    /// <summary>Searches the whole chain for a transaction, and returns the height of its block, or null.</summary>
    public int? HeightOf(Transaction wanted)
    {
        for (var entry = Tip; entry is not null; entry = entry.Parent)
        {
            if (Find(entry) is not { } block) continue;
            foreach (var transaction in block.Transactions)
                if (transaction.Id == wanted.Id)
                    return entry.Height;
        }

        return null;
    }

    /// <summary>The undo data of a block in the chain; null for the first block and for blocks outside the chain.</summary>
    public Coin[]? UndoOf(HeaderEntry entry) => _undo.GetValueOrDefault(entry);

    /// <summary>The number of attempts to connect a block.</summary>
    public long Connections { get; private set; }

    /// <summary>The serialized coins after a block of the chain.</summary>
    /// <param name="entry">The block's header.</param>
    /// <param name="write">Serializes the coins.</param>
    public byte[] ImageAfter(HeaderEntry entry, Func<CoinImage, byte[]> write) =>
        pool.ImageOf(entry, CoinsAt(entry, BlocksDownTo(entry)), write);

    /// <summary>Starts after a block whose coins were saved, instead of after the first block.</summary>
    /// <param name="image">The coins, from the node's own disk.</param>
    /// <returns>True if the node has the block and it is in the best chain; otherwise nothing changes.</returns>
    public bool TryResume(CoinImage image)
    {
        if (Tip.Parent is not null || tree.Find(image.Block) is not { Parent: not null } entry || !entry.IsAncestorOf(tree.BestBlock))
            return false;
        if (pool.Find(entry) is not { } coins) pool.Keep(entry, coins = image.Coins);
        Invariant.Holds(
            (coins.Count, coins.Total) == (image.Coins.Count, image.Coins.Total),
            $"saved coins are those after their block: {image.Coins.Count} instead of {coins.Count} at height {entry.Height}");
        for (var at = entry; at.Parent is { } parent; at = parent) tree.MarkValid(at);
        (Tip, Coins) = (entry, coins);
        return true;
    }

    /// <summary>Adds the body of a header that is in the tree. Call <see cref="Activate"/> afterwards.</summary>
    /// <param name="entry">The header.</param>
    /// <param name="block">The block.</param>
    /// <returns>The violated rule; null if there is none.</returns>
    public Rejection? Add(HeaderEntry entry, Block block)
    {
        if (tree.Is(entry, BlockStatus.AnyFailure)) return HeaderRules.AlreadyFailed;
        if (entry.Parent is null || tree.Is(entry, BlockStatus.HasData)) return null;
        var broken = BlockRules.Check(block, pool.Rules)
            ?? BlockRules.CheckPlace(block, entry.Height, entry.Parent.MedianTimePast);
        if (broken is not null)
        {
            if (broken.IsFinal) tree.MarkFailed(entry);
            return broken;
        }

        _blocks.Add(entry, block);
        tree.AddData(entry);
        return null;
    }

    /// <summary>Moves the chain to the best valid block.</summary>
    /// <returns>The changes.</returns>
    public ChainUpdate Activate()
    {
        // Terminates, because each round ends the search or marks a block as failed.
        var failed = new List<FailedBlock>();
        while (tree.BestBlock != Tip)
        {
            if (TryMoveTo(tree.BestBlock, failed) is { } update) return update;
        }

        return new ChainUpdate([], [], failed);
    }

    private ChainUpdate? TryMoveTo(HeaderEntry target, List<FailedBlock> failed)
    {
        // Coin sets are immutable, so the current one stays in use until the whole branch is known to be valid.
        var fork = Tip.Fork(target);
        var disconnected = BlocksDownTo(fork);
        var coins = CoinsAt(fork, disconnected);
        var connected = new List<ChainBlock>();
        for (var height = fork.Height + 1; height <= target.Height; height++)
        {
            var entry = target.Ancestor(height);
            var block = _blocks[entry];
            Connections++;
            var connection = pool.Connect(entry, block, coins);
            if (connection.Rejection is { } why)
            {
                failed.Add(new FailedBlock(entry, why));
                tree.MarkFailed(entry);
                return null;
            }

            connected.Add(new ChainBlock(entry, block, connection.Undo));
            coins = connection.After;
        }

        foreach (var left in disconnected) _undo.Remove(left.Entry);
        foreach (var taken in connected)
        {
            _undo.Add(taken.Entry, taken.Undo);
            tree.MarkValid(taken.Entry);
        }

        Invariant.Holds(
            coins.Total <= pool.Genesis.Total + Rules.Supply(target.Height),
            $"new money comes from subsidies alone: {coins.Total} satoshi at height {target.Height}");
        Invariant.Holds(
            target.ChainWork >= Tip.ChainWork || tree.Is(Tip, BlockStatus.AnyFailure),
            $"a node never leaves a valid chain for less work: height {target.Height} after {Tip.Height}");
        (Tip, Coins) = (target, coins);
        return new ChainUpdate(disconnected, connected, failed);
    }

    private List<ChainBlock> BlocksDownTo(HeaderEntry fork)
    {
        if (Tip != fork && !_undo.ContainsKey(Tip.Ancestor(fork.Height + 1))) FindUndo();
        var blocks = new List<ChainBlock>();
        for (var entry = Tip; entry != fork; entry = entry.Parent!) blocks.Add(new ChainBlock(entry, _blocks[entry], _undo[entry]));
        return blocks;
    }

    /// <summary>
    /// Undo data from before the chain was resumed is not stored, so the blocks are connected again. This is rarely needed.
    /// </summary>
    private void FindUndo()
    {
        var coins = pool.Genesis;
        for (var height = 1; height <= Tip.Height; height++)
        {
            var entry = Tip.Ancestor(height);
            Connections++;
            var connection = pool.Connect(entry, _blocks[entry], coins);
            Invariant.Holds(
                connection.Rejection is null, $"the blocks of the chain are valid: {height} is refused: {connection.Rejection}");
            _undo.TryAdd(entry, connection.Undo);
            coins = connection.After;
        }
    }

    private CoinSet CoinsAt(HeaderEntry fork, List<ChainBlock> above)
    {
        if (above.Count == 0) return Coins;
        if (pool.Find(fork) is { } known) return known;
        var coins = Coins;
        foreach (var (entry, block, undo) in above)
        {
            var before = BlockConnector.Disconnect(block, coins, undo);
            Invariant.Holds(before is not null, $"a block of the chain can be taken back: not {block} at height {entry.Height}");
            coins = before!;
        }

        pool.Keep(fork, coins);
        return coins;
    }
}
