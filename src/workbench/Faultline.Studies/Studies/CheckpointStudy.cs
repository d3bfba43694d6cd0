using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Worlds;
using Faultline.Systems.Sessions;

namespace Faultline.Workbench.Studies;

/// <summary>A machine that works, takes checkpoints, and fails at random.</summary>
/// <param name="Cost">The duration of a checkpoint.</param>
/// <param name="MeanTimeBetweenFailures">The mean time between failures, which come at any time alike.</param>
/// <param name="Restart">The duration of a restart.</param>
public sealed record CheckpointedMachine(TimeSpan Cost, TimeSpan MeanTimeBetweenFailures, TimeSpan Restart)
{
    /// <summary>The expected run time relative to the work alone: Daly (2006).</summary>
    /// <param name="interval">The work between two checkpoints.</param>
    /// <returns>M e^(R/M) (e^((t+C)/M) - 1) / t.</returns>
    public double ExpectedFactor(TimeSpan interval) => MeanTimeBetweenFailures / interval
        * Math.Exp(Restart / MeanTimeBetweenFailures) * (Math.Exp((interval + Cost) / MeanTimeBetweenFailures) - 1);
}

/// <summary>Measures on simulated machines what checkpoints and failures cost.</summary>
public static class CheckpointStudy
{
    /// <summary>Runs a machine through many failures.</summary>
    /// <param name="machine">The machine.</param>
    /// <param name="interval">The work between two checkpoints.</param>
    /// <param name="failures">The number of failures. Ten thousand give the factor to about one percent.</param>
    /// <param name="seed">Decides when they come.</param>
    /// <returns>The total time divided by the time of the work alone.</returns>
    public static double Factor(CheckpointedMachine machine, TimeSpan interval, int failures, ulong seed = 1)
    {
        ArgumentNullException.ThrowIfNull(machine);
        var node = NodeId.Node(1);
        var random = Prng.Stream(seed, "failures");
        var (faults, time) = (new List<Fault>(), TimeSpan.Zero);
        while (faults.Count < failures)
        {
            // At least a moment, so that no two are at the same time.
            var share = (random.Below(1L << 52) + 1) / (double)(1L << 52);
            time += (-Math.Log(share) * machine.MeanTimeBetweenFailures) + TimeSpan.FromMilliseconds(2);
            faults.Add(new CrashFault { Start = time, End = time + TimeSpan.FromMilliseconds(1), Nodes = [node] });
        }

        var world = new World(new WorldOptions
        {
            Seed = seed,
            Cluster = Cluster.Create(1, 0, new SystemOptions([])),
            CreateNode = _ => new Job(machine, interval),
            Codec = MessageCodec.For<ClientMessage>(),
            Plan = new FaultPlan(faults),
            DiskLatency = new DiskLatency { Sync = LatencyRange.Constant(TimeSpan.Zero), Read = LatencyRange.Constant(TimeSpan.Zero) },
        });
        var done = new CheckpointCount();
        world.Observe(done);
        world.RunUntil(time);
        return time / (done.Highest * interval);
    }

    private sealed class CheckpointCount : WorldObserver
    {
        public long Highest { get; private set; }

        public override void OnNodeEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
        {
            if (nodeEvent.Kind == NodeEventKind.SnapshotTaken) Highest = Math.Max(Highest, nodeEvent.Index);
        }
    }

    /// <summary>Work that can be counted: everything that is not in a checkpoint has to be repeated.</summary>
    private sealed class Job(CheckpointedMachine machine, TimeSpan interval) : Node
    {
        private static readonly StorageFile File = new("checkpoint");
        private static readonly TimerKind Restarted = new("restart done");
        private static readonly TimerKind Worked = new("work done");
        private static readonly TimerKind Saved = new("checkpoint written");

        private long _done;

        public override void OnStart(NodeContext context) => context.Read(File, 0);

        public override void OnStorage(NodeContext context, in StorageCompletion completion)
        {
            if (completion.Request == StorageRequest.Replace)
            {
                context.Emit(new NodeEvent(NodeEventKind.SnapshotTaken, ++_done));
                context.SetTimer(Worked, interval);
                return;
            }

            // The very first start is no restart.
            if (completion.Status == StorageStatus.Ok) _done = BitConverter.ToInt64(completion.Bytes.Span);
            context.SetTimer(Restarted, machine.Restart);
        }

        public override void OnTimer(NodeContext context, TimerKey timer)
        {
            if (timer.Kind == Restarted) context.SetTimer(Worked, interval);
            else if (timer.Kind == Worked) context.SetTimer(Saved, machine.Cost);
            else context.Replace(File, BitConverter.GetBytes(_done + 1), 0);
        }
    }
}
