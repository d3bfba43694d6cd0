namespace Faultline.Maelstrom.Labs.Explaining;

/// <summary>The advice of the block chain lab.</summary>
internal static class ChainAdvice
{
    public static IReadOnlyList<Advice> All { get; } =
    [
        Advice.RespondAlone,
        new("check-blocks", static run => !run.BreaksProtocol && BlocksOf(run).Exists(IsForged),
            "No node trusts a miner. Check the hash and the proof of work of each block before you remember anything "
            + "under that hash. No amount of work makes an invalid chain valid."),
        new("own-chain", static run => !run.BreaksProtocol && SpendsTwice(BlocksOf(run)),
            "A block is invalid if any of its own ancestors spends the same coin. A block on another branch may spend "
            + "it too."),
        new("exchange", static run => run.Breaks(ChainWorkload.MostWork) && run.HasBadNetwork,
            "Messages get lost, and both sides of a partition go on mining. No new block may come afterwards, so "
            + "nodes must exchange what they have missed by themselves."),
        new("orphans", static run => !run.BreaksProtocol && HasOrphan(BlocksOf(run)),
            "Each block points to the one before it, but it can arrive first. Keep it and pass it on until its parent "
            + "comes, and then connect all that have waited."),
        new("most-work", static run => run.Breaks(ChainWorkload.MostWork) && IsOfOneNodeOrFork(run),
            "Of the branches of a fork, the one with the most work remains, which need not have the most blocks. A "
            + "block's work is 2 to the power of its bits, and a branch that is behind can still overtake."),
        new("replicate", static run => !run.BreaksProtocol,
            "Any miner can create a block, and each new block must be replicated to all nodes."),
    ];

    private static List<Block> BlocksOf(Incident run) =>
        [.. run.Operations.OfType<SubmitBlock>().Select(static submit => submit.Block).Distinct()];

    private static bool IsForged(Block block) => block.Flaw() is not null;

    private static bool SpendsTwice(List<Block> blocks) =>
        blocks.DistinctBy(static block => block.Coin).Count() < blocks.Count;

    private static bool HasOrphan(List<Block> blocks) => blocks.Index().Any(block =>
        block.Item.Parent != Block.Genesis && !blocks[..block.Index].Exists(other => other.Hash == block.Item.Parent));

    private static bool IsOfOneNodeOrFork(Incident run) =>
        run.IsAtOneNode || BlocksOf(run).CountBy(static block => block.Parent).Any(static parent => parent.Value > 1);
}
