using Faultline.Clocks;

namespace Faultline.Systems.Clocks;

/// <summary>Asks one server, and adds half of the round-trip time to its answer: Cristian (1989).</summary>
internal sealed class CristianNode(ClockSettings settings, NodeId self) : ClockNode(settings, self)
{
    private IntervalClock Clock => field ??= new IntervalClock(Oscillator, Settings.MaxDrift);

    protected override ShownTime Now() => MiddleOf(Clock);

    protected override void OnAnswer(NodeContext context, NodeId from, Message message)
    {
        if (message is not TimeReply reply) return;
        var sample = SampleOf(reply, Oscillator);

        // A slow reply is less accurate than the current time.
        if (!Clock.IsSynchronized || sample.Error < Clock.Now().Error)
            Clock.Synchronize(Oscillator.GetUtcNow() + sample.Offset, sample.Error);
    }
}
