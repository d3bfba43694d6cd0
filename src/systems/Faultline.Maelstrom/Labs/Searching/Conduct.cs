using Faultline.Simulation.Moments;

namespace Faultline.Maelstrom.Labs.Searching;

/// <summary>What a solution does for one change if nothing fails.</summary>
/// <remarks>
/// In a search, each message takes exactly <see cref="Hop"/>. So messages leave in waves: wave 1 is the reaction to the
/// request, wave 2 the reaction to wave 1, and so on. A fault of that duration meets one wave of any protocol.
/// </remarks>
/// <param name="Waves">
/// The wave with the response. If that is the first, it is the wave after the last message between nodes.
/// </param>
/// <param name="Points">The different steps up to that wave.</param>
/// <param name="IsRestless">Whether nodes send messages without a request, such as heartbeats or gossip.</param>
internal sealed record Conduct(int Waves, IReadOnlyList<Point> Points, bool IsRestless)
{
    /// <summary>The milliseconds that a message takes.</summary>
    public const int Hop = 5;

    /// <summary>The time after which the work for a request is taken to be over.</summary>
    public static readonly TimeSpan Reaction = TimeSpan.FromSeconds(1);

    private const int MinWaves = 2, MaxWaves = 8;

    /// <summary>Of a long series of disk steps in one wave, only so many are points.</summary>
    private const int MaxDiskSteps = 12;

    /// <summary>Learns it from a run without faults.</summary>
    /// <param name="changes">The time and the node of each change.</param>
    /// <param name="steps">All steps of that run.</param>
    public static Conduct Learn(IReadOnlyList<(TimeSpan Time, NodeId Node)> changes, IReadOnlyList<NodeStep> steps)
    {
        var points = changes.SelectMany(change => PointsOf(change.Time, change.Node, steps)).Distinct().ToList();
        var sends = points.OfType<SendPoint>().ToList();
        var response = sends.Where(static send => send.IsResponse).Max(static send => (int?)send.Wave) ?? MaxWaves;
        var waves = response > 1 ? response : FirstSilentWave(sends);
        var idle = changes[^1].Time + Reaction;
        var isRestless = steps.Any(
            step => step.IsBetweenNodes && step.Time > idle && step.Time < idle + LabHistory.TimeToSettle);
        return new Conduct(waves, points.FindAll(point => point.Wave <= waves), isRestless);
    }

    private static int FirstSilentWave(List<SendPoint> sends)
    {
        var wave = MinWaves;
        while (wave < MaxWaves && sends.Exists(send => send.Wave == wave)) wave++;
        return wave;
    }

    private static IEnumerable<Point> PointsOf(TimeSpan start, NodeId asked, IReadOnlyList<NodeStep> steps)
    {
        var diskSteps = new Dictionary<(NodeId Node, int Wave), int>();
        foreach (var step in steps.Where(step => step.Time >= start))
        {
            var wave = 1 + (int)((step.Time - start).Ticks / TimeSpan.FromMilliseconds(Hop).Ticks);
            if (wave > MaxWaves) break;

            var isAsked = step.Node == asked;
            if (step is { Kind: StepKind.Sent, Message: { } message } && step.Peer != step.Node)
                yield return new SendPoint(isAsked, wave, message.TypeName(), IsResponse: step.Peer.IsClient);
            if (!step.IsOnDisk) continue;

            var count = diskSteps[(step.Node, wave)] = diskSteps.GetValueOrDefault((step.Node, wave)) + 1;
            if (count <= MaxDiskSteps) yield return new DiskPoint(isAsked, wave, count);
        }
    }
}

/// <summary>A step of a solution at which the power can fail.</summary>
/// <param name="IsOfAsked">Whether the node with the request takes it, and not one that helps.</param>
/// <param name="Wave">Its wave.</param>
internal abstract record Point(bool IsOfAsked, int Wave)
{
    /// <summary>Gets the moment at which a node takes this step, counted from the start of its wave.</summary>
    /// <param name="node">The node.</param>
    /// <param name="peer">The receiver, if it is a message to another node.</param>
    public abstract Moment At(NodeId node, NodeId peer);
}

internal sealed record SendPoint(bool IsOfAsked, int Wave, string Type, bool IsResponse) : Point(IsOfAsked, Wave)
{
    public override Moment At(NodeId node, NodeId peer) =>
        Outage.AfterMessage(node) with { Type = Type, Peer = IsResponse || peer == node ? null : peer };
}

internal sealed record DiskPoint(bool IsOfAsked, int Wave, int Step) : Point(IsOfAsked, Wave)
{
    public override Moment At(NodeId node, NodeId peer) => Outage.AtDiskStep(node, Step);
}
