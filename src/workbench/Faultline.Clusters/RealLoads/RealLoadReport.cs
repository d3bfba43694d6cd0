using Faultline.Measurement;
using Faultline.Model.Operations;

namespace Faultline.Workbench.RealLoads;

/// <summary>The results of a load test on a real cluster.</summary>
/// <param name="History">The history.</param>
/// <param name="GivenUp">
/// The number of operations that were never sent. Those given up because too many were waiting are in the history as failed; those still
/// waiting at the end are not.
/// </param>
/// <param name="Duration">The duration of the load.</param>
public sealed record RealLoadReport(History History, long GivenUp, TimeSpan Duration)
{
    /// <summary>The intended times of all operations, in order, whether sent or not.</summary>
    public IReadOnlyList<TimeSpan> Wanted { get; init; } = [];

    /// <summary>The answered operations per second.</summary>
    public double PerSecond => History.Entries.Count(static entry => entry.Outcome == OperationOutcome.Ok) / Duration.TotalSeconds;

    /// <summary>Computes the latency of answered operations from their intended time.</summary>
    /// <param name="reads">True for reads, false for writes, null for both.</param>
    /// <returns>The latency distribution.</returns>
    public AnsweredLatency Answered(bool? reads = null) => AnsweredLatency.From(History.Entries
        .Where(entry => entry.Outcome == OperationOutcome.Ok && (reads is null || reads == entry.Operation is KvGet))
        .Select(static entry => entry.Completed.Time - entry.Scheduled));

    /// <summary>Counts operations by outcome.</summary>
    /// <param name="outcome">The outcome.</param>
    /// <returns>The number of operations.</returns>
    public int Count(OperationOutcome outcome) => History.Entries.Count(entry => entry.Outcome == outcome);
}
