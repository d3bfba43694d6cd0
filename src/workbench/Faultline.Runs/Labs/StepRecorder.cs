using Faultline.Maelstrom;
using Faultline.Maelstrom.Labs;
using Faultline.Simulation.Moments;
using Faultline.Simulation.Tracing;
using Faultline.Simulation.Worlds;

namespace Faultline.Workbench.Labs;

/// <summary>Records the messages, the disk steps and the outages of the nodes.</summary>
internal sealed class StepRecorder : WorldObserver
{
    private readonly List<NodeStep> _steps = [];

    public StepRecorder(World world)
    {
        // An fsync is a disk step too, so the second watch sees it after the first.
        Watch(world, Moment.Disk, node => _steps.Add(new NodeStep(world.Now, node, StepKind.Changed)));
        Watch(world, Moment.Sync, _ => _steps[^1] = _steps[^1] with { Kind = StepKind.Synced });
    }

    public IReadOnlyList<NodeStep> Steps => _steps;

    public override bool WantsTrace => true;

    public override void OnTrace(in TraceEntry entry)
    {
        StepKind? kind = entry.Kind switch
        {
            TraceKind.Sent => StepKind.Sent,
            TraceKind.Arrived => StepKind.Arrived,
            TraceKind.Stopped => StepKind.Down,
            _ => null,
        };
        if (kind is null || entry.Host.IsClient) return;
        _steps.Add(new NodeStep(entry.Time, entry.Host, kind.Value)
        {
            Peer = entry.Peer,
            Number = entry.Number,
            Message = entry.What as Envelope,
        });
    }

    /// <summary>Only those who wait for a step are told of it. This wait lets none count, so it sees all.</summary>
    private static void Watch(World world, string moment, Action<NodeId> see) =>
        world.Await(new Moment { Event = moment }, come: static _ => { }, counts: node =>
        {
            see(node);
            return false;
        });
}
