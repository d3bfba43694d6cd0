using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.Bitcoin.Mining;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Attacks;

/// <summary>
/// A chain of headers without blocks that forks from the first block. All headers are valid, but their total work is small.
/// </summary>
/// <remarks>
/// In the real network the first headers cost next to nothing today, because the hash rate has grown so much. Here it has not, so the chain
/// uses false timestamps (<see cref="Timewarp"/>) to lower its difficulty, after the work of one period. Every header has a ticket from a
/// random draw, so the chain has no more work than the miner's hash rate allows.
/// </remarks>
/// <param name="parameters">The network.</param>
/// <param name="first">The first block.</param>
/// <param name="proof">Creates the proof of work of each header.</param>
/// <param name="hashesPerSecond">The miner's hash rate.</param>
/// <param name="shock">The time and size of a change in all hash rates; null for none.</param>
internal sealed class LowWorkChain(
    NetworkParameters parameters, HeaderEntry first, IProofOfWork proof, double hashesPerSecond, HashRateShock? shock)
{
    /// <summary>The maximum number of headers: eight full messages.</summary>
    public const int Max = 8 * Locator.MaxHeaders;

    private readonly List<HeaderEntry> _headers = [];
    private readonly Dictionary<Hash256, int> _places = [];
    private DateTimeOffset? _nextAt;

    public int Length => _headers.Count;

    /// <summary>The first headers, as many as fit into one message.</summary>
    public IReadOnlyList<HeaderEntry> Beginning => From(0);

    private HeaderEntry Tip => _headers.Count > 0 ? _headers[^1] : first;

    /// <summary>The headers after one of the chain, as many as fit into one message; empty if it is not in the chain.</summary>
    public IReadOnlyList<HeaderEntry> After(Hash256 header) => _places.TryGetValue(header, out var place) ? From(place + 1) : [];

    /// <summary>Adds the headers that the miner found until now.</summary>
    /// <param name="random">The miner's random numbers.</param>
    /// <param name="now">The miner's time.</param>
    public void Grow(Prng random, DateTimeOffset now)
    {
        if (hashesPerSecond <= 0) return;
        _nextAt ??= now + Wait(random, now);
        while (_nextAt is { } at && at <= now && _headers.Count < Max)
        {
            var parent = Tip;
            var time = Timewarp.TimeAfter(parent, at.ToUnixTimeSeconds(), parameters);
            var header = new BlockHeader(2, parent.Hash, Hash256.Zero, time, Retargeting.BitsAfter(parent, parameters), 0);
            var entry = new HeaderEntry(proof.Prove(header, out _), parent);
            _places.Add(entry.Hash, _headers.Count);
            _headers.Add(entry);
            _nextAt = at + Wait(random, at);
        }
    }

    private TimeSpan Wait(Prng random, DateTimeOffset now)
    {
        var wait = Lottery.Draw(random, Target.Work(Retargeting.BitsAfter(Tip, parameters)).ToDouble(), hashesPerSecond);
        return shock is null ? wait : shock.Adjust(wait, now);
    }

    private List<HeaderEntry> From(int place) => _headers.GetRange(place, Math.Min(Locator.MaxHeaders, _headers.Count - place));
}
