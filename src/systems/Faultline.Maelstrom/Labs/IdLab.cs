using Faultline.Maelstrom.Labs.Explaining;
using Faultline.Maelstrom.Labs.Searching;
using Faultline.Model.Operations;
using Faultline.Simulation.Moments;

namespace Faultline.Maelstrom.Labs;

/// <summary>The stages of the ID generator.</summary>
internal static class IdLab
{
    private const int Hour = 3_600_000, Downtime = 200;

    private static readonly IdWorkload Workload = new();
    private static readonly GenerateId Generate = new();

    public static Lab Lab { get; } = new("ids", 15, "Unique IDs that sort by time",
    [
        new("no faults", Workload, [3, 5], Ids(Burst)),
        new("partitions and restarts", Workload, [3, 3], Ids(Alone)),
        new("clocks set back", Workload, [3, 3], Ids(Setbacks)),
        new("a long setback", Workload, [3], Ids(LongSetback)),
        new("crashes with clocks set back", Workload, [3, 3], Ids(static run => Restarts(run, Outage.Crash))),
        new("power loss", Workload, [3, 3, 3], Ids(static run => Restarts(run, Outage.PowerLoss))),
    ])
    {
        Searches = [new(Workload, static run => new Users(run), [new(Nodes: 3, Most: 24, Restart.All)])],
        Advice = IdAdvice.All,
    };

    private static Action<Schedule> Ids(Action<Schedule> disturb) => run =>
    {
        run.Wait(1_000);
        Burst(run);
        disturb(run);
        TakeTurns(run);
    };

    private static void Alone(Schedule run)
    {
        foreach (var node in run.Nodes) run.Isolate([node], 15_000);
        Burst(run);
        run.Stop([run.NodeInTurn], Outage.Crash, Downtime);
        run.Wait(2_500);
        Burst(run);
    }

    private static void Setbacks(Schedule run)
    {
        foreach (var setback in (int[])[100, 300, run.Between(2, 30) * 1_000, Hour])
        {
            run.MoveClock(run.AnyNode(), -setback, 2_000);
            for (var burst = 0; burst < 4; burst++) Burst(run);
            run.Wait(2_000);
            Burst(run);
        }
    }

    /// <summary>The usual counter has 12 bits. One that spills over meets the last IDs of the next node.</summary>
    private static void LongSetback(Schedule run)
    {
        const int count = 4_200, pace = 5;
        foreach (var node in run.Nodes) run.MoveClock(node, -Hour, (count * pace) + 1_500);
        for (var id = 0; id < count; id++)
        {
            run.Ask(run.Nodes[1], Generate);
            run.Wait(pace);
        }

        Burst(run);
        run.Wait(2_000);
    }

    private static void Restarts(Schedule run, Outage outage)
    {
        var node = run.NodeInTurn;
        GoDown(run, node, outage, Outage.AfterMessage(node));
        for (var step = 1; step <= 3; step++)
            GoDown(run, node, outage.Untidy(run.Random), Outage.AtDiskStep(node, step));
        run.Wait(60_000);
    }

    /// <summary>A node goes down in a request, returns with its clock behind, and goes down once more.</summary>
    private static void GoDown(Schedule run, NodeId node, Outage outage, Moment when)
    {
        // Any time that the node has reserved is over by then, so it must write.
        run.Wait(25_000);
        run.Stop([node], outage, Downtime, when);
        run.Ask(node, Generate);
        run.Wait(Downtime / 2);
        run.MoveClock(node, -run.Between(60, 3_600) * 1_000, 7_000);
        run.Wait(2_500);
        Burst(run);
        run.Stop([node], outage, Downtime);
        run.Wait(2_500);
        Burst(run);
    }

    /// <summary>Every node gets several requests in the same millisecond.</summary>
    private static void Burst(Schedule run)
    {
        foreach (var node in run.Nodes)
        {
            var requests = run.Between(3, 6);
            for (var request = 0; request < requests; request++) run.Ask(node, Generate, client: request % 2);
        }

        run.Wait(100);
    }

    private static void TakeTurns(Schedule run)
    {
        foreach (var node in run.Nodes.Concat(run.Nodes.Reverse()))
        {
            run.Wait(1_200);
            run.Ask(node, Generate);
        }
    }

    private sealed class Users(Schedule run) : Clients
    {
        public override bool IsFull => run.Operations.Count > 300;

        /// <summary>Any time that the node has reserved is over by then, so it must write.</summary>
        public override void Prepare(IEnumerable<NodeId> nodes) => run.Wait(25_000);

        public override void Change(NodeId node) => run.Ask(node, Generate);

        public override void WhileDown(NodeId node) => run.MoveClock(node, -run.Between(60, 3_600) * 1_000, 7_000);

        public override void Look(NodeId node) => Burst(run);

        public override void Finish()
        {
            run.Wait(65_000);
            TakeTurns(run);
        }
    }
}
