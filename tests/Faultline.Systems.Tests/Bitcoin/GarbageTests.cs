using Faultline.Model.Messages;
using Faultline.Model.Nodes;
using Faultline.Model.Operations;
using Faultline.Systems.Bitcoin;
using Faultline.Systems.Bitcoin.Blocks;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.Bitcoin.Messages;
using Faultline.Systems.Bitcoin.Peers;
using Faultline.Systems.Bitcoin.Sync;
using Faultline.Systems.Tests.Bitcoin.Scenarios;
using Faultline.Systems.Tests.Fuzzing;
using Faultline.Systems.Tests.Nodes;
using static Faultline.Systems.Tests.Nodes.Ids;
using HeadersMessage = Faultline.Systems.Bitcoin.Messages.Headers;

namespace Faultline.Systems.Tests.Bitcoin;

/// <summary>Whatever it receives, a node refuses it with a reason, disconnects the sender, and continues to follow its chain.</summary>
public sealed class GarbageTests
{
    private readonly Town _town = new(4, "miners=3");
    private readonly BitcoinNode _node;
    private readonly NodeBench _bench;
    private int _strangers;

    /// <summary>The node does not mine, and has all blocks but the last three.</summary>
    public GarbageTests()
    {
        _town.Until(0.5);
        for (var i = 0; i < 40; i++) _town.Ask(1 + (i % 4), new KvPut($"k{i}", "v"));
        _town.Until(3);
        _node = new BitcoinNode(_town.Cluster, N4);
        _bench = new NodeBench(_node, N4) { Now = new TimeSpan((BitcoinNetwork.Begin + Town.Hours(3)).UtcTicks) };
        _bench.FinishDisk();
        Follow(Tip.Height - 3);
    }

    private HeaderEntry Tip => _town.ChainOf(1).Tip;

    [Fact, Slow]
    public void Messages_with_any_bits_flipped_and_any_end_missing_are_refused_and_never_throw()
    {
        var (decoded, stranger) = (0, default(NodeId));
        foreach (var message in Garbage.Of(new BitcoinSystem().Codec, Everything(), seed: 6))
        {
            decoded++;
            if (_node.Inside!.Connections.Find(stranger) is null) Connect(stranger = NodeId.Node(100 + ++_strangers));
            _bench.Hear(stranger, message);

            // Accepted data must not break the node later either.
            if (decoded % 500 == 0) _bench.RingNext();
            _bench.FinishDisk();
        }

        Assert.True(decoded > 1_000, $"{decoded} messages were decoded");
        Assert.True(_strangers > 100, $"{_strangers} senders, since most were shut out");
        Follow(Tip.Height);
        Assert.Equal(Tip.Hash, _node.Chain!.Tip.Hash);
    }

    [Fact]
    public void A_block_is_fetched_from_another_peer_after_its_first_sender_was_banned()
    {
        var next = Tip.Ancestor(Tip.Height - 2);
        Connect(N3);
        _node.Inside!.Connections.Find(N3)!.Misbehavior = Misbehavior.Limit - 1;
        _bench.Hear(N3, new CompactBlock(HeaderBytes.Write([next]), 7, ShortIds: [1], [], []));
        Assert.Null(_node.Inside.Connections.Find(N3));
        _bench.Sent.Clear();

        _bench.Hear(N2, new HeadersMessage(HeaderBytes.Write([next])));

        Assert.Equal([next.Hash], Assert.Single(_bench.Take<GetData>()).Blocks);
    }

    /// <summary>An honest peer sends the chain up to a height.</summary>
    private void Follow(int height)
    {
        Connect(N2);
        HeaderEntry[] entries = [.. Enumerable.Range(1, height).Select(Tip.Ancestor)];
        _bench.Hear(N2, new HeadersMessage(HeaderBytes.Write(entries)));
        foreach (var entry in entries) _bench.Hear(N2, new BlockMessage(BlockOf(entry)));
        _bench.FinishDisk();
        Assert.Equal(height, _node.Chain!.Tip.Height);
    }

    private void Connect(NodeId peer) =>
        _bench.Hear(peer, new VersionMessage(1, 0, ConnectionKind.Full, IsAnswer: false), new VersionAcknowledged(1));

    private Block BlockOf(HeaderEntry entry) => _town.ChainOf(1).Find(entry)!;

    /// <summary>One message of each kind, about the next block that the node lacks and about a payment in the one after it.</summary>
    private IEnumerable<Message> Everything()
    {
        var (next, last) = (Tip.Ancestor(Tip.Height - 2), Tip);
        var (block, hash) = (BlockOf(next), next.Hash);
        var payment = Enumerable.Range(1, Tip.Height).SelectMany(height => BlockOf(Tip.Ancestor(height)).Transactions[1..].ToArray()).Last();
        return
        [
            new VersionMessage(1, 5, ConnectionKind.Full, IsAnswer: false), new VersionMessage(1, 5, ConnectionKind.Full, IsAnswer: true),
            new VersionAcknowledged(1), new Disconnect(DisconnectReason.Done), new Ping(1, hash), new Pong(1, hash), new GetAddresses(),
            new Addresses([new SeenAddress(N1, BitcoinNetwork.Start), new SeenAddress(N3, BitcoinNetwork.Start)]),
            new Inventory([payment.Id], [hash]), new GetData([payment.Id], [next.Parent!.Hash], Compact: true), new NotFound([payment.Id], [hash]),
            new GetHeaders([next.Parent.Hash, Tip.Ancestor(0).Hash], last.Hash), new TransactionMessage(payment), new SendCompact(HighBandwidth: true),
            new CompactBlock(HeaderBytes.Write([next]), 7, [1, 0, 0, 0, 0, 0, 2, 0, 0, 0, 0, 0], [block.Transactions[0]], [0]),
            new GetBlockTransactions(next.Parent.Hash, [0]), new BlockTransactions(hash, [payment, payment]),
            new HeadersMessage(HeaderBytes.Write([next, Tip.Ancestor(next.Height + 1)])), new BlockMessage(block),
        ];
    }
}
