using Faultline.Simulation.Disks;
using Faultline.Simulation.Tracing;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Moments;

/// <summary>Waits for a moment, and reports it once.</summary>
/// <param name="moment">The moment.</param>
/// <param name="come">Called within the step in which the moment comes, with its host.</param>
/// <param name="counts">Says at which hosts the moment counts; null for all.</param>
internal sealed class MomentWatch(Moment moment, Action<NodeId> come, Func<NodeId, bool>? counts = null) : WorldObserver
{
    private int _left = moment.Count ?? 1;

    public override bool WantsTrace => true;

    public Moment Moment => moment;

    /// <summary>Whether the moment has come.</summary>
    public bool HasCome => _left == 0;

    /// <summary>Whether a step matches a moment, regardless of its count.</summary>
    public static bool IsMet(Moment moment, in TraceEntry entry) =>
        entry.Kind == KindOf(moment) && (moment.Node is not { } node || node == entry.Host)
        && (moment.Peer is not { } peer || peer == entry.Peer) && IsOfType(moment, entry.What);

    /// <summary>Whether what happens at a host can count.</summary>
    public bool Watches(NodeId host) => (moment.Node ?? host) == host && counts?.Invoke(host) != false;

    internal override bool Wants(TraceKind kind) => kind == KindOf(moment);

    public override void OnTrace(in TraceEntry entry)
    {
        if (_left > 0 && IsMet(moment, entry) && Watches(entry.Host) && --_left == 0) come(entry.Host);
    }

    private static TraceKind KindOf(Moment moment) => moment.Event switch
    {
        Moment.Start => TraceKind.Started,
        Moment.Election or Moment.Report or Moment.Prints => TraceKind.Said,
        Moment.Message => TraceKind.Sent,
        Moment.Arrival => TraceKind.Arrived,
        Moment.Sync or Moment.Disk or Moment.Ack => TraceKind.DiskAsked,
        _ when moment.IsPoint => TraceKind.DiskAsked,
        Moment.Request => TraceKind.Requested,
        Moment.Timer => TraceKind.Timer,
        _ => throw new ArgumentException($"there is no event {moment.Event}", nameof(moment)),
    };

    private static bool IsOfType(Moment moment, object? what) => moment.Event switch
    {
        _ when moment.IsPoint || moment.Event == Moment.Ack => what is ProgramPoint point && point.IsMeantBy(moment),
        Moment.Start => true,
        Moment.Election => what is NodeEvent { Kind: NodeEventKind.BecameLeader },
        Moment.Prints => Moment.EventOfPrinting(moment.Type!).Equals(what),
        Moment.Sync or Moment.Disk when what is DiskStep step => (step.IsSync || moment.Event == Moment.Disk)
            && (moment.Type is null || ProgramPoint.IsFile(moment.Type, step.File?.Name)),
        Moment.Sync or Moment.Disk => what is DiskRequest { Kind: not StorageRequest.Read } request
            && (moment.Type is null || request.File.Name == moment.Type),
        _ => moment.Type is not { } type || type == what switch
        {
            NodeEvent said => said.Kind.ToString(),
            TimerKey timer => timer.Kind.Name,
            Message message => message.TypeName(),
            _ => NameOfOperation(what!),
        },
    };

    /// <summary>The first word with which an operation is shown, such as <c>get</c>.</summary>
    public static string NameOfOperation(object operation)
    {
        var words = operation.ToString()!;
        var end = words.IndexOf(' ', StringComparison.Ordinal);
        return end < 0 ? words : words[..end];
    }
}
