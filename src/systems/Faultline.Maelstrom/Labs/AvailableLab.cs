using Faultline.Maelstrom.Labs.Explaining;
using Faultline.Maelstrom.Labs.Searching;
using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Labs;

/// <summary>The stages of the store that stays available.</summary>
internal static class AvailableLab
{
    private static readonly AvailableWorkload Workload = new();
    private static readonly string[] Keys = ["a", "b", "c", "d", "e", "f"];

    public static Lab Lab { get; } = new("available", 16, "A store that stays available and converges",
    [
        new("no faults", Workload, [3, 5], Store(TakeTurns)),
        new("concurrent writes", Workload, [3, 4], Store(Collide)),
        new("partitions", Workload, [3, 3, 3], Store(static run => Partition(run, deletes: false))),
        new("deletes", Workload, [3, 3, 4], Store(static run => Partition(run, deletes: true))),
        new("all faults", Workload, [3, 3, 4, 5], Store(AllFaults)),
    ])
    {
        Searches = [new(Workload, static run => new Users(run), SearchPart.WithoutOutages)],
        Advice = AvailableAdvice.All,
    };

    private static Action<Schedule> Store(Action<Schedule> use) => run =>
    {
        run.Wait(1_000);
        use(run);
        SettleAndRead(run);
    };

    /// <summary>One node writes often, and another one then writes once.</summary>
    private static void TakeTurns(Schedule run)
    {
        foreach (var key in Keys)
        {
            var nodes = run.Shuffled(run.Nodes);
            var writes = key == Keys[0] ? 11 : 2;
            for (var write = 0; write < writes; write++)
            {
                Change(run, nodes[0], key, deletes: false);
                run.Wait(20);
            }

            run.Wait(1_200);
            Change(run, nodes[1], key, deletes: false);
        }
    }

    private static void Collide(Schedule run)
    {
        foreach (var key in Keys)
        {
            foreach (var node in run.Nodes) Change(run, node, key, deletes: false);
            if (run.OneIn(3)) Change(run, run.AnyNode(), key, deletes: false);
            run.Wait(run.Between(1, 300));
        }
    }

    private static void Partition(Schedule run, bool deletes)
    {
        foreach (var key in Keys) Change(run, run.AnyNode(), key, deletes: false);
        run.Wait(2_000);
        run.Isolate([run.NodeInTurn], run.Run == 0 ? 60_000 : 5_000);
        foreach (var (index, key) in Keys.Index())
        {
            var node = run.Nodes[index % run.Nodes.Count];
            run.Ask(node, new KvGet(key));
            run.Ask(node, deletes ? new KvDelete(key) : new KvPut(key, run.NewText("v")));
        }

        Mix(run, 6, Keys[..3], deletes);
        SettleAndRead(run);
        Mix(run, 8, Keys, deletes);
    }

    private static void AllFaults(Schedule run)
    {
        var nodes = run.Shuffled(run.Nodes);
        run.MoveClock(nodes[0], 60_000, 30_000);
        run.MoveClock(nodes[1], -60_000, 30_000);
        run.Lose(30, 12_000);
        run.Duplicate(30, 12_000);
        run.Delay(40, longest: 1_000, 12_000);
        foreach (var node in run.Shuffled(run.Nodes).Take(3))
        {
            run.Isolate([node], run.Between(500, 3_000), oneWay: run.OneIn(3));
            Mix(run, 20, Keys[..4], deletes: true);
        }
    }

    private static void Mix(Schedule run, int changes, string[] keys, bool deletes)
    {
        for (var change = 0; change < changes; change++)
        {
            var node = run.AnyNode();
            var key = run.Random.Pick(keys);
            Change(run, node, key, deletes);
            if (run.OneIn(3)) Change(run, node, key, deletes);
            run.Wait(run.Between(1, 300));
            run.AskAll(new KvGet(key));
        }
    }

    /// <summary>The read before the change shows what the change replaces.</summary>
    private static void Change(Schedule run, NodeId node, string key, bool deletes)
    {
        run.Ask(node, new KvGet(key));
        run.Ask(node, deletes && run.OneIn(4) ? new KvDelete(key) : new KvPut(key, run.NewText("v")));
        run.Ask(node, new KvGet(key));
    }

    private static void SettleAndRead(Schedule run)
    {
        run.Settle();
        foreach (var key in Keys) run.AskAll(new KvGet(key));
        run.Wait(500);
    }

    private sealed class Users(Schedule run) : Clients
    {
        private string _key = Keys[0];

        public override bool IsFull => run.Operations.Count > 300;

        public override void Prepare(IEnumerable<NodeId> nodes) => _key = run.Random.Pick(Keys);

        public override void Change(NodeId node) => AvailableLab.Change(run, node, _key, deletes: true);

        public override void Glance(NodeId node) => run.AskAll(new KvGet(_key));

        public override void Look(NodeId node) => run.Ask(node, new KvGet(_key));

        public override void Finish() => SettleAndRead(run);
    }
}
