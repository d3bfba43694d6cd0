using System.Globalization;
using Faultline.Clocks.Synchronization;

namespace Faultline.Systems.Clocks;

/// <summary>
/// Synchronises the nodes with each other, without a reference clock: n1 asks all nodes for their time and tells each its difference from
/// the average (Gusella and Zatti, 1989). The true time is unknown.
/// </summary>
internal sealed class BerkeleyNode(ClockSettings settings, NodeId self) : ClockNode(settings, self)
{
    /// <summary>Clocks that differ from the median by more than this are left out of the average.</summary>
    private static readonly TimeSpan Outlier = TimeSpan.FromSeconds(1);

    private readonly SortedDictionary<NodeId, (TimeSample Sample, long Taken)> _samples = [];
    private long _round;
    private TimeCorrection? _correction;

    protected override ShownTime Now()
    {
        var own = Oscillator.GetUtcNow();
        if (_correction is not { } known) return new ShownTime(own, null);
        var error = new TimeSpan(known.Error) + Settings.DriftWithin(new TimeSpan(own.UtcTicks - known.Taken));
        return new ShownTime(
            own + new TimeSpan(known.Lead), error, string.Create(CultureInfo.InvariantCulture, $"average {known.Round}"));
    }

    protected override void OnPoll(NodeContext context)
    {
        if (Self.Number != 1) return;
        Correct(context);
        Ask(context, Settings.Nodes.Count);
    }

    protected override void OnAnswer(NodeContext context, NodeId from, Message message)
    {
        if (message is TimeReply reply) _samples[from] = (SampleOf(reply, Oscillator), Oscillator.GetUtcNow().UtcTicks);
        else if (message is TimeCorrection { Error: >= 0 } correction && correction.Round > (_correction?.Round ?? 0))
            _correction = correction;
    }

    private void Correct(NodeContext context)
    {
        if (_samples.Count == 0) return;
        long[] offsets = [0, .. _samples.Values.Select(static entry => entry.Sample.Offset.Ticks)];
        var median = offsets.Order().ElementAt(offsets.Length / 2);
        long[] near = [.. offsets.Where(offset => Math.Abs(offset - median) <= Outlier.Ticks)];
        var average = near.Sum() / near.Length;
        Invariant.Holds(Math.Abs(average - median) <= Outlier.Ticks, $"no outlier moves the average: {average}, with a median of {median}");

        // Round numbers must increase even across restarts, as the monotonic clock does.
        var round = Oscillator.GetTimestamp();
        Invariant.Holds(round > _round, $"each correction has a later round: {round} after {_round}");
        _round = round;
        _correction = new TimeCorrection(_round, average, 0, Oscillator.GetUtcNow().UtcTicks);
        foreach (var (node, (sample, taken)) in _samples)
        {
            context.Send(node, new TimeCorrection(
                _round, average - sample.Offset.Ticks, sample.Error.Ticks, taken + sample.Offset.Ticks));
        }

        _samples.Clear();
    }
}
