using Faultline.Maelstrom.Labs.Explaining;
using Faultline.Maelstrom.Labs.Searching;
using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Labs;

/// <summary>The stages of the store that checkpoints and restarts.</summary>
internal static class CheckpointLab
{
    /// <summary>The milliseconds from one write to the next.</summary>
    public const int Pace = 100;

    private const int DiskSize = 100_000, Downtime = 400;

    /// <summary>So many values fill the disk more than twice.</summary>
    private const int ManyWrites = 150;

    /// <summary>So many values fill the disk once, and so force another checkpoint.</summary>
    private const int WritesAfterInterruption = ManyWrites / 2;

    /// <summary>So many values force more than ten checkpoints, whose numbers then have two digits.</summary>
    private const int WritesOfLongLife = 5 * ManyWrites;

    private static readonly NodeId Store = NodeId.Node(1);
    private static readonly string[] Keys = ["a", "b", "c", "d", "e", "f", "g", "h"];

    /// <summary>The other keys are written only once, so that soon only a checkpoint has them.</summary>
    private static readonly string[] BusyKeys = Keys[..6];

    private static readonly CheckpointWorkload Workload = new();

    public static Lab Lab { get; } = new("checkpoint", 5, "A store that checkpoints and restarts",
    [
        new("no faults", Workload, [1], static run => WriteAndRead(run, writes: 20)),
        new("crashes", Workload, [1, 1], static run => Restarts(run, Outage.Crash, mostWrites: 4)),
        new("power loss", Workload, [1, 1, 1, 1], static run => Restarts(run, Outage.PowerLoss, mostWrites: 4)),
        new("a small disk", Workload, [1], SmallDisk),
        new("power loss in a checkpoint", Workload, [1], SmallDisk) { AimsAtCheckpoints = true },
        new("all faults", Workload, [1, 1, 1, 1], AllFaults),
    ])
    {
        Searches = [new(Workload, static run => new Writers(run), [new(Nodes: 1, Most: 48, Restart.All)])],
        Advice = CheckpointAdvice.All,
    };

    private static void WriteAndRead(Schedule run, int writes)
    {
        Fill(run);
        for (var write = 0; write < writes; write++)
        {
            if (run.Aim is { } aim && aim.From == run.Now)
            {
                Interrupt(run, aim);
                Write(run, WritesAfterInterruption);
                break;
            }

            Write(run, 1);
        }

        ReadAll(run);
    }

    private static void SmallDisk(Schedule run) => SmallDisk(run, ManyWrites);

    private static void SmallDisk(Schedule run, int writes)
    {
        WriteAndRead(run, writes);
        run.Stop([Store], Outage.PowerLoss, Downtime);
        Recover(run);
        run.LimitDisksSoFar(DiskSize);
    }

    private static void Interrupt(Schedule run, CrashPoint aim)
    {
        run.Stop([Store], new Outage(aim.Keeps), Downtime, Outage.AtDiskStep(Store, aim.Step));
        Write(run, 3);
        Recover(run);
    }

    private static void AllFaults(Schedule run)
    {
        if (run.Run == 3)
        {
            SmallDisk(run, WritesOfLongLife);
            return;
        }

        Restarts(run, run.Run == 0 ? Outage.Crash : Outage.PowerLoss, mostWrites: 12);
        run.LimitDisksSoFar(DiskSize);
    }

    private static void Restarts(Schedule run, Outage outage, int mostWrites)
    {
        Fill(run);
        for (var step = 1; step <= 5; step++)
        {
            Write(run, run.Between(mostWrites / 2, mostWrites));
            StopInWrite(run, outage, step);
            Write(run, run.Between(mostWrites / 2, mostWrites));
            StopAfterResponse(run, outage, stepOfRecovery: step);
        }
    }

    private static void StopInWrite(Schedule run, Outage outage, int step)
    {
        var key = run.Random.Pick(BusyKeys);
        run.Stop([Store], outage.Untidy(run.Random), Downtime, Outage.AtDiskStep(Store, step));
        run.Ask(Store, new KvPut(key, run.NewText("v")));
        run.Ask(Store, new KvGet(key), client: 1);
        Write(run, 2);
        Recover(run);
    }

    /// <summary>The node goes down once more if its recovery changes files.</summary>
    private static void StopAfterResponse(Schedule run, Outage outage, int stepOfRecovery)
    {
        run.Stop([Store], outage, Downtime, Outage.AfterMessage(Store));
        Write(run, 1);
        run.Wait(Downtime - Pace);
        run.Stop([Store], outage.Untidy(run.Random), Downtime, Outage.AtDiskStep(Store, stepOfRecovery));
        Recover(run);
    }

    private static void Fill(Schedule run)
    {
        run.Wait(1_000);
        run.Ask(Store, new KvGet(Keys[0]));
        foreach (var key in Keys) run.Ask(Store, new KvPut(key, run.NewText("v")));
        run.Wait(1_000);
    }

    private static void Write(Schedule run, int count)
    {
        for (var write = 0; write < count; write++)
        {
            run.Ask(Store, new KvPut(run.Random.Pick(BusyKeys), run.NewText("v")));
            run.Wait(Pace);
        }
    }

    private static void Recover(Schedule run)
    {
        run.Wait(2_500);
        ReadAll(run);
    }

    private static void ReadAll(Schedule run)
    {
        foreach (var key in Keys) run.Ask(Store, new KvGet(key));
        run.Wait(1_100);
    }

    /// <summary>A few writes come before each episode, so that checkpoints fall between different faults.</summary>
    private sealed class Writers(Schedule run) : Clients
    {
        public override bool IsFull => run.Operations.Count > 300;

        public override void Begin() => Fill(run);

        public override void Prepare(IEnumerable<NodeId> nodes) => Write(run, run.Between(0, 12));

        public override void Change(NodeId node) =>
            run.Ask(Store, new KvPut(run.Random.Pick(BusyKeys), run.NewText("v")));

        public override void Look(NodeId node) => ReadAll(run);

        public override void Finish() => run.LimitDisksSoFar(DiskSize);
    }
}
