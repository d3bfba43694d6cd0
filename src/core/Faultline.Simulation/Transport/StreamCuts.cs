namespace Faultline.Simulation.Transport;

/// <summary>Draws where the bytes that reach a host arrive in two parts, as any stream of TCP may.</summary>
/// <remarks>
/// The first arrivals are cut often, so that a short run shows who takes one read for one message. Later ones are cut
/// at a rate that differs from seed to seed, because each cut costs an event and a read.
/// </remarks>
/// <param name="random">The host's own random numbers for this.</param>
internal sealed class StreamCuts(Prng random)
{
    private const long ShortestDelay = 50 * TimeSpan.TicksPerMicrosecond;

    private readonly int _rarest = 16 << random.Below(4);
    private int _arrivals;

    /// <summary>Decides about an arrival of some bytes.</summary>
    /// <returns>How many of them come later, and by how many ticks; null if they come together.</returns>
    public (int Bytes, long Delay)? Draw(int bytes)
    {
        if (bytes < 2) return null;
        var oneIn = 2 + (_arrivals / 4);
        if (oneIn < _rarest) _arrivals++;
        if (random.Below(oneIn) > 0) return null;
        return (1 + random.Below(bytes - 1), ShortestDelay + random.Below(4 * ShortestDelay));
    }
}
