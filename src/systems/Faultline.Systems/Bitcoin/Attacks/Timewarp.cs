using Faultline.Systems.Bitcoin.Blocks;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.Bitcoin.Mining;

namespace Faultline.Systems.Bitcoin.Attacks;

/// <summary>Uses false block times, so that every difficulty period seems to have taken as long as the whole attack.</summary>
/// <remarks>
/// <para>
/// The interval between the last block of a period and the first block of the next is never measured. The last block of each period
/// therefore has the correct time, and all others are as early as the median rule allows. Each adjustment then makes blocks easier, by up
/// to a factor of four, until they cost nothing (BIP 54, "Timewarp"). If a rule requires a period to start near the end of the previous
/// one, its first block is as early as that rule allows.
/// </para>
/// <para>
/// Honest blocks would raise the median, so the attacker builds only on its own blocks, which requires a majority of the hash rate.
/// </para>
/// </remarks>
/// <param name="parameters">The network.</param>
internal sealed class Timewarp(NetworkParameters parameters) : MiningStrategy
{
    private HeaderEntry? _own;

    public override HeaderEntry Parent(MiningView view) => _own ?? view.Own;

    public override uint TimeOf(HeaderEntry parent, long now) => TimeAfter(parent, now, parameters);

    /// <summary>The block time that lowers the difficulty fastest.</summary>
    /// <param name="parent">The block to build on.</param>
    /// <param name="now">The true time, in seconds since 1970.</param>
    /// <param name="parameters">The network.</param>
    /// <returns>Seconds since 1970.</returns>
    public static uint TimeAfter(HeaderEntry parent, long now, NetworkParameters parameters)
    {
        var height = parent.Height + 1;
        var least = parent.MedianTimePast + 1;
        if (Retargeting.StartsPeriod(height + 1, parameters)) return (uint)Math.Max(now, least);
        return Retargeting.StartsPeriod(height, parameters) && parameters.TimewarpGraceSeconds is { } grace
            ? (uint)Math.Max(least, (long)parent.Header.Time - grace)
            : least;
    }

    public override int OnFound(MiningView view, Block found)
    {
        _own = view.Withheld[^1];
        return view.Withheld.Count;
    }
}
