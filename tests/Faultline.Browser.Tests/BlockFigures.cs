using Faultline.Simulation.Faults;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Workbench.Mining;
using Faultline.Workbench.Runs;

namespace Faultline.Browser.Tests;

/// <summary>Computes the figures of the lessons on block chains from the blocks of a run.</summary>
internal static class BlockFigures
{
    /// <summary>The first nodes have computers, and the others are names of the stranger.</summary>
    private const int Computers = 10;

    public static Figure Of(string name, RunSetup setup, BlockHistory history)
    {
        var (blocks, options) = (history.Blocks, setup.Cluster.Options);
        var chain = blocks.Where(block => block.Entry.IsAncestorOf(history.Tip!)).ToList();
        var cut = setup.Plan.Faults.OfType<PartitionFault>().SingleOrDefault();
        var apart = blocks.Where(block => block.Found >= cut?.Start && block.Found < cut.End).ToList();
        var periods = chain.GroupBy(block => block.Entry.Height / options.Number("retarget"))
            .Where(period => period.Count() == options.Number("retarget")).ToList();
        return name switch
        {
            "stranger.names" => Figure.Exactly(setup.Settings.Nodes - Computers, setup.Settings.Nodes),
            "stranger.blocks" or "voter.blocks" => FoundBy(static miner => miner > Computers),
            "n1.blocks" => FoundBy(static miner => miner == 1),
            "n1.power" => Figure.Exactly(options.Number("first-share") / 10.0),
            "refused" => Figure.Exactly(Forge(mined: 0).Refused, blocks.Count),
            "mined" => Figure.Exactly(1),
            "hashes" => Figure.Exactly(Forge(mined: 1).Hashes),
            "left" => Figure.Exactly(Forge(mined: 1).Refused),
            "inside" => Figure.Exactly(apart.Count(block => cut!.Side.Contains(block.Miner))),
            "outside" => Figure.Exactly(apart.Count(block => cut!.Other.Contains(block.Miner))),
            "abandoned" => Figure.Exactly(apart.Except(chain).Count()),
            "once.again" => Figure.Exactly(chain.Single(static block => block.Holds == "Payment").Entry.Height),
            "long-twice.depth" or "majority.depth" => Figure.Exactly(DepthOfLostPayment()),

            // The student has three times the power of the others, and keeps three blocks.
            "needed" => Figure.Exactly(Enumerable.Range(1, 999).First(own => 3 + own > chain.Count + (own / 3.0))),
            "long-twice.apart" => Figure.Exactly((cut!.End - cut.Start).TotalSeconds),
            "rush" => Figure.Rounded(periods.Min(IntervalIn)),
            "after" => Figure.Rounded(IntervalIn(periods[^1])),
            "difficulty" => Figure.Rounded(WorkOf(periods[^1].First()) / WorkOf(chain[0])),
            _ => throw new InvalidOperationException($"nothing computes {{{name}}}"),
        };

        int DepthOfLostPayment()
        {
            var paid = blocks.Except(chain).Single(static block => block.Holds == "Payment");
            return blocks.Count(block => paid.Entry.IsAncestorOf(block.Entry));
        }

        Figure FoundBy(Func<int, bool> isMeant) =>
            Figure.Exactly(blocks.Count(block => isMeant(block.Miner.Number)), blocks.Count);

        double IntervalIn(IEnumerable<MinedBlock> period) =>
            period.Average(block => (block.Found - chain[chain.IndexOf(block) - 1].Found).TotalSeconds);

        // The student edits block 4, and leaves the text that the page suggests.
        (int Refused, long Hashes) Forge(int mined)
        {
            var forgery = new Forgery(blocks.ToList().IndexOf(chain[3]), "n1 pays n2 1,000 coins", mined);
            return (forgery.Check(history).Count(static block => block.Problem is not null), forgery.Hashes);
        }
    }

    private static double WorkOf(MinedBlock block) => Target.Work(block.Entry.Header.Bits).ToDouble();
}
