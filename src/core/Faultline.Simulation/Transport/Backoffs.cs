namespace Faultline.Simulation.Transport;

/// <summary>Remembers the long waits of a host's connections before they sent something again.</summary>
/// <remarks>Such a wait prolongs an outage by up to two minutes, and no program is to blame for it.</remarks>
internal sealed class Backoffs
{
    private const long Long = 2 * TimeSpan.TicksPerSecond;

    /// <summary>The waits that end later than all before them, in ticks.</summary>
    private readonly List<(long From, long Until)> _waits = [];

    public void Add(long from, long until)
    {
        if (until - from >= Long && (_waits is [] || until > _waits[^1].Until)) _waits.Add((from, until));
    }

    /// <summary>Gets when all waits are over that had begun by a time; zero if there were none.</summary>
    public TimeSpan EndOf(TimeSpan time) => new(_waits.FindLast(wait => wait.From <= time.Ticks).Until);
}
