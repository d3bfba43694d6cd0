using System.Buffers;
using Faultline.Testing.Interposition;

namespace Faultline.Testing.Driving;

/// <summary>Finds out whether the current run takes anything from its seed. If it does not, every other seed gives the same run.</summary>
/// <remarks>
/// A seed reaches a run in four ways: through the streams of the simulated world, through the random numbers and hash codes of the process,
/// through the choice among tasks that are ready, and as <see cref="SimulationOptions.Seed"/>.
/// </remarks>
internal static class SeedUse
{
    private static StreamWatch? _streams;

    /// <summary>Whether a use has been noted.</summary>
    public static bool IsNoted { get; private set; } = true;

    /// <summary>Does what draws a hash code once on each thread, and would count as a use in every run that formats a text.</summary>
    public static void PrepareThread()
    {
        ArrayPool<char>.Shared.Return(ArrayPool<char>.Shared.Rent(1));
        ArrayPool<byte>.Shared.Return(ArrayPool<byte>.Shared.Rent(1));
    }

    /// <summary>Begins to watch a run.</summary>
    public static void Begin() => (IsNoted, _streams) = (false, new StreamWatch());

    /// <summary>Something has followed from the seed.</summary>
    public static void Note() => IsNoted = true;

    /// <summary>Ends the watch.</summary>
    /// <returns>Whether the seed has been used; true if that is not known.</returns>
    public static bool End()
    {
        var isUsed = IsNoted || ProcessRandomness.HasDrawn || _streams!.HasDrawn;
        _streams?.Dispose();
        (IsNoted, _streams) = (true, null);
        return isUsed;
    }
}
