using System.Buffers;
using Faultline.Crdt;
using Faultline.Model.Messages;
using Faultline.Model.Nodes;
using Faultline.Model.Operations;
using Faultline.Model.Randomness;
using Faultline.Model.Systems;
using Faultline.Simulation.Faults;
using Faultline.Systems.AsyncBackup;
using Faultline.Systems.CausalStore;
using Faultline.Systems.Chat;
using Faultline.Systems.Checkpointing;
using Faultline.Systems.Quorum;
using Faultline.Systems.Sessions;
using Faultline.Systems.Tests.Nodes;
using Faultline.Systems.Tests.Scenarios;
using Faultline.Workbench.Runs;
using static Faultline.Systems.Tests.Nodes.Ids;
using static Faultline.Systems.Tests.Scenarios.Scenario;

namespace Faultline.Systems.Tests.LongStates;

/// <summary>
/// Real hosts never send a message above 8 MiB, however large a system's state is. The tests of kv-paxos and kv-pbft are in their own
/// folders.
/// </summary>
public sealed class LongStateTests
{
    private const int MaxMessageBytes = 8 << 20;

    private const string MakesNext = "snapshot for others";

    private static readonly string Large = new('v', 500_000);

    /// <summary>A letter that takes three bytes on the wire, the maximum.</summary>
    private static readonly string Wide = new('\u20ac', 300_000);

    [Fact]
    public void A_backup_gets_a_state_of_20_MB_while_clients_go_on()
    {
        var system = new KvAsync();
        var cluster = Cluster.Create(2, 1, new SystemOptions(system.Options));
        var (primary, backup) = (Started(system, cluster, N1), Started(system, cluster, N2));
        primary.RingNext("fail-over");
        primary.Hear(C1, new OpenSession(1));
        primary.FinishDisk();
        var session = Assert.Single(primary.Take<SessionOpened>()).Session;
        var number = 0;
        for (var i = 1; i <= 40; i++) Put($"k{i}", Large);
        primary.Sent.Clear();

        for (var round = 0; round < 200; round++)
        {
            if (round < 100) Put("small", $"{round}");
            primary.RingNext();
            Pass(system, primary, backup);
        }

        backup.RingNext("fail-over");
        backup.Hear(C1, new SessionRequest(session, ++number, new KvGet("small")), new SessionRequest(session, ++number, new KvGet("k40")));
        Assert.Equal(["99", Large], backup.Take<KvReply>().Select(static reply => reply.Result.Value));

        void Put(string key, string value)
        {
            primary.Hear(C1, new SessionRequest(session, ++number, new KvPut(key, value)));
            primary.FinishDisk();
        }
    }

    [Fact]
    public void A_node_that_merges_gets_a_state_of_10_MB()
    {
        var system = new KvCrdt();
        var cluster = Cluster.Create(2, 1, new SystemOptions(system.Options, new Dictionary<string, string> { [KvCrdt.Log] = "10" }));
        var (first, second) = (Started(system, cluster, N1), Started(system, cluster, N2));
        for (var i = 1; i <= 20; i++) first.Hear(C1, new CausalWrite(i, $"k{i}", Large, []));
        first.FinishDisk();
        first.Sent.Clear();

        for (var round = 0; round < 20; round++)
        {
            second.RingNext("exchange");
            Pass(system, first, second);
        }

        second.Hear(C1, new CausalRead(99, "k1", []));
        Assert.Equal([Large], Assert.Single(second.Take<CausalReply>()).Values);
    }

    [Fact]
    public void Concurrent_values_of_a_key_fit_into_a_message_together()
    {
        var system = new KvQuorum();
        var options = new Dictionary<string, string> { ["n"] = "1", ["r"] = "1", ["w"] = "1" };
        var node = Started(system, Cluster.Create(1, 1, new SystemOptions(system.Options, options)), N1);
        var written = 0;
        for (var i = 1; i <= 100; i++)
        {
            node.Hear(C1, new WriteKey(i, "k", Wide, CausalContext.Empty, new Stamp(i, 1), 1, default));
            while (node.Timers.ContainsKey("write out")) node.RingNext("write out");
            node.FinishDisk();
            written += node.Take<KeyWritten>().Count;
        }

        Assert.Equal(100 - written, node.Take<Refused>().Count(static refused => refused is { Why: Refusal.TooManyValues, IsCertain: true }));
        node.Hear(C1, new ReadKey(101, "k", 1, WritesBack: false));
        var read = Assert.Single(node.Take<KeyRead>());
        Assert.InRange(written, 2, 99);
        Assert.Equal(written, read.Versions.Live.Length);
        AssertCanBeSent(system, read);
    }

    [Theory]
    [InlineData(4_000, 200)]
    [InlineData(300_000, 3)]
    public void A_page_of_long_chat_messages_fits_into_a_message(int length, int count)
    {
        var chat = new ChatMachine(3, new ChatLimits(MessageCharacters: 1_000_000, PostBurst: 1_000));
        chat.Execute(new ChatSignUp("ann", "hash"));
        chat.Execute(new ChatLogIn("ann", "token", 1));
        chat.Execute(new ChatJoin("token", "room"));
        for (var i = 0; i < 250; i++) chat.Execute(new ChatPost("token", "room", Wide[..length], 1_000_000));

        var page = Assert.IsType<ChatPage>(chat.Execute(new ChatHistory("token", "room", 1, 1_000)));

        Assert.Equal((count, 250), (page.Messages.Count, page.Last));
        AssertCanBeSent(new ChatReplicated(), new ChatReply(1, page));
    }

    [Fact, Slow]
    public void A_checkpoint_of_20_MB_goes_in_parts_and_comes_back()
    {
        var system = new KvCheckpoint();
        var cluster = Cluster.Create(2, 1, new SystemOptions(system.Options));
        var server = new NodeBench(system.CreateNode(cluster, N1), N1);
        var archive = Archive(system, cluster, [.. system.Format(cluster, N2).Select(static file => (file.File.Name, file.Bytes.ToArray()))]);
        Pass(system, server, archive);
        server.Hear(C1, new OpenSession(1));
        var session = Assert.Single(server.Take<SessionOpened>()).Session;
        for (var i = 1; i <= 40; i++) server.Hear(C1, new SessionRequest(session, i, new KvPut($"k{i}", Large)));

        // Each checkpoint has as many commands as fit into a message, and the next one follows at once.
        server.RingNext("checkpoint due");
        Pass(system, server, archive);

        // A node with a new disk gets everything, while clients continue.
        archive = Archive(system, cluster, []);
        for (var i = 41; i <= 43; i++)
        {
            server.Hear(C1, new SessionRequest(session, i, new KvPut("small", $"{i}")));
            server.RingNext("checkpoint due");
            Pass(system, server, archive);
        }

        var next = new NodeBench(system.CreateNode(cluster, N1), N1, seed: 2);
        Pass(system, next, archive);
        next.Hear(C1, new SessionRequest(session, 99, new KvGet("small")), new SessionRequest(session, 99, new KvGet("k40")));
        Assert.Equal(["43", Large], next.Take<KvReply>().Select(static reply => reply.Result.Value));
    }

    [Fact]
    public void A_server_refuses_what_would_make_a_checkpoint_too_large_for_a_file()
    {
        var system = new KvCheckpoint();
        var cluster = Cluster.Create(2, 1, new SystemOptions(system.Options));
        var server = new NodeBench(new CheckpointServer(cluster) { MaxState = 2_500_000 }, N1);
        var archive = Archive(system, cluster, [.. system.Format(cluster, N2).Select(static file => (file.File.Name, file.Bytes.ToArray()))]);
        Pass(system, server, archive);
        server.Hear(C1, new OpenSession(1));
        var session = Assert.Single(server.Take<SessionOpened>()).Session;

        for (var i = 1; i <= 4; i++) server.Hear(C1, new SessionRequest(session, i, new KvPut($"k{i}", Large)));

        Assert.Equal(3, server.Take<KvReply>().Count);
        Assert.Equal(Shortage.Memory, Assert.Single(server.Take<Busy>()).Shortage);
    }

    /// <summary>States are sent in many short parts here, some of which are lost.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_server_that_was_down_gets_the_last_checkpoint_in_parts(ulong seed)
    {
        var settings = RunSetup.DefaultsOf("kv-checkpoint") with
        {
            Seed = seed,
            Duration = Seconds(30),
            Options = new Dictionary<string, string> { ["snapshot-chunk"] = "300", ["value-size"] = "300" },
        };
        var scenario = new Scenario(
            settings, new CrashFault { Start = Seconds(10), End = Seconds(11), Nodes = [N1] },
            new LossFault { Start = Seconds(10), End = Seconds(20), Chance = Chance.Percent(20) });

        scenario.Until(Seconds(30));

        Assert.InRange(scenario.Arrived[(N1, typeof(Systems.Checkpointing.StatePart))], 5, 200);
        Assert.Single(scenario.After(Seconds(11), NodeEventKind.Recovered), said => said.Node == N1);
        Assert.NotEmpty(scenario.After(Seconds(20), NodeEventKind.SnapshotTaken));
    }

    /// <summary>Messages and parts are short here. A backup confirms commands only when it has all earlier ones.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_backup_that_was_down_has_everything_again(ulong seed)
    {
        var settings = RunSetup.DefaultsOf("kv-async") with
        {
            Seed = seed,
            Rate = 50,
            Duration = Seconds(30),
            Options = new Dictionary<string, string> { ["acknowledge"] = "backup", ["snapshot-chunk"] = "1000", ["value-size"] = "300" },
        };
        var scenario = new Scenario(4_000, settings, new CrashFault { Start = Seconds(10), End = Seconds(15), Nodes = [N2] });

        var before = scenario.Until(Seconds(20)).Arrived[(N1, typeof(CommandStored))];
        scenario.EndsWell();

        Assert.InRange(scenario.Arrived[(N2, typeof(AsyncBackup.StatePart))], 5, 100);
        Assert.InRange(scenario.Arrived[(N1, typeof(CommandStored))] - before, 100, 1_000);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_node_that_merges_has_everything_again_after_it_was_down(ulong seed)
    {
        var settings = RunSetup.DefaultsOf("kv-crdt") with
        {
            Seed = seed,
            Duration = Seconds(40),
            Options = new Dictionary<string, string> { [KvCrdt.Log] = "10", ["snapshot-chunk"] = "300" },
        };
        var scenario = new Scenario(
            2_000, settings, new CrashFault { Start = Seconds(5), End = Seconds(15), Nodes = [N2] },
            new CrashFault { Start = Seconds(12), End = Seconds(20), Nodes = [N3] });

        scenario.EndsWell();

        Assert.InRange(scenario.Arrived[(N2, typeof(CausalStore.StatePart))], 5, 200);
    }

    private static NodeBench Archive(SystemDefinition system, Cluster cluster, (string Name, byte[] Bytes)[] files)
    {
        var archive = new NodeBench(
            system.CreateNode(cluster, N2), N2, files: files.Select(static file => KeyValuePair.Create(file.Name, file.Bytes)));
        archive.FinishDisk();
        return archive;
    }

    private static NodeBench Started(SystemDefinition system, Cluster cluster, NodeId self)
    {
        var node = new NodeBench(system.CreateNode(cluster, self), self);
        node.FinishDisk();
        return node;
    }

    /// <summary>The first two nodes exchange messages until neither has more to send.</summary>
    private static void Pass(SystemDefinition system, NodeBench first, NodeBench second)
    {
        var isOver = false;
        while (!isOver)
        {
            isOver = true;
            foreach (var (from, node, to) in new[] { (N1, first, second), (N2, second, first) })
            {
                node.FinishDisk();
                while (node.Timers.TryGetValue(MakesNext, out var next) && next.At <= node.Now) node.RingNext(MakesNext);
                Message[] sent = [.. node.Sent.Where(static sent => !sent.To.IsClient).Select(static sent => sent.Message)];
                node.Sent.RemoveAll(static sent => !sent.To.IsClient);
                foreach (var message in sent) AssertCanBeSent(system, message);
                to.Hear(from, sent);
                isOver &= sent.Length == 0;
            }
        }
    }

    private static void AssertCanBeSent(SystemDefinition system, Message message)
    {
        var bytes = new ArrayBufferWriter<byte>();
        system.Codec.Encode(message, bytes);
        Assert.InRange(bytes.WrittenCount, 1, MaxMessageBytes);
    }
}
