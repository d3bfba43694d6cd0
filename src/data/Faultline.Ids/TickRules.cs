namespace Faultline.Ids;

/// <summary>Decides which ticks a generator may use, according to its clock and options. Ticks are the time unit of its ids.</summary>
/// <param name="options">The policies and the bound.</param>
/// <param name="toMilliseconds">Converts a tick to milliseconds since 1970.</param>
internal sealed class TickRules(IdOptions options, Func<long, long> toMilliseconds)
{
    private long _seen;

    /// <summary>
    /// The latest time that the clock has shown. Read it before the clock. Otherwise, a delayed thread would think that the clock went
    /// back.
    /// </summary>
    public long Seen => Volatile.Read(ref _seen);

    /// <summary>Marks times up to this one as used, because an earlier process may have used them.</summary>
    public void StartAfter(long tick) => _seen = tick;

    /// <summary>Decides whether an id with a certain tick may be issued.</summary>
    /// <param name="now">The current tick.</param>
    /// <param name="seen">The value of <see cref="Seen"/> before the clock was read.</param>
    /// <param name="wanted">The tick of the next id.</param>
    /// <param name="wait">The number of ticks until it may be issued; 0 if waiting does not help.</param>
    /// <returns>The reason why not, or <see cref="IdShortage.None"/>.</returns>
    public IdShortage Judge(long now, long seen, long wanted, out long wait)
    {
        wait = 0;
        if (now > seen) Volatile.Write(ref _seen, now);
        if (wanted > now)
        {
            var shortage = now < seen ? IdShortage.ClockWentBack : IdShortage.Exhausted;
            if ((shortage == IdShortage.ClockWentBack ? options.ClockWentBack : options.Exhausted) != IdPolicy.Borrow)
            {
                wait = wanted - now;
                return shortage;
            }
        }

        return options.Bound is not { } bound || bound.Allows(toMilliseconds(wanted)) ? IdShortage.None : IdShortage.Bound;
    }
}
