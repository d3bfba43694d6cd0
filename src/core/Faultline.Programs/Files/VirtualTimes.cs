using Faultline.Programs.Calls;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Files;

/// <summary>The virtual times that files have got, as far as they could be mistaken for real ones.</summary>
/// <remarks>A project begins within an hour of its image's build, so the two clocks often show the same date.</remarks>
internal sealed class VirtualTimes
{
    /// <summary>The real seconds for which a run and its snapshots are assumed to last at most.</summary>
    private const long Lifetime = 7 * 24 * 3600;

    private readonly long _first = RealClock.Date - 2;
    private readonly HashSet<long> _nanoseconds = [];

    public void Add(TimeValue time)
    {
        if (time.Seconds >= _first && time.Seconds < _first + Lifetime) _nanoseconds.Add(time.ToNanoseconds());
    }

    /// <summary>Gets whether a time of a file, although it lies in the real run, is a virtual one.</summary>
    public bool Contains(TimeValue time) => _nanoseconds.Contains(time.ToNanoseconds());
}
