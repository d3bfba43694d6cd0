namespace Faultline.Clocks.Synchronization;

/// <summary>Options of a <see cref="DisciplinedClock"/>. The defaults are those of ntpd.</summary>
public sealed record DisciplineOptions
{
    /// <summary>Gets the offset above which the clock is stepped. Smaller offsets are slewed.</summary>
    /// <value>The default is 128 ms.</value>
    public TimeSpan StepThreshold { get; init; } = TimeSpan.FromMilliseconds(128);

    /// <summary>
    /// Gets the offset above which the clock refuses corrections, except for the first one, because something must be wrong with the
    /// server.
    /// </summary>
    /// <value>The default is 1000 s.</value>
    public TimeSpan PanicThreshold { get; init; } = TimeSpan.FromSeconds(1000);

    /// <summary>Gets the slew rate, in millionths.</summary>
    /// <value>The default is 500: correcting one second takes 2000 seconds.</value>
    public int SlewPerMillion { get; init; } = 500;
}

/// <summary>The way in which a <see cref="DisciplinedClock"/> corrected an offset.</summary>
public enum Correction
{
    /// <summary>The clock runs faster or slower until the offset is gone. Time never goes back.</summary>
    Slewed,

    /// <summary>The clock was set at once.</summary>
    Stepped,

    /// <summary>The clock was not corrected: the offset exceeds <see cref="DisciplineOptions.PanicThreshold"/>.</summary>
    Refused,
}

/// <summary>
/// A clock that follows time servers without setting the machine's clock. Use it wherever a <see cref="TimeProvider"/> fits.
/// </summary>
/// <remarks>
/// It is based on the machine's monotonic clock, so jumps of the machine's time do not affect it. It learns the machine's frequency error
/// from recurring offsets. Thread-safe.
/// </remarks>
public sealed class DisciplinedClock : TimeProvider
{
    private const long Million = 1_000_000;
    private const long Billion = 1_000_000_000;

    /// <summary>The maximum frequency error of a machine's clock (RFC 5905).</summary>
    private const long MaxFrequency = 500_000;

    private readonly TimeProvider _machine;
    private readonly DisciplineOptions _options;
    private State _state;

    /// <summary>Creates a clock that starts with the machine's time.</summary>
    /// <param name="machine">The machine's clock. Default: the system clock.</param>
    /// <param name="options">Options. Default: see <see cref="DisciplineOptions"/>.</param>
    public DisciplinedClock(TimeProvider? machine = null, DisciplineOptions? options = null)
    {
        _machine = machine ?? System;
        _options = options ?? new DisciplineOptions();
        _state = new State(_machine.GetUtcNow().UtcTicks, _machine.GetTimestamp(), 0, 0, false);
    }

    /// <summary>Gets the frequency correction, in billionths. It is positive if the machine's clock is slow.</summary>
    public long FrequencyPerBillion => Volatile.Read(ref _state).Frequency;

    /// <summary>Gets the part of the last offset that has not been slewed yet.</summary>
    public TimeSpan Remaining
    {
        get
        {
            var state = Volatile.Read(ref _state);
            return new TimeSpan(state.Slew - Slewed(state, Elapsed(state)));
        }
    }

    public override long TimestampFrequency => _machine.TimestampFrequency;

    public override long GetTimestamp() => _machine.GetTimestamp();

    public override DateTimeOffset GetUtcNow()
    {
        var state = Volatile.Read(ref _state);
        return new DateTimeOffset(Read(state, Elapsed(state)), TimeSpan.Zero);
    }

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        _machine.CreateTimer(callback, state, dueTime, period);

    /// <summary>Corrects the clock.</summary>
    /// <param name="offset">The difference between the true time and this clock; positive if this clock is behind.</param>
    /// <returns>The correction.</returns>
    public Correction Adjust(TimeSpan offset)
    {
        var state = Volatile.Read(ref _state);
        var elapsed = Elapsed(state);
        var now = Read(state, elapsed);
        var at = state.At + (long)((Int128)elapsed * _machine.TimestampFrequency / TimeSpan.TicksPerSecond);
        if (state.WasSet && offset.Duration() > _options.PanicThreshold) return Correction.Refused;
        if (offset.Duration() > _options.StepThreshold)
        {
            Volatile.Write(ref _state, new State(now + offset.Ticks, at, state.Frequency, 0, true));
            return Correction.Stepped;
        }

        // Any offset beyond the rest of the last correction is due to a wrong frequency. Correcting a quarter of it at a time avoids
        // oscillation.
        var left = state.Slew - Slewed(state, elapsed);
        var frequency = state.Frequency;
        if (state.WasSet && elapsed > 0) frequency += (long)((Int128)(offset.Ticks - left) * Billion / elapsed / 4);
        frequency = Math.Clamp(frequency, -MaxFrequency, MaxFrequency);
        Volatile.Write(ref _state, new State(now, at, frequency, offset.Ticks, true));
        return Correction.Slewed;
    }

    /// <summary>Gets what the clock shows at a timestamp. Between two readings, a thread can be held up for any time.</summary>
    internal DateTimeOffset TimeAt(long timestamp)
    {
        var state = Volatile.Read(ref _state);
        return new DateTimeOffset(Read(state, _machine.GetElapsedTime(state.At, timestamp).Ticks), TimeSpan.Zero);
    }

    private long Elapsed(State state) => _machine.GetElapsedTime(state.At).Ticks;

    private long Read(State state, long elapsed) =>
        state.Base + elapsed + (long)((Int128)elapsed * state.Frequency / Billion) + Slewed(state, elapsed);

    private long Slewed(State state, long elapsed)
    {
        var most = (long)((Int128)elapsed * _options.SlewPerMillion / Million);
        return Math.Clamp(state.Slew, -most, most);
    }

    private sealed record State(long Base, long At, long Frequency, long Slew, bool WasSet);
}
