namespace Faultline.Internet.Gossip.Members;

/// <summary>The timeouts and counts for a number of members, with the values of HashiCorp's memberlist.</summary>
internal static class SwimRules
{
    /// <summary>The maximum factor by which a node slows its own probes down when it may itself be the problem.</summary>
    public const int MaxSlowdown = 8;

    private const int SendFactor = 4;

    private const int MaxOverMin = 6;
    private const int SyncScaleFrom = 32;
    private const double Ln10 = 2.302585092994046;

    /// <summary>The number of times that a node forwards a piece of news: four times the number of digits of the member count.</summary>
    public static int SendLimit(int members) => SendFactor * DigitsOf(members);

    /// <summary>The shortest time in which a suspect can answer before it counts as dead.</summary>
    /// <param name="members">The number of members.</param>
    /// <param name="period">The time between two probes.</param>
    /// <param name="factor">The number of periods that a small network waits.</param>
    public static TimeSpan ShortestSuspicion(int members, TimeSpan period, int factor) => factor * ScaledByMembers(members, period);

    /// <summary>The time that a suspect has without any confirmation, for the shortest time.</summary>
    public static TimeSpan LongestSuspicion(TimeSpan least) => MaxOverMin * least;

    /// <summary>The number of expected confirmations: none if there are too few members.</summary>
    public static int ConfirmationsFrom(int members, int factor) => Math.Max(0, members - 2 < factor - 2 ? 0 : factor - 2);

    /// <summary>A time that grows with the logarithm of the number of members, in whole milliseconds.</summary>
    public static TimeSpan ScaledByMembers(int members, TimeSpan period)
    {
        var scale = Math.Max(1, PortableMath.Ln(Math.Max(1, members)) / Ln10);
        return new TimeSpan((long)(1000 * scale) * period.Ticks / 1000);
    }

    /// <summary>The time that a suspect has to answer. It decreases with each confirmation of the suspicion.</summary>
    /// <param name="least">The time with all confirmations.</param>
    /// <param name="most">The time without any.</param>
    /// <param name="expected">The number of confirmations after which it is shortest.</param>
    /// <param name="confirmed">The number of confirmations so far.</param>
    public static TimeSpan Suspicion(TimeSpan least, TimeSpan most, int expected, int confirmed)
    {
        if (confirmed >= expected) return least;
        var share = PortableMath.Ln(confirmed + 1) / PortableMath.Ln(expected + 1);
        var milliseconds = (long)(most.TotalMilliseconds - (share * (most - least).TotalMilliseconds));
        return TimeSpan.FromMilliseconds(Math.Max(milliseconds, (long)least.TotalMilliseconds));
    }

    /// <summary>The time between two comparisons, which grows so that large networks do not compare more than small ones.</summary>
    public static TimeSpan SyncEvery(TimeSpan interval, int members)
    {
        var factor = 1;
        for (var most = SyncScaleFrom; most < members; most *= 2) factor++;
        return factor * interval;
    }

    private static int DigitsOf(int number)
    {
        var digits = 1;
        for (; number >= 10; number /= 10) digits++;
        return digits;
    }
}
