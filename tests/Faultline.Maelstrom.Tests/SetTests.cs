using Faultline.Checking.Verdicts;
using Faultline.Model.Histories;
using Faultline.Model.Nodes;
using Faultline.Model.Operations;
using Faultline.Workbench.Runs;

namespace Faultline.Maelstrom.Tests;

/// <summary>Which reads of a broadcast count. A value is added at 1 s; one client misses it, and another reads next.</summary>
public sealed class SetTests
{
    [Theory]
    [InlineData(2, 20, true, 0, Verdict.Held)]
    [InlineData(19, 20, true, 0, Verdict.Broken)]
    [InlineData(2, 3, false, 0, Verdict.Undecided)]
    [InlineData(19, 20, false, 18, Verdict.Undecided)]
    public void Each_late_read_counts_and_no_early_one(int missed, int next, bool finds, int healed, Verdict verdict)
    {
        var system = new MaelstromSystem();
        var promise = (CheckedPromise)RunSetup.Create(system, RunSetup.DefaultsOf(system)).Promises[0];
        var history = new History(
        [
            Entry(0, 1, new SetAdd("7"), Done.Instance), Entry(1, missed, new SetRead(), new Elements([])),
            Entry(2, next, new SetRead(), new Elements(finds ? ["7"] : [])),
        ]);

        var checker = promise.Start(new FaultTimes(TimeSpan.FromSeconds(healed), TimeSpan.MaxValue, new HashSet<NodeId>()));

        Assert.Equal(verdict, checker.Conclude(history).Verdict);
    }

    private static HistoryEntry Entry(int process, int second, Operation operation, OperationResult result) => new()
    {
        Process = process,
        Operation = operation,
        Scheduled = TimeSpan.FromSeconds(second),
        Invoked = new HistoryMoment(2 * process, TimeSpan.FromSeconds(second)),
        Completed = new HistoryMoment((2 * process) + 1, TimeSpan.FromSeconds(second)),
        Outcome = OperationOutcome.Ok,
        Result = result,
    };
}
