using Faultline.Clocks;
using Faultline.Clocks.Synchronization;

namespace Faultline.Systems.Clocks;

/// <summary>Knows an interval that contains the true time, from the majority of the references, like Spanner's TrueTime.</summary>
internal sealed class IntervalNode(ClockSettings settings, NodeId self) : ClockNode(settings, self)
{
    private readonly MinimumDelayFilter[] _filters =
        [.. Enumerable.Range(0, settings.References).Select(_ => new MinimumDelayFilter(driftPerMillion: settings.MaxDrift))];

    private IntervalClock Clock => field ??= new IntervalClock(Oscillator, Settings.MaxDrift);

    protected override ShownTime Now() => MiddleOf(Clock);

    protected override void OnAnswer(NodeContext context, NodeId from, Message message)
    {
        if (message is not TimeReply reply) return;
        var age = new TimeSpan(Oscillator.GetTimestamp());
        _filters[from.Number - 1].Add(SampleOf(reply, Oscillator), age);
        TimeSample[] best = [.. _filters.Select(filter => filter.Best(age)).OfType<TimeSample>()];
        if (Settings.TrustsAll) Clock.Synchronize(Oscillator.GetUtcNow() + Average(best), best.Max(static sample => sample.Error));
        else if (TimeSelection.From(best, _filters.Length) is { } selection)
            Clock.Synchronize(Oscillator.GetUtcNow() + selection.Offset, selection.Error);
    }

    private static TimeSpan Average(TimeSample[] samples) => new(samples.Sum(static sample => sample.Offset.Ticks) / samples.Length);
}
