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
        new("no faults", Workload, [3, 5], Ids(Burst),
            "Each ID consists of the time, the number of the machine and a counter. The time comes first, so that "
            + "IDs sort by it. The other two tell apart the IDs of one millisecond."),
        new("partitions and restarts", Workload, [3, 3], Ids(Alone),
            "The machines hand out IDs without asking each other. One server that counts would be simpler, but "
            + "everybody would wait for it."),
        new("clocks set back", Workload, [3, 3], Ids(Setbacks),
            "When the clock of a machine goes back, it shows the same times again. A good generator remembers the "
            + "latest time that it has used, and counts on from there."),
        new("a long setback", Workload, [3], Ids(LongSetback),
            "While the clock is behind, the time in the IDs stands still and only the counter grows. When its bits "
            + "are used up, borrow the next millisecond."),
        new("crashes with clocks set back", Workload, [3, 3], Ids(static run => Restarts(run, Outage.Crash)),
            "A machine that restarts has forgotten the latest time that it has used, and its clock may be behind. "
            + "Only a file can tell it, and a crash can come while that file is written."),
        new("power loss", Workload, [3, 3, 3], Ids(static run => Restarts(run, Outage.PowerLoss)),
            "A power loss takes what was not fsynced. The time in an ID must be durable before the ID leaves the "
            + "machine."),
    ]);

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
        Restart(run, node, outage, Outage.AfterMessage(node));
        for (var step = 1; step <= 3; step++)
            Restart(run, node, outage.Untidy(run.Random), Outage.AtDiskStep(node, step));
        run.Wait(60_000);
    }

    /// <summary>A node goes down in a request, returns with its clock behind, and goes down once more.</summary>
    private static void Restart(Schedule run, NodeId node, Outage outage, Moment when)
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
}
