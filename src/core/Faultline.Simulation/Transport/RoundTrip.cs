namespace Faultline.Simulation.Transport;

/// <summary>The retransmission timeout: RFC 6298 with the lower bound of Linux, in ticks.</summary>
/// <param name="least">The least time by which it exceeds the round trip.</param>
internal sealed class RoundTrip(long least)
{
    private static readonly long First = TimeSpan.FromSeconds(1).Ticks;
    private static readonly long Max = TimeSpan.FromSeconds(120).Ticks;

    /// <summary>The smoothed round trip; -1 before the first measurement.</summary>
    public long Smoothed { get; private set; } = -1;

    public long Deviation { get; private set; }

    /// <summary>The number of timeouts since the last answer.</summary>
    public int BackOffs { get; private set; }

    /// <summary>The current timeout.</summary>
    public long Timeout => Math.Min(Max, Calm << Math.Min(BackOffs, 10));

    private long Calm => Smoothed < 0 ? First : Smoothed + Math.Max(least, 4 * Deviation);

    /// <summary>Learns from one measured round trip.</summary>
    public void Measure(long ticks)
    {
        if (Smoothed < 0) (Smoothed, Deviation) = (ticks, ticks / 2);
        Deviation += (Math.Abs(ticks - Smoothed) - Deviation) / 4;
        Smoothed += (ticks - Smoothed) / 8;
    }

    /// <summary>An acknowledgement has not come.</summary>
    public void BackOff() => BackOffs++;

    /// <summary>One has come.</summary>
    public void Forgive() => BackOffs = 0;
}
