using Faultline.Maelstrom.Labs.Explaining;
using Faultline.Maelstrom.Labs.Searching;
using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Labs;

/// <summary>The stages of Paxos: first for single values, then for a store.</summary>
internal static class PaxosLab
{
    /// <summary>The milliseconds before the first request, in which a solution can elect a leader.</summary>
    private const int Start = 5_000;

    private static readonly ConsensusWorkload Consensus = new();
    private static readonly ReplicatedStoreWorkload Replicated = new();

    public static Lab Lab { get; } = new("paxos", 9, "Paxos: one value, then a replicated store",
    [
        new("no faults", Consensus, [3, 5], Values(static (run, proposals) => proposals.InTurn(run.Nodes))),
        new("rival proposers", Consensus, [3, 3, 5], Values(static (_, proposals) => Repeat(20, proposals.Rivals))),
        new("partitions", Consensus, [3, 3, 3, 4, 5, 3], Values(Partitions)),
        new("crashes", Consensus, [3, 3, 3], Values(static (run, proposals) => Outages(run, proposals, Outage.Crash))),
        new("power loss", Consensus, [3, 3, 3],
            Values(static (run, proposals) => Outages(run, proposals, Outage.PowerLoss))),
        new("a store", Replicated, [3, 3, 5], Store(static (_, requests) => Repeat(8, requests.Rivals))),
        new("a store with partitions", Replicated, [3, 3, 3], Store(StorePartitions)),
        new("a store with all faults", Replicated, [3, 3, 3, 5], Store(StoreOutages)),
    ])
    {
        Searches =
        [
            new(Consensus, static run => new Proposers(run),
            [
                new(Nodes: 3, Most: 120, Duels.Plain), new(Nodes: 3, Most: 140, Duels.AtSends),
                new(Nodes: 3, Most: 24, Duels.AtDiskSteps), new(Nodes: 3, Most: 40, Duels.Twisted),
                new(Nodes: 5, Most: 120, Duels.Twisted), new(Nodes: 5, Most: 20, Duels.AtSends),
            ]),
            new(Replicated, static run => new StoreUsers(run),
            [
                new(Nodes: 3, Most: 120, Duels.Plain), new(Nodes: 3, Most: 40, Duels.AtSends),
                new(Nodes: 5, Most: 10, Duels.Twisted),
            ]),
        ],
        Advice = PaxosAdvice.All,
    };

    private static Action<Schedule> Values(Action<Schedule, Proposals> propose) => run =>
    {
        var proposals = new Proposals(run);
        run.Wait(Start);
        propose(run, proposals);
        proposals.Review();
    };

    private static Action<Schedule> Store(Action<Schedule, StoreRequests> use) => run =>
    {
        var requests = new StoreRequests(run);
        run.Wait(Start);
        requests.InTurn(run.Nodes);
        use(run, requests);
        run.Settle();
        requests.InTurn(run.Nodes);
    };

    private static void Partitions(Schedule run, Proposals proposals)
    {
        if (run.Run == 5)
        {
            proposals.Outbid();
            return;
        }

        proposals.Split();
        if (run.Nodes.Count == 3)
        {
            proposals.LatePromise(lateness: 1);
            proposals.LatePromise(lateness: run.Between(300, 1_200));
            Repeat(2, () => proposals.Bridge(outage: null));
            Repeat(8, proposals.Handover);
        }

        proposals.BadNetwork();
        WithoutMinority(run, proposals.InTurn);
    }

    private static void Outages(Schedule run, Proposals proposals, Outage outage)
    {
        Repeat(6, () => proposals.Amnesia(outage));
        Repeat(5, () => proposals.Bridge(outage));
        run.Stop(run.Nodes, outage, 200);
    }

    private static void StorePartitions(Schedule run, StoreRequests requests)
    {
        foreach (var node in run.Shuffled(run.Nodes).Concat(run.Shuffled(run.Nodes))) requests.LeaveBehind(node);
        WithoutMinority(run, requests.InTurn);
    }

    private static void StoreOutages(Schedule run, StoreRequests requests)
    {
        var outage = run.Run == 0 ? Outage.Crash : Outage.PowerLoss;
        Repeat(2, () => requests.Amnesia(outage));
        run.Lose(20, 6_000);
        run.Duplicate(30, 6_000);
        run.Delay(30, longest: 300, 6_000);
        Repeat(3, () =>
        {
            var node = run.AnyNode();
            run.Stop([node], outage.Untidy(run.Random), 500, Outage.AtDiskStep(node, run.Between(1, 12)));
            Repeat(2, requests.Rivals);
        });
        run.Wait(2_000);
        run.Stop(run.Nodes, outage, 200);
    }

    /// <summary>Cuts off the largest minority for so long that the other nodes must serve requests.</summary>
    private static void WithoutMinority(Schedule run, Action<IEnumerable<NodeId>> ask)
    {
        const int recovery = 10_500, asking = 3_000;
        NodeId[] minority = [.. run.Nodes.Prepend(run.NodeInTurn).Distinct().Take((run.Nodes.Count - 1) / 2)];
        run.Isolate(minority, recovery + asking + Majority.Timeout);
        run.Wait(recovery);
        ask(run.Nodes.Except(minority));
    }

    private static void Repeat(int times, Action episode)
    {
        for (var time = 0; time < times; time++) episode();
    }

    /// <summary>Each episode has an instance of its own. Only a further proposal can show its value.</summary>
    private sealed class Proposers(Schedule run) : Clients
    {
        private int _instance;

        public override bool IsFull => _instance >= 40;

        public override void Begin() => run.Wait(Start);

        public override void Prepare(IEnumerable<NodeId> nodes) => _instance++;

        public override void Change(NodeId node) => run.AskAtOnce(node, new Propose(_instance, run.NewText("v")));

        public override void Look(NodeId node) => Change(node);

        public override void Finish()
        {
            run.Settle();
            foreach (var node in run.Nodes)
            {
                Change(node);
                run.Wait(500);
            }
        }
    }

    private sealed class StoreUsers(Schedule run) : Clients
    {
        /// <summary>The task promises that a node is at most 70 slots behind.</summary>
        private const int MaxRequests = 70, PerEpisode = 6;

        /// <summary>The milliseconds in which a node that has restarted can learn all slots again.</summary>
        private const int CatchUp = 800;

        private static readonly KvGet Read = new("a");

        private string _latest = "v0";

        public override bool IsFull => run.Operations.Count + PerEpisode + run.Nodes.Count > MaxRequests;

        public override void Begin() => run.Wait(Start);

        /// <summary>A node that is behind would spend its turn on old slots.</summary>
        public override void Prepare(IEnumerable<NodeId> nodes)
        {
            foreach (var node in nodes)
            {
                Look(node);
                run.Wait(CatchUp);
            }
        }

        public override void Change(NodeId node)
        {
            var (expected, value) = (_latest, run.NewText("v"));
            run.AskAtOnce(node, run.OneIn(4) ? new KvCas(Read.Key, expected, value) : new KvPut(Read.Key, value));
            _latest = value;
        }

        public override void Glance(NodeId node) => Look(node);

        public override void Look(NodeId node) => run.AskAtOnce(node, Read);

        public override void Finish()
        {
            run.Settle();
            Prepare(run.Nodes);
        }
    }
}
