using System.Buffers;
using System.Reflection;
using Faultline.Model.Messages;
using Faultline.Model.Nodes;
using Faultline.Model.Operations;
using Faultline.Model.Systems;
using Faultline.Systems.KeyValue;
using Faultline.Systems.MultiPaxos;
using Faultline.Systems.Paxos;
using Faultline.Systems.Sessions;
using Faultline.Systems.Tests.Nodes;
using MemoryPack;
using static Faultline.Systems.Tests.Nodes.Ids;
using Accept = Faultline.Systems.MultiPaxos.Accept;
using Accepted = Faultline.Systems.MultiPaxos.Accepted;
using Nack = Faultline.Systems.MultiPaxos.Nack;
using Prepare = Faultline.Systems.MultiPaxos.Prepare;

namespace Faultline.Systems.Tests.MultiPaxos;

/// <summary>Real hosts never send a message above 8 MiB: whatever users write, no message of the protocol may exceed that.</summary>
public sealed class LargeValueTests
{
    private const int MaxMessageBytes = 8 << 20;

    private static readonly string Large = new('v', 1_000_000);

    [Fact]
    public void Who_lacks_large_values_gets_them_in_messages_that_can_be_sent()
    {
        var replica = Started(N2);
        AcceptAndCommit(replica, slots: 20);

        var next = 1L;
        while (next <= 20)
        {
            replica.Hear(N3, new CatchUpRequest(next));
            var entries = Assert.Single(replica.Take<CatchUpEntries>());
            AssertCanBeSent(entries);
            Assert.Equal(next, entries.Chosen[0].Slot);
            next += entries.Chosen.Length;
        }
    }

    [Theory, Slow]
    [InlineData("1")]
    [InlineData("16")]
    public void A_leader_proposes_large_values_in_messages_that_can_be_sent_and_one_promise_can_tell_all_of_them(string pipeline)
    {
        var leader = Started(N1, ("pipeline", pipeline));
        var ballot = Elect(leader);
        for (var client = 1; client <= 24; client++)
            leader.Hear(NodeId.Client(client), new SessionRequest(client, 1, new KvPut("k", Large)));

        var commands = 0;
        for (var slot = 1L; commands < 24; slot++)
        {
            if (leader.Timers.ContainsKey("gather commands")) leader.RingNext("gather commands");
            var proposed = leader.Take<Accept>().DistinctBy(static accept => accept.Slot).ToList();
            AssertCanBeSent(new PromiseReply(
                ballot, [.. proposed.Select(accept => new AcceptedEntry(accept.Slot, ballot, accept.Batch))], new Ballot[3]));
            foreach (var accept in proposed)
            {
                AssertCanBeSent(accept);
                commands += accept.Batch.Length;
                leader.Hear(N1, accept);
                leader.FinishDisk();
            }

            foreach (var accept in proposed)
                foreach (var node in new[] { N1, N2 })
                    leader.Hear(node, new Accepted(ballot, accept.Slot, 0));
        }
    }

    [Fact]
    public void Who_lacks_more_than_a_promise_can_tell_has_to_catch_up_before_it_is_elected()
    {
        var replica = Started(N2);
        AcceptAndCommit(replica, slots: 20);
        replica.Now = TimeSpan.FromSeconds(1);

        replica.Hear(N3, new PreVote(B(2, N3), 0), new Prepare(B(2, N3), 1, Ballot.None));
        replica.FinishDisk();
        Assert.False(Assert.Single(replica.Take<PreVoteReply>()).Granted);
        Assert.Empty(replica.Take<PromiseReply>());

        replica.Hear(N3, new PreVote(B(2, N3), 19), new Prepare(B(2, N3), 20, Ballot.None));
        replica.FinishDisk();
        Assert.True(Assert.Single(replica.Take<PreVoteReply>()).Granted);
        AssertCanBeSent(Assert.Single(replica.Take<PromiseReply>()));
    }

    [Fact]
    public void A_command_that_no_message_can_carry_is_not_proposed()
    {
        var leader = Started(N1);
        Elect(leader);
        leader.Take<Accept>();

        leader.Hear(C1, new SessionRequest(1, 1, new KvPut("k", new string('v', 9_000_000))));

        Assert.Empty(leader.Take<Accept>());
    }

    [Fact, Slow]
    public void Large_values_bring_a_snapshot_before_they_fill_the_memory()
    {
        var replica = Started(N2, [.. new KvPaxos().RealDefaults.Select(static option => (option.Key, option.Value))]);

        for (var (slot, before) = (1, -1L); replica.MemoryInUse > before; slot++)
        {
            before = replica.MemoryInUse;
            replica.Hear(N1, new Accept(B(1, N1), slot, Batch, slot - 1));
            replica.FinishDisk();
            Assert.InRange(replica.MemoryInUse, 0, 1 << 29);
        }

        Assert.Contains(replica.Said, static said => said.Kind == NodeEventKind.SnapshotTaken);
    }

    [Fact]
    public void A_state_that_no_file_could_hold_any_more_only_shrinks()
    {
        var cluster = Cluster.Create(3, 1, new SystemOptions(new KvPaxos().Options));
        var leader = new NodeBench(new Replica(cluster, new ReplicaSettings(cluster) { LargestState = 1_000 }, new KvMachine(10)), N1);
        leader.FinishDisk();
        var ballot = Elect(leader);
        foreach (var slot in new[] { 1, 2, 3 })
        {
            if (slot == 2) leader.Hear(C1, new OpenSession(1));
            if (slot == 3) leader.Hear(C1, new SessionRequest(1, 1, new KvPut("k", new string('v', 1_000))));
            leader.Hear(N1, leader.Take<Accept>().First(accept => accept.Slot == slot));
            leader.FinishDisk();
            foreach (var node in new[] { N1, N2 }) leader.Hear(node, new Accepted(ballot, slot, slot - 1));
        }

        leader.Hear(C1, new SessionRequest(1, 2, new KvPut("l", "v")));
        leader.Hear(C1, new SessionRequest(1, 3, new KvDelete("k")), new OpenSession(4));

        Assert.Equal(new Busy(2, Shortage.Size), Assert.Single(leader.Take<Busy>()));
    }

    [Fact]
    public void A_large_state_that_a_node_has_read_back_does_not_count_as_growth()
    {
        var cluster = Cluster.Create(3, 1, new SystemOptions(new KvPaxos().Options));
        var machine = new KvMachine(10);
        machine.Execute(new KvPut("k", new string('v', 600)));
        var journal = Assert.Single(new KvPaxos().Format(cluster, N1, new SavedState(1, "1 key", machine.SaveInParts())));
        var replica = new Replica(cluster, new ReplicaSettings(cluster) { LargestState = 1_000 }, new KvMachine(10));
        var leader = new NodeBench(replica, N1, [.. journal.Parts.SelectMany(static part => part.ToArray())]);
        leader.FinishDisk();
        Elect(leader, fromSlot: 2);

        leader.Hear(C1, new OpenSession(1));

        Assert.Empty(leader.Take<Busy>());
    }

    [Fact]
    public void The_longest_message_of_every_kind_can_be_sent()
    {
        // The worst case for its size: characters of three bytes in one command of the maximum length.
        SessionCommand[] batch = [new(C1, 1, 1, new KvPut("k", new string('\u20ac', (int)((MessageBounds.Alone - 66) / 2))))];
        Assert.Equal(MessageBounds.Alone, batch[0].Bytes);
        var (log, ballot, lives) = (new ReplicaLog(), B(1, N1), new Ballot[4095]);
        for (var slot = 1; slot <= 9; slot++) log.Accept(new AcceptedEntry(slot, ballot, batch), 0);
        var accepted = log.From(1, MessageBounds.Longest);
        for (var slot = 1; slot <= 9; slot++) log.Commit();
        PaxosMessage[] longest =
        [
            new PreVote(ballot, 1), new PreVoteReply(ballot, true, ballot, 1), new Prepare(ballot, 1, ballot),
            new PromiseReply(ballot, accepted, lives), new PromisePart(ballot, accepted, lives),
            new Accept(ballot, 1, batch, 1), new Accepted(ballot, 1, 1), new Nack(ballot, ballot),
            new Heartbeat(ballot, 1, 1), new HeartbeatAck(ballot, 1, 1, Shortage.None),
            new CatchUpRequest(1), new CatchUpEntries([.. log.ChosenFrom(1)], 1),
            new SnapshotRequest(1, 1), new SnapshotChunk(1, 1, 1, 1, new byte[MessageBounds.Together]),
            new ReadIndexRequest(1), new ReadIndexReply(1, 1), new TransferRequest(N1), new TimeoutNow(ballot),
            new Rejoin(ballot, 1), new RejoinReply(ballot, 1, 1, accepted, lives), new AskRelease(), new ReleaseReply(),
            new WritesRefused(ballot, Shortage.Size), new LongSnapshotRequest(1, 1),
            new LongSnapshotChunk(1, 1, 1, 1, new byte[MessageBounds.Together]),
        ];

        Assert.Equal(
            typeof(PaxosMessage).GetCustomAttributes<MemoryPackUnionAttribute>().Select(static kind => kind.Type.Name).Order(StringComparer.Ordinal),
            longest.Select(static message => message.GetType().Name).Order(StringComparer.Ordinal));
        Assert.True(accepted.Length > 1);
        Assert.All(longest, AssertCanBeSent);
    }

    [Fact]
    public void A_text_counts_whichever_operation_has_it() =>
        Assert.All(
            (MachineOperation[])[new KvPut("k", Large), new KvPut(Large, "v"), new KvDelete(Large), new KvCas("k", Large, "v"),
                new ChatJoin(Large, "r"), new ChatMark("t", Large, 1), new ChatPost("t", Large, "x", 1), new ChatSignUp(Large, "h")],
            static operation => Assert.InRange(SessionCommand.BytesOf(operation), Large.Length, 3 * Large.Length));

    private static SessionCommand[] Batch { get; } = [new(C1, 1, 1, new KvPut("k", Large))];

    private static void AssertCanBeSent(Message message)
    {
        var bytes = new ArrayBufferWriter<byte>();
        new KvPaxos().Codec.Encode(message, bytes);
        Assert.InRange(bytes.WrittenCount, 1, MaxMessageBytes);
    }

    private static void AcceptAndCommit(NodeBench replica, int slots)
    {
        for (var slot = 1; slot <= slots; slot++) replica.Hear(N1, new Accept(B(1, N1), slot, Batch, slot - 1));
        replica.Hear(N1, new Heartbeat(B(1, N1), 1, slots));
        replica.FinishDisk();
    }

    private static Ballot Elect(NodeBench replica, long fromSlot = 1)
    {
        replica.RingNext();
        var ballot = replica.Take<PreVote>()[0].Ballot;
        foreach (var node in new[] { N1, N2 }) replica.Hear(node, new PreVoteReply(ballot, true, Ballot.None, 0));
        replica.Hear(N2, new PromiseReply(ballot, [], new Ballot[3]));
        replica.Hear(N1, new Prepare(ballot, fromSlot, Ballot.None));
        replica.FinishDisk();
        replica.Hear(N1, Assert.Single(replica.Take<PromiseReply>()));
        return ballot;
    }

    private static NodeBench Started(NodeId self, params (string Name, string Value)[] options)
    {
        var system = new KvPaxos();
        var changes = options.ToDictionary(static option => option.Name, static option => option.Value);
        var replica = new NodeBench(system.CreateNode(Cluster.Create(3, 1, new SystemOptions(system.Options, changes)), self), self);
        replica.FinishDisk();
        return replica;
    }
}
