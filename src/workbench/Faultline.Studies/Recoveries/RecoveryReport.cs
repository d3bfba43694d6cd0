using Faultline.Workbench.Comparisons;

namespace Faultline.Workbench.Recoveries;

/// <summary>Recovery strategies beside each other.</summary>
/// <param name="Request">The request.</param>
/// <param name="Strategies">The result of each, in the order of the request.</param>
/// <param name="Advice">Which of them to use, by rules.</param>
public sealed record RecoveryReport(RecoveryRequest Request, IReadOnlyList<StrategyReport> Strategies, IReadOnlyList<Advice> Advice);

/// <summary>The cost and the benefit of a strategy.</summary>
/// <param name="Strategy">The strategy.</param>
/// <param name="Machines">The number of machines.</param>
/// <param name="Costs">The cost while nothing fails.</param>
/// <param name="Crash">The result of a crash.</param>
/// <param name="Loss">The result of the loss of a machine.</param>
public sealed record StrategyReport(SystemVariant Strategy, int Machines, WriteCosts Costs, FailureOutcome Crash, FailureOutcome Loss);

/// <summary>The cost of a write without failures.</summary>
/// <param name="Median">The latency of half of the writes.</param>
/// <param name="Added">The median latency minus one round trip to the server: the price of durability.</param>
/// <param name="P99">The latency of 99 in a hundred.</param>
/// <param name="BytesSent">Bytes on the network for each write, checkpoints and replication included.</param>
/// <param name="BytesStored">Bytes written to disks for each write.</param>
public sealed record WriteCosts(TimeSpan Median, TimeSpan Added, TimeSpan P99, double BytesSent, double BytesStored);

/// <summary>The client impact of a failure: the worst result of all seeds.</summary>
/// <param name="LostWrites">The number of acknowledged writes that were lost, or could not be read afterwards.</param>
/// <param name="LostTime">The recovery point: how long before the failure the oldest of them was acknowledged.</param>
/// <param name="Served">The recovery time; null if users were not served again.</param>
public sealed record FailureOutcome(int LostWrites, TimeSpan LostTime, RecoveryTime? Served);

/// <summary>The time from a failure until users are served again, in its parts.</summary>
/// <param name="Detection">
/// The time until the first reaction: that of a node that detects the failure, or of the operator that restarts the failed node.
/// </param>
/// <param name="Decision">The further time until the new server was known.</param>
/// <param name="Replay">The further time until that server had its data.</param>
/// <param name="ClientRetry">The further time until a client had found it and got an answer.</param>
public sealed record RecoveryTime(TimeSpan Detection, TimeSpan Decision, TimeSpan Replay, TimeSpan ClientRetry)
{
    /// <summary>The total time.</summary>
    public TimeSpan Total => Detection + Decision + Replay + ClientRetry;
}
