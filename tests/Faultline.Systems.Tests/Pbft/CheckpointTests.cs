using Faultline.Model.Nodes;
using Faultline.Model.Operations;
using Faultline.Model.Randomness;
using Faultline.Systems.Pbft;
using Faultline.Systems.Tests.Nodes;
using static Faultline.Systems.Tests.Nodes.Ids;

namespace Faultline.Systems.Tests.Pbft;

/// <summary>Checkpoints, garbage collection and state transfer (section 4.3). The test plays three of four replicas.</summary>
public sealed class CheckpointTests
{
    private readonly Cast _cast = new(options: [("checkpoint-every", "2"), ("window", "4"), ("state-chunk", "16")]);

    [Fact]
    public void A_checkpoint_is_stable_when_a_quorum_has_signed_it_and_the_window_moves()
    {
        var replica = new Replica(_cast.Cluster, N2);
        var bench = Cast.Start(replica, N2);
        OrderTwo(bench);
        var own = bench.Take<Checkpoint>()[0];
        Assert.True(own.IsAuthentic(_cast.Members));
        bench.Hear(N3, _cast.Checkpoint(N3, 2, own.StateDigest), _cast.Checkpoint(N3, 2, own.StateDigest));
        bench.Hear(N1, _cast.Checkpoint(N1, 2, default));
        Assert.Equal(0, replica.State.Log.Low);
        bench.Hear(N4, _cast.Checkpoint(N4, 2, own.StateDigest));

        Assert.Equal((2, 6), ((int)replica.State.Log.Low, (int)replica.State.Log.High));
        Assert.True(replica.State.Stable.IsValid(_cast.Members));
        Assert.Contains(bench.Said, static said => said is { Kind: NodeEventKind.SnapshotTaken, Index: 2 });
    }

    /// <summary>Without it no checkpoint might be stable, and after the high watermark nothing can be proposed.</summary>
    [Fact]
    public void A_vote_for_a_checkpoint_is_sent_again_to_a_replica_where_it_is_not_stable()
    {
        var bench = _cast.Start(N2);
        OrderTwo(bench);
        var vote = bench.Take<Checkpoint>()[0];
        bench.Sent.Clear();
        bench.Hear(N3, _cast.Sign(new Status(N3, 0, false, 0, 2, [])));

        Assert.Equal([N3], Cast.ReceiversOf<Checkpoint>(bench));
        Assert.Equal(vote.Sequence, bench.Take<Checkpoint>()[0].Sequence);
    }

    /// <summary>All votes have reached this replica, and too few the others. These do not know that they could send the state.</summary>
    [Fact]
    public void A_replica_that_gets_no_state_shows_the_others_the_proof_of_it()
    {
        var bench = _cast.Start(N3);
        foreach (var other in new[] { N1, N2, N4 }) bench.Hear(other, _cast.Checkpoint(other, 2, default));
        Ring(bench, 5);

        Assert.Equal(2, bench.Take<CheckpointProof>()[0].Certificate.Sequence);
    }

    [Fact]
    public void After_a_restart_the_stable_state_is_there()
    {
        var before = new Replica(_cast.Cluster, N2);
        var bench = Stable(before);
        bench.FinishDisk();

        var after = new Replica(_cast.Cluster, N2);
        Cast.StartAgain(after, N2, bench);

        Assert.Equal((2L, 2L), (after.State.Executed, after.State.Stable.Sequence));
        Assert.Equal(Cast.Save(before.State.Store), Cast.Save(after.State.Store));
    }

    /// <summary>The large state of checkpoint 2 is saved; for 4 and 6 only the proofs are written.</summary>
    [Fact]
    public void Behind_a_saved_state_the_batches_are_executed_again()
    {
        var before = new Replica(_cast.Cluster, N2);
        var bench = Cast.Start(before, N2);
        for (var sequence = 1; sequence <= 6; sequence++)
        {
            if (sequence == 3) bench.MostWrittenInOneStep = 0;
            _cast.Order(bench, 0, sequence, [N1, N4], _cast.Put(C1, sequence, $"k{sequence}", new string('v', sequence == 1 ? 5_000 : 1)));
            Agree(bench);
            bench.FinishDisk();
        }

        var after = new Replica(_cast.Cluster, N2);
        Cast.StartAgain(after, N2, bench);

        Assert.InRange(bench.MostWrittenInOneStep, 1, 2_000);
        Assert.Equal((6L, 6L, 2L), (after.State.Executed, after.State.Stable.Sequence, after.State.Need.Saved.Index));
        Assert.Equal(Cast.Save(before.State.Store), Cast.Save(after.State.Store));
    }

    /// <summary>30 batches are executed before a quorum has signed the checkpoint. The journal has them already.</summary>
    [Fact]
    public void A_state_is_saved_in_short_steps_however_late_its_checkpoint_is_stable()
    {
        const string NextPart = "next part of a snapshot";
        var cast = new Cast(options: [("checkpoint-every", "10"), ("window", "64")]);
        var before = new Replica(cast.Cluster, N2);
        var bench = Cast.Start(before, N2);
        for (var i = 1; i <= 40; i++) cast.Order(bench, 0, i, [N1, N4], cast.Put(C1, i, $"k{i}", new string('v', 50_000)));
        var own = bench.Take<Checkpoint>()[0];

        bench.MostWrittenInOneStep = 0;
        foreach (var other in new[] { N1, N4 }) bench.Hear(other, cast.Checkpoint(other, own.Sequence, own.StateDigest));
        for (var i = 0; i < 100 && before.State.Need.Saved.Index == 0; i++)
        {
            bench.FinishDisk();
            if (bench.Timers.ContainsKey(NextPart)) bench.RingNext(NextPart);
        }

        bench.FinishDisk();
        Assert.Equal(10, before.State.Need.Saved.Index);
        Assert.InRange(bench.MostWrittenInOneStep, 1, 300_000);
        var after = new Replica(cast.Cluster, N2);
        Cast.StartAgain(after, N2, bench);
        Assert.Equal((10L, 30), (after.State.Stable.Sequence, after.State.Log.Slots().Count(static slot => slot.Prepared is not null)));
    }

    /// <summary>
    /// Eight MB in four groups of keys. After one write, a checkpoint hashes only that key, and not the other 2 MB of its group. Otherwise, with 500
    /// MB of state and a write to each group, every checkpoint would hash the whole state while clients wait.
    /// </summary>
    [Fact]
    public void A_checkpoint_of_a_large_state_takes_short_steps_and_then_only_what_has_changed()
    {
        var store = new Store(groups: 4);
        for (var i = 1; i <= 128; i++) store.Execute(new Request(C1, i, false, new KvPut($"k{i}", new string('v', 1 << 15)), []), i);
        var first = new StateImage(128, store.Hold(), 4_096);
        var steps = 1;
        while (!first.Measure(1 << 20)) steps++;
        store.Execute(new Request(C1, 129, false, new KvPut("k1", "other"), []), 129);
        var second = new StateImage(129, store.Hold(), 4_096);

        Assert.InRange(steps, 7, 9);
        Assert.True(second.Measure(1 << 12));
        Assert.NotEqual(first.Digest, second.Digest);
        var same = new Store(groups: 4);
        Assert.True(same.TryLoad(Cast.SectionsOf(store)));
        Assert.Equal(second.Digest, Cast.ImageOf(same, 129, 4_096).Digest);
    }

    /// <summary>The digest depends only on the state, and not on cached hashes: otherwise honest replicas would disagree.</summary>
    [Fact]
    public void What_is_known_of_earlier_checkpoints_never_changes_a_digest()
    {
        var random = new Prng(1);
        var store = new Store(groups: 4);
        for (var i = 1; i <= 600; i++)
        {
            var key = $"k{random.Below(40)}";
            KvOperation operation = random.Below(3) switch
            {
                0 => new KvDelete(key),
                1 => new KvGet(key),
                _ => new KvPut(key, new string('v', random.Below(40))),
            };
            store.Execute(new Request(NodeId.Client(1 + random.Below(5)), i, false, operation, []), i);
            if (random.Below(4) > 0) continue;

            // Some images are abandoned half-way, as when another state replaces them.
            var image = new StateImage(i, store.Hold(), 64);
            if (!image.Measure(random.Below(2_000))) continue;
            var fresh = new Store(groups: 4);
            Assert.True(fresh.TryLoad(Cast.SectionsOf(store)));
            Assert.Equal(Cast.ImageOf(fresh, i, 64).Digest, image.Digest);
        }
    }

    /// <summary>Each garbage collection pauses the node, so saving a large state must not cause more of them.</summary>
    [Fact]
    public void A_large_state_is_measured_and_saved_without_new_arrays_for_its_parts()
    {
        var store = new Store(groups: 64);
        for (var i = 1; i <= 128; i++) store.Execute(new Request(C1, i, false, new KvPut($"k{i}", new string('v', 1 << 15)), []), i);
        var image = new StateImage(128, store.Hold(), 4_096);

        var before = GC.GetAllocatedBytesForCurrentThread();
        while (!image.Measure(1 << 20))
        {
        }

        var length = image.Save().Sum(static part => (long)part.Length);

        Assert.InRange(length, 8_000_000, 9_000_000);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 3_000_000);
    }

    [Fact]
    public void A_replica_that_is_behind_takes_a_proved_state_and_none_other()
    {
        var source = new Replica(_cast.Cluster, N2);
        var from = Stable(source);
        var behind = new Replica(_cast.Cluster, N3);
        var bench = Cast.Start(behind, N3);
        var proof = _cast.Sign(new CheckpointProof(N2, source.State.Stable, []));

        bench.Hear(N2, _cast.Sign(proof with { Certificate = proof.Certificate with { StateDigest = default } }));
        bench.Hear(N2, _cast.Sign(proof with { Certificate = proof.Certificate with { Sequence = 4 } }));
        Ring(bench, 5);
        Assert.Empty(bench.Take<FetchState>());
        bench.Hear(N2, proof);
        Ring(bench, 15);
        var first = bench.Take<FetchState>()[0];
        Assert.Equal((2L, 0), (first.Sequence, first.Index));

        for (var i = 0; i < 20 && behind.State.Executed == 0; i++)
        {
            foreach (var ask in bench.Take<FetchState>().Append(first)) from.Hear(N3, ask);
            foreach (var chunk in from.Take<StateChunk>())
            {
                if (behind.State.Executed > 0) break;
                byte[] lie = [.. chunk.Bytes];
                lie[0] ^= 1;
                bench.Hear(N4, _cast.Sign(chunk with { Author = N4, Bytes = lie }));
                Assert.Equal(0, behind.State.Executed);
                bench.Hear(N2, chunk);
            }

            Ring(bench, 2);
        }

        Assert.Equal(2, behind.State.Executed);
        Assert.Equal(Cast.Save(source.State.Store), Cast.Save(behind.State.Store));
        Assert.Contains(bench.Said, static said => said is { Kind: NodeEventKind.SnapshotInstalled, Index: 2 });
        Assert.True(behind.Rejections.Counts["a part that does not belong to the proved state"] > 0);
    }

    /// <summary>
    /// Section 4.4: the primary has signed a pre-prepare for each sequence number up to max-s in its new view. It lags behind, so these numbers are
    /// above its watermarks until a state transfer has moved them.
    /// </summary>
    [Theory]
    [InlineData("none", new[] { 7 })]
    [InlineData("forgets-new-view", new[] { 3 })]
    public void A_new_primary_that_must_fetch_the_state_proposes_behind_all_that_its_new_view_holds(string mistake, int[] proposed)
    {
        var cast = new Cast(clients: 9, options: [("checkpoint-every", "2"), ("window", "5"), ("state-chunk", "16"), ("mistake", mistake)]);
        var source = new Replica(_cast.Cluster, N3);
        var from = Stable(source, N3);
        var primary = new Replica(cast.Cluster, N2);
        var bench = Cast.Start(primary, N2);
        var prepared = Enumerable.Range(3, 4).Select(i => cast.Prepared(0, i, cast.Put(NodeId.Client(i), 1))).ToArray();
        foreach (var other in new[] { N3, N4 })
            bench.Hear(other, cast.Sign(new ViewChange(other, 1, source.State.Stable, prepared, [])));
        bench.FinishDisk();
        Assert.Equal([3, 4, 5, 6], bench.Take<NewView>()[0].Proposals.Select(static proposal => (int)proposal.Sequence));

        Transfer(from, bench, () => primary.State.Executed == 2);
        bench.Hear(C1, cast.Put(C1, 9));
        bench.FinishDisk();

        Assert.Equal(proposed, bench.Take<PrePrepare>().Select(static message => (int)message.Sequence).Distinct());
    }

    [Fact]
    public void Parts_are_asked_of_all_others_in_turn()
    {
        var source = new Replica(_cast.Cluster, N2);
        Stable(source);
        var bench = _cast.Start(N3);
        bench.Hear(N2, _cast.Sign(new CheckpointProof(N2, source.State.Stable, [])));
        Ring(bench, 30);

        Assert.Equal([N1, N2, N4], Cast.ReceiversOf<FetchState>(bench).Distinct().Order());
    }

    [Fact]
    public void Checkpoint_messages_of_a_faulty_replica_take_no_more_than_its_own_places()
    {
        var replica = new Replica(_cast.Cluster, N2);
        var bench = Cast.Start(replica, N2);
        for (var sequence = 1_000_000; sequence < 1_001_000; sequence++) bench.Hear(N4, _cast.Checkpoint(N4, sequence, default));
        OrderTwo(bench);
        var own = bench.Take<Checkpoint>()[0];
        bench.Hear(N1, _cast.Checkpoint(N1, 2, own.StateDigest));
        bench.Hear(N3, _cast.Checkpoint(N3, 2, own.StateDigest));

        Assert.Equal(2, replica.State.Stable.Sequence);
    }

    [Fact]
    public void The_primary_stops_at_the_high_watermark()
    {
        var cast = new Cast(clients: 20, options: [("checkpoint-every", "2"), ("window", "4"), ("batch", "1")]);
        var replica = cast.Start(N1);
        for (var client = 1; client <= 20; client++) replica.Hear(NodeId.Client(client), cast.Put(NodeId.Client(client), 1));
        replica.FinishDisk();

        Assert.Equal([1, 2, 3, 4], replica.Take<PrePrepare>().Select(static p => (int)p.Sequence).Distinct());
    }

    [Fact]
    public void Numbers_at_the_end_of_all_numbers_are_refused_and_harm_nobody()
    {
        var replica = new Replica(_cast.Cluster, N2);
        var bench = Cast.Start(replica, N2);
        foreach (var number in new[] { long.MaxValue, long.MaxValue - 1, PbftSettings.MaxNumber, -1, long.MinValue })
        {
            bench.Hear(N3, _cast.Sign(new Status(N3, 0, false, 0, number, [])), _cast.Sign(new Status(N3, number, true, number, number, [])));
            bench.Hear(N3, _cast.Sign(new Prepare(N3, number, number, default, [])), _cast.Sign(new Commit(N3, number, number, default, [])));
            bench.Hear(N3, _cast.Sign(new Checkpoint(N3, number, default, [])), _cast.Sign(new FetchState(N3, number, int.MaxValue, [])));
            bench.Hear(N3, _cast.Sign(new FetchBatch(N3, number, default, [])), _cast.Sign(new BatchBody(N3, number, [], [])));
            bench.Hear(N3, _cast.Sign(new StateChunk(N3, number, int.MaxValue, int.MaxValue, [1], [], [])));
            bench.Hear(N3, _cast.Sign(new RejoinRequest(N3, number, [])), _cast.Sign(new Complaint(N3, number, [])));
            bench.Hear(N3, _cast.Sign(new RejoinReply(N3, number, number, CheckpointCertificate.Beginning, [])));
            bench.Hear(N3, _cast.Sign(new ViewChange(N3, number, CheckpointCertificate.Beginning, [], [])));
            bench.Hear(N3, _cast.Sign(new NewView(N3, number, [], [], [])));
            if (number >= 0) bench.Hear(N3, _cast.Sign(new PrePrepare(_cast.Members.Primary(number), number, number, [], [])));
        }

        bench.FinishDisk();
        Ring(bench, 20);
        Assert.Equal(0, replica.State.View);
    }

    /// <summary>Transfers the state of one replica to another, part by part.</summary>
    private static void Transfer(NodeBench from, NodeBench to, Func<bool> isThere)
    {
        for (var i = 0; i < 50 && !isThere(); i++)
        {
            Ring(to, 1);
            foreach (var ask in to.Take<FetchState>()) from.Hear(N2, ask);
            foreach (var chunk in from.Take<StateChunk>()) to.Hear(N3, chunk);
        }

        Assert.True(isThere());
        to.FinishDisk();
    }

    private void OrderTwo(NodeBench bench)
    {
        _cast.Order(bench, 0, 1, [N1, N4], _cast.Put(C1, 1, value: "a rather long value, so that the state has parts"));
        _cast.Order(bench, 0, 2, [N1, N4], _cast.Put(C1, 2, key: "q"));
    }

    private NodeBench Stable(Replica replica, NodeId? self = null)
    {
        var bench = Cast.Start(replica, self ?? N2);
        OrderTwo(bench);
        Agree(bench);
        Assert.Equal(2, replica.State.Stable.Sequence);
        return bench;
    }

    /// <summary>If the replica has just signed a checkpoint, two others sign the same one.</summary>
    private void Agree(NodeBench bench)
    {
        if (bench.Take<Checkpoint>() is not [var own, ..]) return;
        foreach (var other in new[] { N1, N4 }) bench.Hear(other, _cast.Checkpoint(other, own.Sequence, own.StateDigest));
    }

    private static void Ring(NodeBench bench, int times)
    {
        for (var i = 0; i < times; i++) bench.RingNext("tick");
    }
}
