using Faultline.Workbench.Comparisons;
using Faultline.Workbench.Recoveries;

namespace Faultline.Workbench.Files;

/// <summary>A comparison of recovery strategies as one JSON object: what <c>recovery --json</c> prints.</summary>
/// <param name="Seeds">The seeds of all runs, of which the worst counts.</param>
/// <param name="OutageSeconds">The time after which a failed machine comes back.</param>
/// <param name="Strategies">The result of each.</param>
/// <param name="Advice">Which of them to use, by rules.</param>
public sealed record RecoverySummary(
    string Seeds, double OutageSeconds, IReadOnlyList<StrategySummary> Strategies, IReadOnlyList<Advice> Advice)
{
    /// <summary>The summary of a comparison.</summary>
    /// <param name="report">The comparison.</param>
    /// <returns>The summary.</returns>
    public static RecoverySummary From(RecoveryReport report)
    {
        ArgumentNullException.ThrowIfNull(report);
        return new RecoverySummary(
            report.Request.Seeds.ToString(), report.Request.Outage.TotalSeconds,
            [
                .. report.Strategies.Select(static one => new StrategySummary(
                    one.Strategy.Argument, one.Machines, Milliseconds(one.Costs.Median), Milliseconds(one.Costs.Added),
                    Milliseconds(one.Costs.P99), Math.Round(one.Costs.BytesSent, 1), Math.Round(one.Costs.BytesStored, 1),
                    FailureSummary.From(one.Crash), FailureSummary.From(one.Loss))),
            ],
            report.Advice);
    }

    internal static double Milliseconds(TimeSpan time) => Math.Round(time.TotalMilliseconds, 3);
}

/// <summary>A recovery strategy.</summary>
/// <param name="Strategy">Its name.</param>
/// <param name="Machines">The number of machines.</param>
/// <param name="MedianWriteMs">The median latency of a write while nothing fails.</param>
/// <param name="AddedMs">The median latency minus one round trip.</param>
/// <param name="P99WriteMs">The 99th percentile.</param>
/// <param name="BytesSentPerWrite">Bytes on the network for each write.</param>
/// <param name="BytesStoredPerWrite">Bytes written to disks for each write.</param>
/// <param name="Crash">The result of a crash.</param>
/// <param name="LostMachine">The result of the loss of a machine.</param>
public sealed record StrategySummary(
    string Strategy, int Machines, double MedianWriteMs, double AddedMs, double P99WriteMs, double BytesSentPerWrite,
    double BytesStoredPerWrite, FailureSummary Crash, FailureSummary LostMachine);

/// <summary>The client impact of a failure.</summary>
/// <param name="LostWrites">Acknowledged writes that were gone afterwards.</param>
/// <param name="RpoMs">The time between the acknowledgement of the oldest lost write and the failure.</param>
/// <param name="RtoMs">The time until users were served again; absent if they never were.</param>
/// <param name="DetectionMs">The time until the first reaction.</param>
/// <param name="DecisionMs">The further time until the new server was known.</param>
/// <param name="ReplayMs">The further time until that server had its data.</param>
/// <param name="ClientRetryMs">The further time until a client had an answer.</param>
public sealed record FailureSummary(
    int LostWrites, double RpoMs, double? RtoMs, double? DetectionMs, double? DecisionMs, double? ReplayMs, double? ClientRetryMs)
{
    internal static FailureSummary From(FailureOutcome outcome)
    {
        var served = outcome.Served;
        return new FailureSummary(
            outcome.LostWrites, RecoverySummary.Milliseconds(outcome.LostTime), Of(served?.Total), Of(served?.Detection),
            Of(served?.Decision), Of(served?.Replay), Of(served?.ClientRetry));

        static double? Of(TimeSpan? time) => time is { } known ? RecoverySummary.Milliseconds(known) : null;
    }
}
