namespace Faultline.Maelstrom.Labs;

/// <summary>The chains that the blocks of some operations form.</summary>
internal sealed class BlockTree(IEnumerable<HistoryEntry> operations)
{
    /// <summary>A forged block can claim the hash of a real one. The real one is found first.</summary>
    private readonly List<(HistoryEntry Entry, Block Block, string? Flaw)> _blocks =
    [
        .. from entry in operations
           let block = (entry.Operation as SubmitBlock)?.Block
           where block is not null
           let flaw = block.Flaw()
           orderby flaw is not null
           select (entry, block, flaw),
    ];

    /// <summary>Gets a valid chain with the most work.</summary>
    public Chain Best() => _blocks.Select(submitted => ChainTo(submitted.Block.Hash))
        .Where(static chain => chain.Flaw is null).MaxBy(static chain => chain.Work) ?? ChainTo(Block.Genesis);

    /// <summary>Follows the parents of a block to the genesis, or to the first flaw.</summary>
    public Chain ChainTo(string tip)
    {
        var chain = new Chain(tip, Work: 0, Submissions: []);
        var spent = new HashSet<string>();
        for (var hash = tip; hash != Block.Genesis;)
        {
            var index = _blocks.FindIndex(submitted => submitted.Block.Hash == hash);
            if (index < 0) return chain with { Flaw = $"nobody has submitted a block {Block.NameOf(hash)}" };

            var (entry, block, flaw) = _blocks[index];
            chain = new Chain(tip, chain.Work + (1L << block.Bits), [entry, .. chain.Submissions]);
            if (flaw is not null) return chain with { Flaw = $"block {Block.NameOf(hash)} is invalid: {flaw}" };
            if (!spent.Add(block.Coin)) return chain with { Flaw = $"that chain spends {block.Coin} twice" };
            hash = block.Parent;
        }

        return chain;
    }
}

/// <summary>A block with its ancestors.</summary>
/// <param name="Tip">The hash of the last block.</param>
/// <param name="Work">The work of all its blocks.</param>
/// <param name="Submissions">The operations that have submitted them.</param>
/// <param name="Flaw">Why it is invalid; null if it is valid.</param>
internal sealed record Chain(string Tip, long Work, IReadOnlyList<HistoryEntry> Submissions, string? Flaw = null)
{
    public override string ToString() =>
        $"{Block.NameOf(Tip)} ({Figures.Count(Submissions.Count, "block")}, work {Figures.Count(Work)})";
}
