using Faultline.Maelstrom.Measures;
using Faultline.Model.Histories;
using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Tests;

public sealed class StableLatencyTests
{
    /// <summary>"a" is missed at 5 s after it was found, "b" never, and "c" by the last read, so that it is not there for good.</summary>
    [Fact]
    public void A_value_counts_until_the_last_read_that_misses_it()
    {
        History history = new(
        [
            At(1, new SetAdd("a"), new Answer(true)), At(2, new SetAdd("c"), new Answer(true)),
            At(3, new SetRead(), new Elements(["a", "c"])), At(5, new SetRead(), new Elements(["c"])),
            At(6, new SetAdd("b"), new Answer(true)), At(7, new SetRead(), new Elements(["a", "b", "b"])),
            At(8, new SetRead(), new Elements(["b", "a"])),
        ]);

        Assert.Equal([TimeSpan.Zero, TimeSpan.FromSeconds(4)], StableLatency.Measure(history));
    }

    private static HistoryEntry At(int second, Operation operation, OperationResult result) => new()
    {
        Process = second,
        Operation = operation,
        Scheduled = TimeSpan.FromSeconds(second),
        Invoked = new HistoryMoment(2 * second, TimeSpan.FromSeconds(second)),
        Completed = new HistoryMoment((2 * second) + 1, TimeSpan.FromSeconds(second)),
        Outcome = OperationOutcome.Ok,
        Result = result,
    };
}
