using Faultline.Internet.Arena.Rules;
using Faultline.Internet.Arena.Wire;

namespace Faultline.Internet.Arena.Servers;

/// <summary>Lowers a player's snapshot rate while its connection is bad: packets waiting in queues only make it worse.</summary>
internal sealed class Congestion
{
    /// <summary>The packet loss above which a link counts as overloaded, per million.</summary>
    private const int MaxLostPerMillion = 250_000;

    /// <summary>The maximum factor: at half the rate, other players still move smoothly.</summary>
    private const int MaxFactor = 2;

    private const int ShortestPatience = 2 * ArenaRules.Rate;
    private const int LongestPatience = 60 * ArenaRules.Rate;

    /// <summary>The increase over the shortest round trip that indicates queued packets.</summary>
    private static readonly long Queued = TimeSpan.FromMilliseconds(150).Ticks;

    private long _shortest = long.MaxValue;
    private int _patience = ShortestPatience;
    private int _changedAt;

    /// <summary>The interval between snapshots, as a multiple of the normal one: 1 or 2.</summary>
    public int Factor { get; private set; } = 1;

    /// <summary>Adapts the factor to the state of the link.</summary>
    public void Adapt(Channel channel, int now)
    {
        if (channel.RoundTrip == 0) return;

        // The shortest round trip is forgotten within minutes, because routes change.
        _shortest = Math.Min(_shortest, channel.RoundTrip);
        _shortest += (channel.RoundTrip - _shortest) / 1_024;
        var isBad = channel.RoundTrip > _shortest + Queued || channel.LossPerMillion > MaxLostPerMillion;
        var passed = now - _changedAt;
        if (isBad && Factor < MaxFactor && passed >= ArenaRules.Rate)
        {
            // A rate that was good only for a short time is tried less and less often, to avoid constant changes.
            _patience = passed < 10 * ArenaRules.Rate
                ? Math.Min(2 * _patience, LongestPatience)
                : Math.Max(_patience / 2, ShortestPatience);
            (Factor, _changedAt) = (2 * Factor, now);
        }
        else if (isBad)
        {
            _changedAt = Math.Max(_changedAt, now - ArenaRules.Rate);
        }
        else if (Factor > 1 && passed >= _patience)
        {
            (Factor, _changedAt) = (Factor / 2, now);
        }
    }
}
