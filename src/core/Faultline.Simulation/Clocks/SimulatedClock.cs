namespace Faultline.Simulation.Clocks;

/// <summary>A host's clock: true time, bent by drift and moved by offset.</summary>
/// <remarks>All in whole ticks of 100 ns; between two changes of the drift both clocks are straight lines.</remarks>
internal sealed class SimulatedClock
{
    private const long Million = 1_000_000;

    /// <summary>Every run begins on 2020-01-01, so that wall clocks show a date and not the year 1.</summary>
    public static readonly DateTimeOffset Epoch = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private static readonly long EpochTicks = Epoch.UtcTicks;

    private long _changedAt;
    private long _timestampThen;
    private int _driftPerMillion;
    private long _offset;

    /// <summary>The reading of a clock without errors.</summary>
    public static LocalClock True(long now) => new(EpochTicks + now, now);

    public LocalClock Read(long now)
    {
        var timestamp = Timestamp(now);
        return new LocalClock(EpochTicks + timestamp + _offset, timestamp);
    }

    public long Timestamp(long now) => _timestampThen + Scale(now - _changedAt, Million + _driftPerMillion, Million);

    /// <summary>The true time that passes while the clock counts the given number of ticks, rounded up.</summary>
    public long ToTrue(long localTicks) =>
        _driftPerMillion == 0 ? localTicks : Scale(localTicks, Million, Million + _driftPerMillion) + 1;

    /// <summary>Makes the clock gain (or, if negative, lose) the given number of parts per million from now on.</summary>
    public void Drift(long now, int perMillion)
    {
        _timestampThen = Timestamp(now);
        _changedAt = now;
        _driftPerMillion += perMillion;
        Invariant.Holds(_driftPerMillion > -Million, $"a monotonic clock never goes back: it drifts by {_driftPerMillion} millionths");
    }

    /// <summary>The wall clock jumps; the monotonic clock does not.</summary>
    public void Jump(long ticks) => _offset += ticks;

    private static long Scale(long value, long numerator, long denominator) =>
        numerator == denominator ? value : ScaleInParts(value, numerator, denominator);

    /// <summary>The product of value and numerator could be too large for 64 bits, and dividing 128 is slow.</summary>
    private static long ScaleInParts(long value, long numerator, long denominator)
    {
        var (whole, rest) = Math.DivRem(value, denominator);
        return (whole * numerator) + (rest * numerator / denominator);
    }
}
