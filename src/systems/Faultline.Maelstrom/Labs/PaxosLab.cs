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
        new("no faults", Consensus, [3, 5], Values(static (run, proposals) => proposals.InTurn(run.Nodes)),
            "A proposer first asks a majority for permission. If one of them has already accepted a value, the "
            + "proposer must propose that value and not its own."),
        new("rival proposers", Consensus, [3, 3, 5], Values(static (_, proposals) => Repeat(20, proposals.Rivals)),
            "Two nodes propose at the same time. An acceptor that has promised a ballot refuses all lower ones. The "
            + "loser tries again with a higher ballot, after a random pause, and adopts any value that it finds."),
        new("partitions", Consensus, [3, 3, 3, 4, 5], Values(Partitions),
            "Any two majorities share a node, so a chosen value is always found. That needs more than half of the "
            + "nodes, each counted once and for this ballot only, and the accepted value of the highest ballot. An "
            + "acceptance is also a promise."),
        new("crashes", Consensus, [3, 3, 3], Values(static (run, proposals) => Outages(run, proposals, Outage.Crash)),
            "The node that two majorities share is of no use if it forgets. An acceptor must keep both its promise "
            + "and its accepted value across a restart."),
        new("power loss", Consensus, [3, 3, 3],
            Values(static (run, proposals) => Outages(run, proposals, Outage.PowerLoss)),
            "A promise or an acceptance counts as soon as it is sent. So it must be fsynced first, and a write that "
            + "was torn must not damage the others."),
        new("a store", Replicated, [3, 3, 5], Store(static (_, requests) => Repeat(8, requests.Rivals)),
            "Consensus on one value gives a store: the nodes choose one request for each slot of a log, and apply "
            + "the slots in order. A request that loses its slot needs another one."),
        new("a store with partitions", Replicated, [3, 3, 3], Store(StorePartitions),
            "A node that is cut off cannot know what the majority has chosen since. So a read needs a majority too, "
            + "and a request that is retried must not take effect twice."),
        new("a store with all faults", Replicated, [3, 3, 3, 5], Store(StoreOutages),
            "What is chosen stays chosen, even if all nodes restart. A node must find the chosen slots again, and "
            + "must not mistake a request from before its restart for a new one."),
    ]);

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
}
