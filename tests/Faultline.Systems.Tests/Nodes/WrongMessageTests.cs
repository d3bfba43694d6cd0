using Faultline.Crdt;
using Faultline.Model.Nodes;
using Faultline.Model.Systems;
using Faultline.Systems.CausalStore;
using Faultline.Systems.Clocks;
using Faultline.Systems.MultiPaxos;
using Faultline.Systems.Quorum;
using static Faultline.Systems.Tests.Nodes.Ids;

namespace Faultline.Systems.Tests.Nodes;

/// <summary>A wrong message is no bug of its receiver, so it must not break an assertion.</summary>
public sealed class WrongMessageTests
{
    [Fact]
    public void A_snapshot_with_a_wrong_digest_is_dropped()
    {
        var node = Started(new KvPaxos());

        node.Hear(N1, new SnapshotChunk(Index: 5, Offset: 0, Length: 1, Digest: 0, [1]));

        Assert.DoesNotContain(node.Said, static said => said.Kind == NodeEventKind.SnapshotInstalled);
    }

    [Fact]
    public void A_write_may_replace_a_value_with_a_later_time()
    {
        var node = Started(new KvQuorum());

        var first = Write(CausalContext.Empty, time: 2);

        Assert.Equal(1, Write(first.Context, time: 1).Sequence);

        KeyWritten Write(CausalContext seen, long time)
        {
            node.Hear(C1, new WriteKey(time, "k", "v", seen, new Stamp(time, 1), Replicas: 1, default));
            node.RingNext("write out");
            node.FinishDisk();
            return Assert.Single(node.Take<KeyWritten>());
        }
    }

    [Fact]
    public void An_update_may_claim_to_follow_writes_that_its_receiver_never_made()
    {
        var node = Started(new KvCrdt());
        node.Hear(C1, new CausalWrite(1, "k", "v", []));
        node.FinishDisk();
        var own = node.Take<CausalReply>().Single().Seen.Single();

        node.Hear(N1, new Updates([new Update(1, 1, [new Dot(own.Replica, own.Number + 1)], new MapPart([], [], []))]));
        node.Hear(C1, new CausalRead(2, "k", []));
        node.FinishDisk();

        Assert.Equal(["v"], node.Take<CausalReply>().Single().Values);
    }

    [Fact]
    public void A_correction_with_a_negative_error_is_ignored()
    {
        var node = Started(new ClocksSystem(), new() { ["algorithm"] = "berkeley" });

        node.Hear(N1, new TimeCorrection(Round: 1, Lead: 0, Error: long.MinValue / 2, Taken: 0));
        node.RingNext("show the time");

        Assert.Null(Assert.Single(node.Said).Text);
    }

    private static NodeBench Started(SystemDefinition system, Dictionary<string, string>? options = null)
    {
        var node = new NodeBench(system.CreateNode(Cluster.Create(3, 1, new SystemOptions(system.Options, options ?? [])), N2), N2);
        node.FinishDisk();
        return node;
    }
}
