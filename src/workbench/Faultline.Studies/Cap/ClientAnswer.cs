using Faultline.Model.Operations;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Cap;

/// <summary>The result of an operation for its client.</summary>
public enum AnswerKind
{
    /// <summary>An answer in time, and no old value.</summary>
    Good,

    /// <summary>A refusal, a late answer, or none.</summary>
    Missing,

    /// <summary>A value that had been replaced before the read began.</summary>
    Outdated,
}

/// <summary>An operation as its client saw it.</summary>
/// <param name="Asked">When it was invoked.</param>
/// <param name="Answered">When it completed; null if it did not.</param>
/// <param name="Client">The client, or the node if clients talk to the nodes directly.</param>
/// <param name="Kind">Whether the client got a result.</param>
/// <param name="Entry">The operation with its result.</param>
public readonly record struct ClientAnswer(TimeSpan Asked, TimeSpan? Answered, NodeId Client, AnswerKind Kind, HistoryEntry Entry)
{
    /// <summary>The time after which an answer counts as missing: 1 s.</summary>
    public static TimeSpan Patience { get; } = TimeSpan.FromSeconds(1);

    /// <summary>Sorts the operations of a run by what clients got for them.</summary>
    /// <remarks>Old values are found in histories that consist of operations on single keys.</remarks>
    /// <param name="run">The run.</param>
    /// <returns>The operations in the order of their invocations.</returns>
    public static IReadOnlyList<ClientAnswer> From(CompletedRun run)
    {
        ArgumentNullException.ThrowIfNull(run);
        var entries = run.Report.History.Entries;
        var hosts = run.Setup.UserHosts;
        var outdated = new HashSet<HistoryEntry>();
        if (entries.All(static entry => entry.Operation is KvOperation))
        {
            foreach (var key in entries.GroupBy(static entry => ((KvOperation)entry.Operation).Key, StringComparer.Ordinal))
            {
                var history = new KeyHistory(key);
                outdated.UnionWith(history.Reads.Where(history.IsOutdated));
            }
        }

        return
        [
            .. entries.OrderBy(static entry => entry.Invoked).Select(entry => new ClientAnswer(
                entry.Invoked.Time, entry.HasEnded ? entry.Completed.Time : null, hosts[entry.Process % hosts.Count],
                outdated.Contains(entry) ? AnswerKind.Outdated
                : entry.Outcome == OperationOutcome.Ok && entry.Completed.Time - entry.Invoked.Time <= Patience ? AnswerKind.Good
                : AnswerKind.Missing,
                entry)),
        ];
    }
}
