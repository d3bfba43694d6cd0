namespace Faultline.Systems.Clocks;

/// <summary>A node whose reference is its host's wall clock. A clock fault or the option <c>liars</c> makes it a falseticker.</summary>
internal sealed class ReferenceNode(ClockSettings settings, NodeId self) : ClockNode(settings, self)
{
    private static readonly TimeSpan Lie = TimeSpan.FromMinutes(10);

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        base.OnMessage(context, from, message);

        // Observers must see every time that was sent to others, even if a clock fault was short.
        ReportTime(context);
    }

    protected override ShownTime Now() => new(Oscillator.Host.GetUtcNow(), null, NodeEvent.ReferenceClock);

    protected override DateTimeOffset Serve() => Oscillator.Host.GetUtcNow() + (Self.Number <= Settings.Liars ? Lie : TimeSpan.Zero);

    protected override void OnPoll(NodeContext context)
    {
    }
}
