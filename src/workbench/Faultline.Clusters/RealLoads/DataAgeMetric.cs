using System.Diagnostics.Metrics;
using Faultline.Measurement.Objectives;
using Faultline.Runtime.Clients;

namespace Faultline.Workbench.RealLoads;

/// <summary>A metric of this process: the age of the data that a load's clients read.</summary>
/// <remarks>A load has keys of its own, so it knows all writes of them.</remarks>
internal sealed class DataAgeMetric
{
    /// <summary>The name of the histogram.</summary>
    public const string Name = "faultline.client.data.age";

    private static readonly Meter Meter = new(ClientMetrics.MeterName);

    private static readonly Histogram<double> Age = Meter.CreateHistogram(
        Name, "s", "For how long the values that users read had been out of date.", [],
        new InstrumentAdvice<double> { HistogramBucketBoundaries = ClientMetrics.Boundaries });

    private readonly DataAge _data = new();

    /// <summary>An operation was sent.</summary>
    public void Begin(HistoryEntry entry)
    {
        if (Age.Enabled) _data.Add(entry);
    }

    /// <summary>An operation has ended.</summary>
    public void End(HistoryEntry entry)
    {
        if (Age.Enabled && _data.Of(entry) is { } age) Age.Record(age.TotalSeconds);
    }
}
