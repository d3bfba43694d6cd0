using Faultline.Model.Histories;
using Faultline.Model.Operations;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Tests.Traces;

/// <summary>A read counts as stale only if nothing else can explain it.</summary>
public sealed class KeyHistoryTests
{
    [Fact]
    public void A_value_that_was_replaced_before_the_read_began_is_outdated() =>
        Assert.True(IsOutdated(Entry(5, 6, new KvGet("k"), "a"), Put(1, 2, "a"), Put(3, 4, "b")));

    [Fact]
    public void The_newest_value_is_not() => Assert.False(IsOutdated(Entry(5, 6, new KvGet("k"), "b"), Put(1, 2, "a"), Put(3, 4, "b")));

    [Fact]
    public void Neither_is_a_value_that_is_replaced_during_the_read() =>
        Assert.False(IsOutdated(Entry(3, 6, new KvGet("k"), "a"), Put(1, 2, "a"), Put(4, 5, "b")));

    [Fact]
    public void Neither_is_one_of_two_that_were_written_at_the_same_time() =>
        Assert.False(IsOutdated(Entry(5, 6, new KvGet("k"), "a"), Put(1, 4, "a"), Put(2, 3, "b")));

    [Fact]
    public void A_write_without_an_answer_may_have_happened_later() =>
        Assert.False(IsOutdated(Entry(5, 6, new KvGet("k"), "a"), Entry(1, 2, new KvPut("k", "a"), null, OperationOutcome.Info), Put(3, 4, "b")));

    [Fact]
    public void Nothing_is_outdated_after_a_write_unless_there_was_a_deletion()
    {
        var read = Entry(7, 8, new KvGet("k"), null);

        Assert.True(IsOutdated(read, Put(1, 2, "a")));
        Assert.False(IsOutdated(read, Put(1, 2, "a"), Entry(3, 4, new KvDelete("k"), null)));
        Assert.True(IsOutdated(read, Put(1, 2, "a"), Entry(3, 4, new KvDelete("k"), null), Put(5, 6, "b")));
    }

    private static bool IsOutdated(HistoryEntry read, params HistoryEntry[] writes) => new KeyHistory([.. writes, read]).IsOutdated(read);

    private static HistoryEntry Put(int from, int until, string value) => Entry(from, until, new KvPut("k", value), null);

    private static HistoryEntry Entry(int from, int until, Operation operation, string? read, OperationOutcome outcome = OperationOutcome.Ok) => new()
    {
        Process = from,
        Operation = operation,
        Scheduled = TimeSpan.FromSeconds(from),
        Invoked = new HistoryMoment(from, TimeSpan.FromSeconds(from)),
        Completed = new HistoryMoment(until, TimeSpan.FromSeconds(until)),
        Outcome = outcome,
        Result = new KvResult(Applied: true, read),
    };
}
