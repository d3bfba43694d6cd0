using Faultline.Simulation.Clocks;

namespace Faultline.Workbench.Runs;

/// <summary>The clock error of a node over time.</summary>
/// <param name="Node">The node, such as <c>n3</c>.</param>
/// <param name="Readings">The readings in order.</param>
public sealed record ClockErrors(string Node, IReadOnlyList<ClockError> Readings)
{
    /// <summary>The reading with the largest error.</summary>
    public ClockError Largest => Readings.MaxBy(static reading => reading.Error.Duration());
}

/// <summary>One reading of a clock.</summary>
/// <param name="Time">When it was read.</param>
/// <param name="Error">The difference from the true time; positive if the clock was ahead.</param>
/// <param name="Bound">The maximum error that the node claimed; null if it claimed nothing.</param>
public readonly record struct ClockError(TimeSpan Time, TimeSpan Error, TimeSpan? Bound);

/// <summary>Collects the clock readings that nodes report.</summary>
internal sealed class ClockWatch
{
    /// <summary>The most readings of a node that are kept: two a second for more than an hour.</summary>
    private const int MaxReadings = 10_000;

    private readonly SortedDictionary<NodeId, List<ClockError>> _readings = [];

    public IReadOnlyList<ClockErrors> Errors => [.. _readings.Select(static entry => new ClockErrors(entry.Key.ToString(), entry.Value))];

    public void Add(TimeSpan time, NodeId node, in NodeEvent shown)
    {
        if (!_readings.TryGetValue(node, out var readings)) _readings.Add(node, readings = []);
        if (readings.Count == MaxReadings) return;
        var error = new TimeSpan(shown.Index - SimulatedClock.Epoch.UtcTicks) - time;

        // If nodes follow each other, their claimed bounds say nothing about the error against the true time.
        TimeSpan? bound = shown.Digest == ulong.MaxValue || shown.Text is not null ? null : new TimeSpan((long)shown.Digest);
        readings.Add(new ClockError(time, error, bound));
    }
}
