namespace Faultline.Maelstrom.Labs;

/// <summary>Mines the blocks of a run, and submits them.</summary>
internal sealed class Miners(Schedule run)
{
    private int _coins;

    /// <summary>The block on which the next forks begin.</summary>
    public string Tip { get; private set; } = Block.Genesis;

    public string NewCoin() => $"coin-{run.Between(10, 99)}{++_coins}";

    public Block Mine(string parent, int bits, string? coin = null) =>
        Block.Mine(parent, bits, coin ?? NewCoin(), zeros: bits);

    /// <summary>Mines a branch on the tip, with one block for each difficulty.</summary>
    public List<Block> Branch(params IEnumerable<int> difficulties)
    {
        var blocks = new List<Block>();
        foreach (var bits in difficulties) blocks.Add(Mine(blocks.LastOrDefault()?.Hash ?? Tip, bits));
        return blocks;
    }

    /// <summary>Submits blocks to a node, and reads its tip after each.</summary>
    public void Submit(NodeId node, params IEnumerable<Block> blocks)
    {
        foreach (var block in blocks)
        {
            run.Ask(node, new SubmitBlock(block));
            run.Ask(node, new ReadTip());
            run.Wait(run.Between(50, 200));
        }
    }

    /// <summary>Submits each block to a random node.</summary>
    public void Scatter(IEnumerable<Block> blocks)
    {
        foreach (var block in blocks) Submit(run.AnyNode(), block);
    }

    /// <summary>Reads all tips now and when the nodes must agree. Mining then continues on the winner.</summary>
    public void Conclude(Block winner)
    {
        run.AskAll(new ReadTip());
        run.Settle();
        run.AskAll(new ReadTip());
        run.Wait(500);
        Tip = winner.Hash;
    }
}
