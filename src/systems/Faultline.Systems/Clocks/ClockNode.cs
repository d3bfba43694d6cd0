using Faultline.Clocks;
using Faultline.Clocks.Synchronization;
using Faultline.Model.Operations;

namespace Faultline.Systems.Clocks;

/// <summary>The time that a node shows.</summary>
/// <param name="Time">The time.</param>
/// <param name="Error">The claimed error bound; null if there is none.</param>
/// <param name="Group">Null if the node follows the references; else the name of a group of nodes that agree with each other.</param>
internal readonly record struct ShownTime(DateTimeOffset Time, TimeSpan? Error, string? Group = null);

/// <summary>A node that shows the time to clients and polls other nodes to synchronise.</summary>
internal abstract class ClockNode(ClockSettings settings, NodeId self) : Node
{
    private static readonly TimerKind Poll = new("poll");
    private static readonly TimerKind Show = new("show the time");
    private static readonly TimeSpan ShowEvery = TimeSpan.FromMilliseconds(500);

    private long _timestamp = long.MinValue;

    protected ClockSettings Settings => settings;

    protected NodeId Self => self;

    /// <summary>The node's own clock, which is never corrected.</summary>
    protected Oscillator Oscillator { get; } = new(settings, self);

    public override void CheckInvariants()
    {
        var now = Oscillator.GetTimestamp();
        Invariant.Holds(now >= _timestamp, $"a monotonic clock never goes back: {now} after {_timestamp}");
        _timestamp = now;
    }

    public override void OnStart(NodeContext context)
    {
        Oscillator.Host = context.Clock;
        Begin();
        context.SetTimer(Poll, context.Random.Between(TimeSpan.Zero, settings.Poll));
        context.SetTimer(Show, ShowEvery);
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        Oscillator.Host = context.Clock;
        if (timer.Kind == Poll)
        {
            context.SetTimer(Poll, settings.Poll);
            OnPoll(context);
            return;
        }

        context.SetTimer(Show, ShowEvery);
        ReportTime(context);
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        Oscillator.Host = context.Clock;
        if (message is TimeQuery query) context.Send(from, new TimeReply(query.Sent, Serve().UtcTicks));
        else OnAnswer(context, from, message);
    }

    public override void OnRequest(NodeContext context, in ClientRequest request)
    {
        Oscillator.Host = context.Clock;
        var shown = ReadTime();
        context.Complete(request.Id, new ClockReading(shown.Time, shown.Error));
    }

    /// <summary>Creates the node's clocks.</summary>
    protected virtual void Begin()
    {
    }

    /// <summary>Gets the time that the node shows.</summary>
    protected abstract ShownTime Now();

    /// <summary>Gets the time that the node sends to others.</summary>
    protected virtual DateTimeOffset Serve() => Oscillator.GetUtcNow();

    /// <summary>Starts a synchronisation. Default: asks the nodes with a reference clock, if there are any.</summary>
    protected virtual void OnPoll(NodeContext context) => Ask(context, settings.References);

    /// <summary>Handles other nodes' answers.</summary>
    protected virtual void OnAnswer(NodeContext context, NodeId from, Message message)
    {
    }

    /// <summary>Reports the shown time to observers.</summary>
    protected void ReportTime(NodeContext context)
    {
        var shown = ReadTime();
        var bound = shown.Error is { } error ? (ulong)error.Ticks : ulong.MaxValue;
        context.Emit(new NodeEvent(NodeEventKind.ClockShown, shown.Time.UtcTicks, bound, shown.Group));
    }

    private ShownTime ReadTime()
    {
        var shown = Now();
        Invariant.Holds(!(shown.Error < TimeSpan.Zero), $"a clock is wrong by zero or more: it claims {shown.Error}");
        return shown;
    }

    /// <summary>
    /// Gets the middle of a clock's interval; before the first synchronisation, the node's own time without an error bound.
    /// </summary>
    protected ShownTime MiddleOf(IntervalClock clock)
    {
        if (!clock.IsSynchronized) return new ShownTime(Oscillator.GetUtcNow(), null);
        var now = clock.Now();
        return new ShownTime(now.Earliest + now.Error, now.Error);
    }

    /// <summary>Asks the first nodes for the time.</summary>
    protected void Ask(NodeContext context, int nodes)
    {
        foreach (var node in settings.Nodes.Take(nodes))
            if (node != self)
                context.Send(node, new TimeQuery(Oscillator.GetTimestamp()));
    }

    /// <summary>
    /// Computes a clock's offset from its reply. The time of the query is calculated back from now, so that a clock adjustment in between
    /// does no harm.
    /// </summary>
    protected TimeSample SampleOf(TimeReply reply, TimeProvider clock)
    {
        var (returned, elapsed) = (clock.GetUtcNow(), Oscillator.GetElapsedTime(reply.Sent));
        var served = new DateTimeOffset(reply.Time, TimeSpan.Zero);
        return TimeSample.From(returned - elapsed, served, served, returned, settings.DriftWithin(elapsed));
    }
}
