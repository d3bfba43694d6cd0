using Faultline.Clocks;

namespace Faultline.Systems.Clocks;

/// <summary>Asks one server, and adds half of the round-trip time to its answer: Cristian (1989).</summary>
internal sealed class CristianNode(ClockSettings settings, NodeId self) : ClockNode(settings, self)
{
    private IntervalClock? _clock;

    protected override void Begin() => _clock = new IntervalClock(Oscillator, Settings.MaxDrift);

    protected override ShownTime Now() => MiddleOf(_clock!);

    protected override void OnAnswer(NodeContext context, NodeId from, Message message)
    {
        if (message is not TimeReply reply) return;
        var sample = SampleOf(reply, Oscillator);

        // A slow reply is less accurate than the current time.
        if (!_clock!.IsSynchronized || sample.Error < _clock.Now().Error)
            _clock.Synchronize(Oscillator.GetUtcNow() + sample.Offset, sample.Error);
    }
}
