using Faultline.Model.Nodes;
using Faultline.Model.Randomness;
using Faultline.Model.Systems;
using Faultline.Systems.Bitcoin;
using Faultline.Systems.Bitcoin.Attacks;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.Bitcoin.Messages;
using Faultline.Systems.Bitcoin.Sync;
using Faultline.Systems.BlockChain;
using Faultline.Systems.Tests.Bitcoin.Scenarios;
using HeadersMessage = Faultline.Systems.Bitcoin.Messages.Headers;

namespace Faultline.Sweeps.Bitcoin;

/// <summary>
/// A tenth of the hash rate is spent on headers with little work: the scenarios bitcoin-header-spam and bitcoin-header-spam-refused.
/// </summary>
public sealed class HeaderSpamTests
{
    private const string Options = "attack=header-spam first-share=100 block-interval=100 retarget=36 easiest=4096";
    private const long Enough = 1_000_000;

    [Fact]
    public void Where_work_is_counted_first_the_flood_is_seen_and_nothing_of_it_is_kept()
    {
        var town = Town("on").Until(16);

        foreach (var node in Honest(town))
        {
            var parts = node.Inside!;
            Assert.True(parts.Headers.LowWorkHeaders >= LowWorkChain.Max / 16, $"{parts.Headers.LowWorkHeaders} came");
            Assert.InRange(parts.Chain.Tree.Blocks.Count, parts.Chain.Tip.Height + 1, parts.Chain.Tip.Height + 100);
            Assert.InRange(node.MemoryInUse, 1, Enough / 2);
            Assert.All(parts.Connections.Open, static peer => Assert.Null(peer.Chain.Presync));
        }
    }

    [Fact]
    public void Where_it_is_not_every_header_is_kept()
    {
        var town = Town("off").Until(16);

        foreach (var node in Honest(town))
        {
            Assert.Equal(0, node.Inside!.Headers.LowWorkHeaders);
            Assert.True(node.Inside.Chain.Tree.Blocks.Count > LowWorkChain.Max / 2, $"{node.Inside.Chain.Tree.Blocks.Count} were kept");
            Assert.True(node.MemoryInUse > 2 * Enough, $"{node.MemoryInUse} bytes");
            Assert.Equal(node.Chain!.Tip, node.Chain.Tree.BestHeader);
        }
    }

    [Fact]
    public void What_is_noted_of_headers_that_are_not_kept_counts_as_memory()
    {
        var town = Town("on");
        BitcoinNode? struck = null;
        for (var hours = 13.0; struck is null && hours < 16; hours += 0.0001)
            struck = Honest(town.Until(hours)).FirstOrDefault(static node => node.Inside!.Connections.Open.Any(static peer => peer.Chain.Presync is not null));

        Assert.NotNull(struck);
        var (with, noted) = (struck.MemoryInUse, struck.Inside!.Connections.Open.Sum(static peer => peer.Chain.Presync?.Bytes ?? 0));
        foreach (var peer in struck.Inside.Connections.Open) peer.Chain.Presync = null;
        Assert.True(noted >= Locator.MaxHeaders / 16);
        Assert.Equal(noted, with - struck.MemoryInUse);
    }

    [Fact]
    public void What_was_noted_is_forgotten_when_the_headers_do_not_go_on()
    {
        // The liar starts a chain with little work and, asked for more, starts another one that fits into one message.
        LowWorkChain? spam = null;
        var asked = 0;
        var town = new Town(5, "block-interval=100 retarget=36 easiest=4096", instead: (cluster, id) => id.Number != 5 ? null : new Impostor(
            cluster,
            [NodeId.Node(1)],
            (context, from, message) =>
            {
                if (message is not GetHeaders ask || spam is null || spam.After(ask.Locator[0]).Count == 0) return;
                asked++;
                context.Send(from, new HeadersMessage(HeaderBytes.Write([.. spam.Beginning.Take(Locator.MaxHeaders - 1)])));
            },
            context =>
            {
                if (spam is not null || context.Clock.GetTimestamp() < TimeSpan.FromHours(14).Ticks) return;
                spam = SpamOf(BitcoinNetwork.From(cluster));
                spam.Grow(Prng.Stream(1, "spam"), BitcoinNetwork.Begin);
                spam.Grow(Prng.Stream(1, "spam"), context.Clock.GetUtcNow() + TimeSpan.FromHours(6));
                context.Send(NodeId.Node(1), new HeadersMessage(HeaderBytes.Write(spam.Beginning)));
            }));
        var parts = town.Until(14.1).Node(1).Inside!;

        Assert.Equal((1, (2 * Locator.MaxHeaders) - 1), (asked, parts.Headers.LowWorkHeaders));
        Assert.Null(parts.Connections.Find(NodeId.Node(5))!.Chain.Presync);
    }

    [Fact]
    public void The_headers_are_valid_have_their_tickets_and_no_more_work_than_the_hash_rate_allows()
    {
        var network = BitcoinNetwork.From(Cluster.Create(3, 0, OptionsOf("on")));
        var spam = SpamOf(network);
        var tree = new BlockTree(new HeaderPool(network.Parameters));
        var end = BitcoinNetwork.Begin + TimeSpan.FromHours(20);

        // In five hours a tenth of the hash rate finds 18 first blocks, within three standard errors.
        var random = Prng.Stream(1, "spam");
        spam.Grow(random, BitcoinNetwork.Begin);
        spam.Grow(random, BitcoinNetwork.Begin + TimeSpan.FromHours(5));
        Assert.InRange(spam.Length, 5, 31);
        spam.Grow(random, end);

        Assert.Equal(LowWorkChain.Max, spam.Length);
        var last = Hash256.Zero;
        for (var headers = spam.Beginning; headers.Count > 0; headers = spam.After(last))
        {
            Assert.Equal(Locator.MaxHeaders, headers.Count);
            foreach (var header in headers) Assert.Null(tree.Add(header.Header, end.ToUnixTimeSeconds(), out _));
            last = headers[^1].Hash;
        }

        // One period at the first difficulty, the next ones at a quarter of the one before, and then thousands of headers at almost no
        // cost.
        Assert.Equal(LowWorkChain.Max, tree.BestHeader.Height);
        Assert.InRange(tree.BestHeader.ChainWork.ToDouble() / network.Headers.Genesis.ChainWork.ToDouble(), 36, 72);
    }

    [Fact]
    public void Only_without_the_defence_it_is_too_strong()
    {
        Assert.Null(AttackPlan.WhyTooStrong(SettingsOf("on")));
        Assert.StartsWith("n1 floods its peers with headers of little work", AttackPlan.WhyTooStrong(SettingsOf("off")), StringComparison.Ordinal);
    }

    private static Town Town(string presync) => new(5, $"{Options} presync={presync}");

    private static LowWorkChain SpamOf(BitcoinNetwork network) =>
        new(network.Parameters, network.Headers.Genesis, network.Proof, network.HashesPerSecond / 10, null);

    private static IEnumerable<BitcoinNode> Honest(Town town) => town.Nodes.Skip(1);

    private static BitcoinSettings SettingsOf(string presync) => new(Cluster.Create(3, 0, OptionsOf(presync)));

    private static SystemOptions OptionsOf(string presync) => new(
        new BitcoinSystem().Options,
        $"{Options} presync={presync}".Split(' ').Select(static pair => pair.Split('=')).ToDictionary(static pair => pair[0], static pair => pair[1]));
}
