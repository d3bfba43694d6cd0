using Faultline.Model.Nodes;
using Faultline.Simulation.Networks;
using Faultline.Systems.Bitcoin;
using Faultline.Systems.Bitcoin.Analysis;
using Faultline.Systems.Bitcoin.Attacks;
using Faultline.Systems.Bitcoin.Transactions;
using Faultline.Systems.Tests.Bitcoin.Scenarios;

namespace Faultline.Sweeps.Bitcoin;

/// <summary>A selfish miner among honest nodes, all of them real: its share of the chain matches the formula of Eyal and Sirer.</summary>
public sealed class SelfishTests(ITestOutputHelper output)
{
    private const int Nodes = 6;
    private const ulong FirstSeed = 2014;

    /// <summary>
    /// Nodes regularly save all coins, and each block adds one, so a run's cost grows with the square of its length.
    /// </summary>
    private const int MaxBlocksPerRun = 10_000;

    /// <summary>Within three standard errors, and above the share of honest mining.</summary>
    /// <remarks>
    /// If the miner's own links are the slow ones, an honest block reaches all nodes before the miner's competing one, and nobody follows
    /// it. If the honest links are slower, all follow except the one of five that found the honest block: four fifths.
    /// </remarks>
    [Theory]
    [InlineData(400, false, 800)]
    [InlineData(350, true, 800)]
    public void It_earns_what_the_formula_says(int perMille, bool isHeardFirst, int blocks) => Check(perMille, isHeardFirst, blocks, 1);

    /// <summary>With this many blocks the standard error is below 0.002.</summary>
    [Theory(Explicit = true)]
    [InlineData(250, false)]
    [InlineData(350, false)]
    [InlineData(250, true)]
    [InlineData(350, true)]
    public void Over_300_000_blocks_it_earns_that_within_0_005(int perMille, bool isHeardFirst) => Check(perMille, isHeardFirst, 300_000, 0.005);

    private void Check(int perMille, bool isHeardFirst, int blocks, double maxApart)
    {
        var mined = 0;
        var isOwn = new List<bool>();
        var seed = FirstSeed;
        for (var left = blocks; left > 0; left -= MaxBlocksPerRun)
        {
            var network = Run(perMille, isHeardFirst, Math.Min(left, MaxBlocksPerRun), seed++);
            mined += network.Count(NodeEventKind.Mined);
            isOwn.AddRange(WhichBlocksAreOwn(network));
        }

        var earned = isOwn.Count(static own => own) / (double)isOwn.Count;
        var followers = isHeardFirst ? (Nodes - 2.0) / (Nodes - 1) : 0;
        var expected = SelfishMining.Revenue(perMille / 1_000.0, followers);
        var error = ErrorOf(isOwn);
        output.WriteLine($"{mined} blocks found, {isOwn.Count} stay, {earned:0.0000} of them the selfish miner's, {expected:0.0000} expected, standard error {error:0.0000}");
        Assert.Equal(blocks, mined, 4 * Math.Sqrt(blocks));
        Assert.Equal(expected, earned, Math.Min(maxApart, 3 * error));
        if (followers > 0 || perMille > 333) Assert.True(earned > perMille / 1_000.0, "and that is more than honest mining would give");
    }

    /// <summary>For each block in the chain of an honest node, whether it pays the selfish miner.</summary>
    private static IEnumerable<bool> WhichBlocksAreOwn(Town network)
    {
        var chain = network.ChainOf(2);
        var selfish = KeyHash.Of(BitcoinNetwork.From(network.Cluster).KeyOf(AttackPlan.Attacker).PublicKey);
        for (var at = chain.Tip; at.Parent is not null; at = at.Parent)
            yield return chain.Find(at)!.Transactions[0].Outputs[0].Lock == selfish;
    }

    /// <summary>
    /// The standard error of a share of blocks that come in runs, from the shares of batches of 50, which are nearly independent.
    /// </summary>
    private static double ErrorOf(List<bool> blocks)
    {
        double[] shares = [.. blocks.Chunk(50).Where(static batch => batch.Length == 50).Select(static batch => batch.Count(static own => own) / 50.0)];
        var mean = shares.Average();
        return Math.Sqrt(shares.Sum(share => (share - mean) * (share - mean)) / (shares.Length - 1) / shares.Length);
    }

    private static Town Run(int perMille, bool isHeardFirst, int blocks, ulong seed)
    {
        var hours = blocks / 6.0;
        var (quick, slow) = (TimeSpan.FromMilliseconds(10), TimeSpan.FromMilliseconds(200));
        var own = Enumerable.Range(2, Nodes - 1).Select(other => new LinkSettings
        {
            From = AttackPlan.Attacker,
            To = NodeId.Node(other),
            Latency = LatencyDistribution.Constant(isHeardFirst ? quick : slow),
        });
        var options = $"attack=selfish first-share={perMille} retarget=0";
        var town = new Town(Nodes, options, seed: seed, latency: isHeardFirst ? slow : quick, links: [.. own]);
        return town.Until(hours);
    }
}
