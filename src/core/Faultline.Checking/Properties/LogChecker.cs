using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Checking.Properties;

/// <summary>Checks logs with offsets, such as Kafka's: records keep their offsets, and consumers receive every record in order.</summary>
/// <remarks>
/// These are the checks of Jepsen's kafka workload, with its names in brackets:
/// 1. An offset of a log has one value (inconsistent-offsets), and a value has one offset (duplicate).
/// 2. Polled records were sent, their send did not fail (G1a), and no operation polls what it sends itself (precommitted-read).
/// 3. A process polls the records of a log in order and skips no known record, also within one operation (nonmonotonic-poll, poll-skip).
/// It keeps its position until it is assigned logs without this one. If it subscribes instead, the logs can change hands at any time, so
/// only the order within one operation counts.
/// 4. Records that a process sends to a log one after another get ascending offsets (nonmonotonic-send).
/// 5. An acknowledged record is polled by someone if a later one was polled (lost-write).
/// 6. No operations polled each other's records in a circle, or records that were sent later (G1c).
/// An unanswered send took effect if one of its records was polled. Jepsen also fails a test that ends before every record was polled
/// (unseen); here the result only counts these records, because a history does not show whether the consumers had finished.
/// </remarks>
public static class LogChecker
{
    /// <summary>Checks a history.</summary>
    /// <param name="history">The history, with <see cref="LogAccess"/> and <see cref="LogAssign"/> operations.</param>
    /// <returns>The result; undecided if nothing was polled.</returns>
    public static CheckResult Check(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        var records = new KnownRecords(history);
        var broken = records.Broken ?? LogPositions.FindPoll(history, records) ?? LogPositions.FindSend(history, records)
            ?? records.FindLost() ?? LogCircles.Find(history, records);
        if (broken is not null) return broken;
        if (records.Polls == 0) return new CheckResult(Verdict.Undecided, "no records were polled, so the logs could not be checked");
        var unseen = records.NeverPolled == 0
            ? ""
            : $"; {Figures.Count(records.NeverPolled, "acknowledged record")} at the end never polled";
        return new CheckResult(Verdict.Held,
            $"{Figures.Count(records.Count, "record")}, each at one offset; {Figures.Count(records.Polls, "poll")}{unseen}");
    }
}
