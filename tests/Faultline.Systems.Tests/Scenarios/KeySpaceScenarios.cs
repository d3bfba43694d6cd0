using Faultline.Checking.Verdicts;
using Faultline.Model.Messages;
using Faultline.Model.Nodes;
using Faultline.Model.Operations;
using Faultline.Model.Systems;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Worlds;
using Faultline.Systems.MultiPaxos;
using Faultline.Workbench.Runs;
using static Faultline.Systems.Tests.Nodes.Ids;
using static Faultline.Systems.Tests.Scenarios.Scenario;

namespace Faultline.Systems.Tests.Scenarios;

/// <summary>Transactions, ranges, leases and watches on a replicated log.</summary>
public sealed class KeySpaceScenarios
{
    private static readonly KvAction[] Leased = [new(KvActionKind.Put, "a", Value: "1", Lease: 1)];

    [Theory, Slow]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Transactions_and_ranges_are_linearizable_under_all_faults(ulong seed)
    {
        var report = Run(seed, "none");

        Assert.All(report.Promises, static promise => Assert.True(promise.Result.Verdict == Verdict.Held, $"{promise.Name}: {promise.Result.Detail}"));
    }

    [Fact, Slow]
    public void A_retry_that_is_applied_again_is_found() => Assert.Contains(
        Enumerable.Range(1, 20), seed => Run((ulong)seed, "repeated-retry").Promises.Any(
            static promise => promise is { Name: "linearizable", Result.Verdict: Verdict.Broken }));

    [Fact]
    public void A_lease_that_nobody_keeps_alive_expires_once_its_time_has_passed_and_its_keys_are_deleted()
    {
        var cluster = new Bench();
        cluster.Ask(new KvGrant(5));
        cluster.Ask(new KvTxn([], Leased, []));

        Assert.NotEmpty(Items(cluster, after: 4));
        Assert.Empty(Items(cluster, after: 2));
    }

    [Fact]
    public void A_lease_that_is_kept_alive_outlasts_its_time_also_when_the_leader_is_killed()
    {
        var leader = new Bench().Leader;
        var cluster = new Bench(faults: new CrashFault { Start = Seconds(5), End = Seconds(60), Nodes = [leader] });
        cluster.Ask(new KvGrant(5));
        cluster.Ask(new KvTxn([], Leased, []));
        for (var i = 0; i < 4; i++)
        {
            cluster.Wait(2);
            Assert.IsType<KvLease>(cluster.Ask(new KvKeepAlive(1)));
        }

        Assert.NotEqual(leader, cluster.Leader);
        Assert.NotEmpty(Items(cluster, after: 2));
        Assert.Empty(Items(cluster, after: 6));
    }

    [Fact]
    public void Whoever_watches_goes_on_at_another_node_and_misses_nothing()
    {
        var cluster = new Bench();
        var seen = new List<KvChange>();
        var next = ((KvPage)cluster.Ask(new KvRange("a", null, 1))).Revision + 1;
        for (var i = 0; i < 12; i++)
        {
            var request = cluster.Watch(NodeId.Node(1 + (i % 3)), new KvWatch("a", null, next));
            cluster.Ask(new KvPut("a", $"{i}"));
            cluster.Wait(1);
            var changes = (KvChanges)cluster.ResultOf(request)!;
            seen.AddRange(changes.Items);
            next = changes.Next;
        }

        Assert.Equal(Enumerable.Range(0, 12).Select(static i => $"{i}"), seen.Select(static change => change.Value));
    }

    [Fact]
    public void A_client_elsewhere_hears_of_a_change_and_of_none()
    {
        var cluster = new Bench();
        var revision = ((KvPage)cluster.Ask(new KvRange("a", null, 1))).Revision;
        Assert.Empty(((KvChanges)cluster.Ask(new KvWatch("a", null, revision + 1))).Items);
        cluster.Ask(new KvPut("a", "1"));

        var changes = (KvChanges)cluster.Ask(new KvWatch("a", null, revision + 1));

        Assert.Equal((revision + 2, "1"), (changes.Next, Assert.Single(changes.Items).Value));
    }

    /// <summary>So it is after a restore from a backup.</summary>
    [Fact]
    public void Whoever_has_seen_later_revisions_than_the_store_has_is_told_so()
    {
        var cluster = new Bench();
        cluster.Ask(new KvPut("a", "1"));
        var revision = ((KvPage)cluster.Ask(new KvRange("a", null, 1))).Revision;

        Assert.Equal(new KvRefused(KvRefusal.Ahead, revision), cluster.Ask(new KvWatch("a", null, revision + 2)));
        Assert.Equal(new KvRefused(KvRefusal.Ahead, revision), cluster.Ask(new KvRead("a", null, 1, revision + 1)));
    }

    [Fact]
    public void A_node_that_lags_behind_a_watch_waits_for_the_changes()
    {
        var cluster = new Bench();
        var revision = ((KvPage)cluster.Ask(new KvRange("a", null, 1))).Revision;
        var request = cluster.Watch(N1, new KvWatch("a", null, revision + 2));
        cluster.Ask(new KvPut("a", "1"));
        cluster.Ask(new KvPut("a", "2"));
        cluster.Wait(1);

        Assert.Equal("2", Assert.Single(((KvChanges)cluster.ResultOf(request)!).Items).Value);
    }

    [Fact]
    public void The_id_of_another_request_is_refused_also_when_the_client_asks_again()
    {
        var cluster = new Bench();
        KvTxn Put(string value) => new([], [new(KvActionKind.Put, "a", Value: value)], [], "one");
        var first = (KvCommit)cluster.Ask(Put("1"));

        Assert.Equal(new KvRefused(KvRefusal.OtherRequest), cluster.Ask(Put("2")));
        Assert.Equal(first.Revision, ((KvCommit)cluster.Ask(Put("1"))).Revision);
    }

    [Fact]
    public void A_watch_without_changes_is_told_so_and_forgotten()
    {
        var cluster = new Bench();
        var next = ((KvPage)cluster.Ask(new KvRange("a", null, 1))).Revision + 1;
        var request = cluster.Watch(N1, new KvWatch("a", null, next));
        cluster.Ask(new KvPut("b", "1"));

        cluster.Wait(6);

        Assert.Equal((next + 1, 0), cluster.ResultOf(request) is KvChanges changes ? (changes.Next, changes.Items.Count) : default);
    }

    /// <summary>A member of the last release drops unknown messages.</summary>
    [Fact]
    public void New_operations_are_refused_until_every_member_knows_them_and_harm_nobody()
    {
        var cluster = new Bench(old: N3);

        var (outcome, reason) = cluster.TryAsk(new KvTxn([], [new(KvActionKind.Put, "a", Value: "1")], []));
        Assert.NotEqual(OperationOutcome.Ok, outcome);
        Assert.Equal("refused: not every node is up and knows this operation", reason);
        Assert.Equal(KvResult.Done, cluster.Ask(new KvPut("b", "1")));

        cluster.Upgrade();

        Assert.IsType<KvCommit>(cluster.Ask(new KvTxn([], [new(KvActionKind.Put, "a", Value: "1")], [])));
    }

    private static IReadOnlyList<KvItem> Items(Bench cluster, int after)
    {
        cluster.Wait(after);
        return ((KvPage)cluster.Ask(new KvRange("a", null, 1))).Items;
    }

    private static RunReport Run(ulong seed, string mistake)
    {
        var settings = RunSetup.DefaultsOf("kv-paxos") with
        {
            Seed = seed,
            Duration = Seconds(20),
            Options = new Dictionary<string, string> { ["operations"] = "transactions", ["mistake"] = mistake, ["snapshot-every"] = "100" },
        };
        return Runner.Run(RunSetup.Create(settings), new RunOptions()).Report;
    }

    /// <summary>Three nodes and one client that sends one operation after another.</summary>
    private sealed class Bench : WorldObserver
    {
        private readonly World _world;
        private readonly Dictionary<long, (OperationOutcome Outcome, OperationResult? Result, string? Reason)> _ended = [];
        private NodeId _old;
        private long _requests;

        public Bench(NodeId old = default, params IReadOnlyList<Fault> faults)
        {
            _old = old;
            var system = new KvPaxos();
            var cluster = Cluster.Create(3, 1, new SystemOptions(system.Options));
            _world = new World(new WorldOptions
            {
                Seed = 1,
                Cluster = cluster,
                CreateNode = id => id.IsClient ? system.CreateClient(cluster, id)! : new Member(this, system.CreateNode(cluster, id)),
                Format = id => system.Format(cluster, id),
                Codec = system.Codec,
                Plan = new FaultPlan(faults),
                Latency = LatencyRange.Constant(TimeSpan.FromMilliseconds(1)),
            });
            _world.Observe(this);
            Wait(2);
        }

        public NodeId Leader { get; private set; }

        public void Wait(int seconds) => _world.RunUntil(_world.Now + Seconds(seconds));

        public void Upgrade() => _old = default;

        public long Watch(NodeId node, KvWatch watch)
        {
            _world.Request(node, new ClientRequest(++_requests, watch));
            return _requests;
        }

        public OperationResult? ResultOf(long request) => _ended.GetValueOrDefault(request).Result;

        public OperationResult Ask(MachineOperation operation)
        {
            for (var attempt = 0; attempt < 5; attempt++)
                if (Try(operation) is { Result: { } result })
                    return result;
            throw new TimeoutException($"no answer to {operation}");
        }

        public (OperationOutcome Outcome, string? Reason) TryAsk(MachineOperation operation)
        {
            var (outcome, _, reason) = Try(operation);
            return (outcome, reason);
        }

        public override void OnCompleted(long request, OperationOutcome outcome, OperationResult? result, string? reason) =>
            _ended[request] = (outcome, result, reason);

        public override void OnNodeEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
        {
            if (nodeEvent.Kind == NodeEventKind.BecameLeader) Leader = node;
        }

        private (OperationOutcome Outcome, OperationResult? Result, string? Reason) Try(MachineOperation operation)
        {
            var request = ++_requests;
            _world.Request(C1, new ClientRequest(request, operation));
            while (!_ended.ContainsKey(request)) _world.RunUntil(_world.Now + TimeSpan.FromMilliseconds(10));
            return _ended[request];
        }

        private sealed class Member(Bench bench, Node node) : Node
        {
            public override void CheckInvariants() => node.CheckInvariants();

            public override void OnStart(NodeContext context) => node.OnStart(context);

            public override void OnMessage(NodeContext context, NodeId from, Message message)
            {
                if (context.Self != bench._old || message is not AskRelease) node.OnMessage(context, from, message);
            }

            public override void OnTimer(NodeContext context, TimerKey timer) => node.OnTimer(context, timer);

            public override void OnStorage(NodeContext context, in Model.Storage.StorageCompletion completion) => node.OnStorage(context, completion);

            public override void OnRequest(NodeContext context, in ClientRequest request) => node.OnRequest(context, request);
        }
    }
}
