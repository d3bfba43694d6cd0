namespace Faultline.Ids;

/// <summary>Generates Snowflake ids: 64-bit numbers that are unique unless two processes use the same worker number at once.</summary>
/// <remarks>They reveal their creation time, and roughly how many exist.</remarks>
public sealed class SnowflakeGenerator : IdGenerator<long>
{
    private readonly CounterSequence _sequence;
    private readonly long _maxTicks;
    private readonly long _tick;

    /// <summary>Creates a generator.</summary>
    /// <param name="worker">The worker number, which must be unique to this process.</param>
    /// <param name="layout">The layout of the ids. Default: 41 + 10 + 12 bits since 2020.</param>
    /// <param name="time">The clock. Default: the system clock.</param>
    /// <param name="options">What to do when the clock goes back or ids run out.</param>
    /// <exception cref="ArgumentException">The layout or the worker number is invalid. The message says why.</exception>
    public SnowflakeGenerator(int worker, SnowflakeLayout? layout = null, TimeProvider? time = null, IdOptions? options = null)
        : base(time, options)
    {
        Layout = layout ?? new SnowflakeLayout();
        if (Layout.Validate(Time.GetUtcNow()) is { } objection) throw new ArgumentException(objection);
        if (worker < 0 || worker >= Layout.Workers)
            throw new ArgumentException($"worker {worker} is invalid: the layout allows 0 to {Layout.Workers - 1}");
        Worker = worker;
        _tick = Layout.Tick.Ticks;
        _maxTicks = (1L << Layout.TimeBits) - 1;
        var epoch = Layout.Epoch.UtcTicks;
        var rules = new TickRules(
            Options, tick => ((tick * _tick) + epoch - DateTimeOffset.UnixEpoch.Ticks) / TimeSpan.TicksPerMillisecond);
        var used = Options.Bound is { } bound && bound.Saved >= Layout.Epoch ? (bound.Saved.UtcTicks - epoch) / _tick : -1;
        var half = Math.Max(1, 1L << (Layout.SequenceBits - 1));
        Func<long>? start = Options.RandomStart ? () => (long)((Options.Random?.Invoke() ?? RandomBits.Next()) % (ulong)half) : null;
        _sequence = new CounterSequence(Layout.SequenceBits, rules, () => (Time.GetUtcNow().UtcTicks - epoch) / _tick, used, start);
    }

    /// <summary>Gets the layout of the ids.</summary>
    public SnowflakeLayout Layout { get; }

    /// <summary>Gets the worker number.</summary>
    public int Worker { get; }

    public override IdShortage TryNext(out long id, out TimeSpan wait)
    {
        var shortage = _sequence.TryNext(out var tick, out var sequence, out var ticks);
        (id, wait) = (0, new TimeSpan(ticks * _tick));
        if (shortage != IdShortage.None) return shortage;
        if (tick > _maxTicks) throw new IdUnavailableException($"the layout has no ids after {Layout.End:O}: use another layout");
        id = Layout.Compose(tick, Worker, sequence);
        return IdShortage.None;
    }
}
