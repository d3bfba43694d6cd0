namespace Faultline.Systems.Clocks;

/// <summary>
/// Each node sends its time to all others and corrects its clock by the mean difference, assuming that each message took the mean delay.
/// Lundelius and Lynch (1984): if delays vary by u, n clocks can be synchronised to within u (1 - 1/n), and no algorithm can do better.
/// </summary>
internal sealed class AveragingNode(ClockSettings settings, NodeId self) : ClockNode(settings, self)
{
    private readonly SortedDictionary<NodeId, (long Lead, long At)> _others = [];

    /// <summary>Computes the smallest difference that any algorithm can guarantee for clocks without drift.</summary>
    /// <param name="uncertainty">The difference between the maximum and minimum message delay.</param>
    /// <param name="nodes">The number of nodes.</param>
    public static TimeSpan LowerBound(TimeSpan uncertainty, int nodes) => uncertainty - (uncertainty / nodes);

    /// <summary>Estimates the lead of another clock, from its reading and the local time when the message arrived.</summary>
    public static long LeadOf(long sent, long received, TimeSpan minDelay, TimeSpan maxDelay) =>
        sent + ((minDelay + maxDelay).Ticks / 2) - received;

    /// <summary>Computes the correction from the leads of all others.</summary>
    public static long Correction(IEnumerable<long> leads, int nodes) => leads.Sum() / nodes;

    protected override ShownTime Now()
    {
        var (own, nodes) = (Oscillator.GetUtcNow(), Settings.Nodes.Count);
        var time = own + new TimeSpan(Correction(_others.Values.Select(static other => other.Lead), nodes));
        if (_others.Count < nodes - 1) return new ShownTime(time, null);

        // Two nodes may differ by the bound, so each gets half of it. Drift since the oldest reading is added.
        var oldest = new TimeSpan(own.UtcTicks - _others.Values.Select(static other => other.At).DefaultIfEmpty(own.UtcTicks).Min());
        var half = LowerBound(Settings.MaxDelay - Settings.MinDelay, nodes) / 2;
        return new ShownTime(time, half + Settings.DriftWithin(oldest), "average");
    }

    protected override void OnPoll(NodeContext context) =>
        context.Broadcast(Settings.Nodes, new TimeReading(Oscillator.GetUtcNow().UtcTicks));

    protected override void OnAnswer(NodeContext context, NodeId from, Message message)
    {
        if (message is not TimeReading reading) return;
        var now = Oscillator.GetUtcNow().UtcTicks;
        _others[from] = (LeadOf(reading.Time, now, Settings.MinDelay, Settings.MaxDelay), now);
    }
}
