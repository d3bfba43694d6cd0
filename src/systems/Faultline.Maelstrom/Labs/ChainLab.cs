using Faultline.Maelstrom.Labs.Explaining;
using Faultline.Maelstrom.Labs.Searching;

namespace Faultline.Maelstrom.Labs;

/// <summary>The stages of the block chain.</summary>
internal static class ChainLab
{
    private static readonly ChainWorkload Workload = new();

    public static Lab Lab { get; } = new("chain", 13, "A block chain that follows the most work",
    [
        new("no faults", Workload, [3, 5], Rounds(Grow)),
        new("forks", Workload, [3, 3], Rounds(ShortAndHeavy, LongAndHeavy, Lucky)),
        new("blocks out of order", Workload, [3, 3], Rounds(Backwards, Shuffled)),
        new("partitions", Workload, [3, 3, 3], Rounds(Partition)),
        new("invalid blocks", Workload, [3, 3], Rounds(Forgeries, DoubleSpend, SpendOnBothBranches)),
        new("all faults", Workload, [3, 4, 5], Rounds(AllFaults, AllFaults)),
    ])
    {
        Searches = [new(Workload, static run => new RivalMiners(run), SearchPart.WithoutOutages)],
        Advice = ChainAdvice.All,
    };

    /// <summary>Each round submits blocks, and returns the one that must win.</summary>
    private static Action<Schedule> Rounds(params Func<Schedule, Miners, Block>[] rounds) => run =>
    {
        var miners = new Miners(run);
        run.Wait(1_000);
        run.AskAll(new ReadTip());
        foreach (var round in rounds) miners.Conclude(round(run, miners));
    };

    private static Block Grow(Schedule run, Miners miners)
    {
        var blocks = miners.Branch(4, 5, 6, 7, 8);
        miners.Scatter(blocks);
        return blocks[^1];
    }

    private static Block ShortAndHeavy(Schedule run, Miners miners) =>
        Race(run, miners, winner: miners.Branch(4, run.Between(8, 10)), loser: miners.Branch(5, 6, 5, 6));

    private static Block LongAndHeavy(Schedule run, Miners miners) =>
        Race(run, miners, winner: miners.Branch(7, 7, run.Between(4, 6)), loser: miners.Branch(8));

    /// <summary>A hash with more zeros than it needs is valid, and worth no more.</summary>
    private static Block Lucky(Schedule run, Miners miners) => Race(
        run, miners,
        winner: [Block.Mine(miners.Tip, bits: 6, miners.NewCoin(), zeros: 7)],
        loser: [Block.Mine(miners.Tip, bits: 5, miners.NewCoin(), zeros: 10)]);

    private static Block Race(Schedule run, Miners miners, List<Block> winner, List<Block> loser)
    {
        var isWinnerFirst = run.Run == 0;
        miners.Submit(run.AnyNode(), isWinnerFirst ? winner : loser);
        miners.Submit(run.AnyNode(), isWinnerFirst ? loser : winner);
        return winner[^1];
    }

    /// <summary>Three blocks wait for the same parent, and the best of them is neither first nor last.</summary>
    private static Block Backwards(Schedule run, Miners miners)
    {
        var blocks = miners.Branch(5, 5, 6, 5);
        var root = blocks[0].Hash;
        miners.Submit(
            run.AnyNode(), blocks[3], blocks[2], miners.Mine(root, 4), blocks[1], miners.Mine(root, 4), blocks[0]);
        return blocks[^1];
    }

    private static Block Shuffled(Schedule run, Miners miners)
    {
        var blocks = miners.Branch(5, 6, 5, 6);
        var orphan = miners.Branch(4, 10)[1];
        miners.Scatter(run.Shuffled([.. blocks, orphan, blocks[0]]));
        return blocks[^1];
    }

    private static Block Partition(Schedule run, Miners miners)
    {
        var alone = run.NodeInTurn;
        var other = run.Shuffled(run.Nodes.Except([alone]))[0];
        var winner = miners.Branch(6, 7, 6, 7, 6, 7, 6);
        var winsAlone = run.Run != 1;
        run.Isolate([alone], run.Run == 0 ? 60_000 : 5_000);
        miners.Submit(winsAlone ? alone : other, winner);
        miners.Submit(winsAlone ? other : alone, miners.Branch(5, 6, 5, 5, 6, 5, 5, 6));
        return winner[^1];
    }

    /// <summary>One forgery claims the hash of the winner, before the winner comes.</summary>
    private static Block Forgeries(Schedule run, Miners miners)
    {
        var winner = miners.Mine(miners.Tip, 5);
        miners.Scatter(ForgedBranches(miners));
        miners.Submit(run.AnyNode(), winner with { Coin = miners.NewCoin() }, winner);
        return winner;
    }

    private static Block[] ForgedBranches(Miners miners)
    {
        var altered = miners.Mine(miners.Tip, 10) with { Coin = miners.NewCoin() };
        var lazy = Block.Mine(miners.Tip, bits: 10, miners.NewCoin(), zeros: 9);
        var misnamed = miners.Mine(miners.Tip, 10) with { Hash = miners.Mine(miners.Tip, 10).Hash };
        return [altered, miners.Mine(altered.Hash, 10), miners.Mine(lazy.Hash, 10), lazy, misnamed];
    }

    private static Block DoubleSpend(Schedule run, Miners miners)
    {
        var honest = miners.Branch(5, 5, 5, 4, 4, 4, 4, 4);
        var again = miners.Mine(honest[^1].Hash, 8, honest[0].Coin);
        var atOnce = miners.Mine(honest[^1].Hash, 8, honest[^1].Coin);
        miners.Submit(run.AnyNode(), [atOnce, .. honest, again, miners.Mine(again.Hash, 9)]);
        return honest[^1];
    }

    private static Block SpendOnBothBranches(Schedule run, Miners miners)
    {
        var dropped = miners.Mine(miners.Tip, 5);
        var winner = miners.Mine(miners.Tip, 7, dropped.Coin);
        miners.Submit(run.AnyNode(), dropped, winner);
        return winner;
    }

    private static Block AllFaults(Schedule run, Miners miners)
    {
        run.Lose(40, 5_000);
        run.Duplicate(30, 5_000);
        run.Delay(40, longest: 1_000, 5_000);
        run.Isolate([run.AnyNode()], run.Between(1_000, 5_000), oneWay: run.OneIn(3));
        var winner = miners.Branch(6, 8, 7);
        var doubleSpend = miners.Mine(winner[^1].Hash, 9, winner[0].Coin);
        miners.Scatter(run.Shuffled([.. winner, .. miners.Branch(5, 6, 5, 6), doubleSpend, .. ForgedBranches(miners)]));
        return winner[^1];
    }

    /// <summary>The second block of an episode follows the first or competes with it, and may spend its coin.</summary>
    private sealed class RivalMiners(Schedule run) : Clients
    {
        private const int MaxBlocks = 30;

        private readonly Miners _miners = new(run);
        private readonly List<Block> _blocks = [];
        private string _tip = Block.Genesis;
        private Block? _first;

        public override bool IsFull => _blocks.Count + 2 > MaxBlocks;

        public override void Prepare(IEnumerable<NodeId> nodes)
        {
            _tip = _first?.Hash ?? _tip;
            _first = null;
        }

        public override void Change(NodeId node)
        {
            var parent = _first is not null && run.OneIn(2) ? _first.Hash : _tip;
            var coin = run.OneIn(4) ? _first?.Coin : null;
            var block = _miners.Mine(parent, run.Between(4, 7), coin);
            _first ??= block;
            _blocks.Add(block);
            run.Ask(node, new SubmitBlock(block));
        }

        public override void Glance(NodeId node) => run.AskAll(new ReadTip());

        public override void Look(NodeId node) => run.Ask(node, new ReadTip());

        public override void Finish()
        {
            run.Settle();
            run.AskAll(new ReadTip());
        }
    }
}
