using System.Text.Json.Nodes;
using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Labs;

/// <summary>Hands a block to a node.</summary>
internal sealed record SubmitBlock(Block Block) : Operation
{
    public override string ToString() =>
        $"submit {Block.NameOf(Block.Hash)} on {Block.NameOf(Block.Parent)} "
        + $"({Block.Bits} bits, {Block.Coin}{(Block.Flaw() is null ? "" : ", forged")})";
}

/// <summary>Asks a node for the last block of the chain that it follows.</summary>
internal sealed record ReadTip : Operation
{
    public override string ToString() => "read";
}

/// <summary>The last block of the chain that a node follows.</summary>
internal sealed record ChainTip(string Hash) : OperationResult
{
    public override string ToString() => Block.NameOf(Hash);
}

/// <summary>The clients are miners. Nodes validate and spread their blocks, and choose among the forks.</summary>
internal sealed class ChainWorkload : LabWorkload
{
    public const string ValidChain = "valid-chain", MostWork = "most-work";

    public override string Name => "lab-chain";

    protected override IEnumerable<LabRule> Safety =>
    [
        new(ValidChain, "a node follows only a chain of valid blocks that spends no coin twice", FindInvalid),
        new(MostWork, "a node follows the chain with the most work, and knows all blocks after 10 s without faults",
            FindLighter),
    ];

    protected internal override JsonObject Ask(Operation operation)
    {
        if (operation is not SubmitBlock { Block: var block }) return new() { ["type"] = "read" };
        var fields = new JsonObject
        {
            ["parent"] = block.Parent,
            ["bits"] = block.Bits,
            ["coin"] = block.Coin,
            ["nonce"] = block.Nonce,
            ["hash"] = block.Hash,
        };
        return new() { ["type"] = "submit", ["block"] = fields };
    }

    protected internal override OperationResult Read(Operation operation, JsonObject body) =>
        operation is SubmitBlock ? Done.Instance : new ChainTip(Json.Plain(Field(body, "tip")));

    /// <summary>A node may refuse a block with an error. Its tip shows whether it was right to.</summary>
    protected internal override OperationResult? ReadError(Operation operation, long code) =>
        operation is SubmitBlock ? Done.Instance : null;

    private static IEnumerable<Violation> FindInvalid(LabHistory history) =>
        from read in Reads(history)
        where read.Chain.Flaw is not null
        select new Violation(
            $"{history.NodeOf(read.Entry)} follows the chain to {read.Entry.Result}, but {read.Chain.Flaw}",
            read.Entry, read.Chain.Submissions);

    private static IEnumerable<Violation> FindLighter(LabHistory history)
    {
        var previous = new Dictionary<NodeId, (HistoryEntry Read, Chain Chain)>();
        foreach (var (read, chain) in Reads(history).Where(static read => read.Chain.Flaw is null))
        {
            var node = history.NodeOf(read);
            var local = new BlockTree(history.EarlierAtSameNode(read)).Best();
            var settled = new BlockTree(history.SettledBefore(read)).Best();
            var best = local.Work >= settled.Work ? local : settled;
            if (best.Work > chain.Work)
            {
                yield return new Violation(
                    $"{node} follows the chain to {chain}, although it must know the chain to {best}",
                    read, [.. chain.Submissions, .. best.Submissions]);
            }

            if (previous.TryGetValue(node, out var before) && before.Chain.Work > chain.Work)
            {
                yield return new Violation(
                    $"{node} has left the chain to {before.Chain} for the chain to {chain}",
                    read, [before.Read, .. chain.Submissions, .. before.Chain.Submissions]);
            }

            previous[node] = (read, chain);
        }
    }

    private static IEnumerable<(HistoryEntry Entry, Chain Chain)> Reads(LabHistory history) =>
        from read in history.Acknowledged
        let tip = read.Result as ChainTip
        where tip is not null
        select (read, new BlockTree(history.Sent.Where(entry => entry.Invoked < read.Completed)).ChainTo(tip.Hash));
}
