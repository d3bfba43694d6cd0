using System.Globalization;
using Faultline.Checking.Linearizability;
using Faultline.Checking.Linearizability.Models;
using Faultline.Checking.Tests.Linearizability.Unambiguous;
using Faultline.Checking.Verdicts;
using Faultline.Model.Histories;
using Faultline.Model.Operations;
using Faultline.Model.Randomness;

namespace Faultline.Checking.Tests.Linearizability.Models;

/// <summary>Histories that need the search, although the right order is easy to find for whoever knows the object.</summary>
public sealed class UnansweredTests
{
    private static readonly string[] Values = [.. Enumerable.Range(10, 20).Select(static i => i.ToString(CultureInfo.InvariantCulture))];

    [Theory]
    [InlineData(true, Verdict.Held)]
    [InlineData(false, Verdict.Broken)]
    public void A_read_of_a_set_needs_exactly_the_unanswered_additions_that_it_shows(bool isPossible, Verdict expected)
    {
        var history = new HistoryBuilder();
        foreach (var (process, value) in Values.Index()) history.Invoke(process + 1, new SetAdd(value));
        history.Do(0, new SetRead(), new Elements([]));
        history.Do(0, new SetRead(), new Elements(Values[..12]));
        history.Do(0, new SetRead(), new Elements([.. Values[..^1], isPossible ? Values[^1] : "never added"]));

        AssertDecidedSoon(history, new SetModel(), expected);
    }

    [Theory]
    [InlineData("a", Verdict.Held)]
    [InlineData("never pushed", Verdict.Broken)]
    public void An_unanswered_push_takes_effect_directly_before_the_pop_of_its_value(string last, Verdict expected)
    {
        var history = new HistoryBuilder();
        foreach (var (process, value) in Values.Index()) history.Invoke(process + 1, new Push(value));
        history.Do(0, new Push("a"), Done.Instance);
        history.Do(0, new Push("a"), Done.Instance);
        foreach (var value in Values) history.Do(0, new Pop(), new Taken(value));
        history.Do(0, new Pop(), new Taken("a"));
        history.Do(0, new Pop(), new Taken(last));

        AssertDecidedSoon(history, new StackModel(), expected);
    }

    [Theory]
    [InlineData(36, Verdict.Held)]
    [InlineData(37, Verdict.Broken)]
    public void An_unanswered_addition_waits_for_the_read_that_shows_it(long last, Verdict expected)
    {
        var history = new HistoryBuilder();
        for (var by = 1; by <= 8; by++) history.Invoke(by, new CounterAdd(by));
        history.Do(0, new CounterRead(), new CounterValue(0));
        history.Do(0, new CounterRead(), new CounterValue(last));

        AssertDecidedSoon(history, new CounterModel(), expected);
    }

    [Fact, Slow]
    public void Unanswered_writes_that_can_follow_each_other_in_countless_ways_stop_no_check()
    {
        for (var seed = 1UL; seed <= 8; seed++)
        {
            var history = GeneratedHistory.Create(seed, operations: 1_500, clients: 4, keys: 1, values: 50, unknownPerMillion: 300_000);
            var found = LinearizabilityChecker.Check(
                history, new KeyValueModel(), SearchLimits.Default with { Steps = 2_000_000 }, TestContext.Current.CancellationToken);
            Assert.Equal(Verdict.Held, found.Result.Verdict);
        }
    }

    [Theory, Slow]
    [InlineData(12)]
    [InlineData(16)]
    public void Too_many_sums_of_unanswered_additions_to_try_at_first_break_no_history(int additions)
    {
        var (history, random, sum) = (new HistoryBuilder(), new Prng(5), 0L);
        for (var process = 1; process <= additions; process++)
        {
            var by = random.Below(10_000_000) + 1;
            history.Invoke(process, new CounterAdd(by));
            if (process % 2 == 0) sum += by;
        }

        history.Do(0, new CounterRead(), new CounterValue(sum));

        var found = LinearizabilityChecker.Check(history.Build(), new CounterModel(), limits: null, TestContext.Current.CancellationToken);

        Assert.Equal(Verdict.Held, found.Result.Verdict);
    }

    [Theory]
    [InlineData("10", Verdict.Held)]
    [InlineData("never inserted", Verdict.Broken)]
    public void An_unanswered_insertion_takes_effect_directly_before_the_removal_of_its_value(string last, Verdict expected)
    {
        var history = new HistoryBuilder();
        foreach (var (process, value) in Values.Index()) history.Invoke(process + 1, new Insert(value, 1));
        history.Do(0, new Insert("10", 2), Done.Instance);
        history.Do(0, new Insert("10", 2), Done.Instance);
        foreach (var value in Values) history.Do(0, new DeleteMin(), new Taken(value));
        history.Do(0, new DeleteMin(), new Taken("10"));
        history.Do(0, new DeleteMin(), new Taken(last));

        AssertDecidedSoon(history, new PriorityQueueModel(), expected);
    }

    [Theory]
    [InlineData("0", Verdict.Held)]
    [InlineData("never written", Verdict.Broken)]
    public void Unanswered_transactions_whose_values_nobody_reads_are_left_out(string last, Verdict expected)
    {
        var history = new HistoryBuilder();
        foreach (var (process, value) in Values.Index())
            history.Invoke(process + 1, new Transaction([new(StepKind.Write, "x", value), new(StepKind.Write, process % 2 == 0 ? "y" : "z", value)]));
        Read("y", Values[0]);
        Read("y", Values[2]);
        Read("z", last);

        AssertDecidedSoon(history, new MultiRegisterModel("0"), expected);

        void Read(string key, string value) =>
            history.Do(0, new Transaction([new(StepKind.Read, key)]), new TransactionResult([new(StepKind.Read, key, value)]));
    }

    [Theory, Slow]
    [InlineData(2_000, 4)]
    [InlineData(300, 20)]
    public void A_stack_with_few_values_is_decided(int operations, int clients) =>
        AssertDecidedSoon(new FewValuesOfStack(Random(operations)).Use(operations, clients), new StackModel(), 5_000 * operations);

    [Theory]
    [InlineData(2_000, 4)]
    [InlineData(300, 20)]
    public void A_queue_with_few_values_is_decided(int operations, int clients) =>
        AssertDecidedSoon(new FewValuesOfQueue(Random(operations)).Use(operations, clients), new QueueModel(), 4_000 * operations);

    private static Choices Random(int operations)
    {
        var random = new Prng(3);
        var bytes = new byte[14 * operations];

        // The first two say that no result is wrong and that no operation is unanswered.
        for (var i = 2; i < bytes.Length; i++) bytes[i] = (byte)random.Below(256);
        return new Choices(bytes);
    }

    private static void AssertDecidedSoon<TState>(History history, SequentialModel<TState> model, long steps)
    {
        var found = LinearizabilityChecker.Check(history, model, limits: null, TestContext.Current.CancellationToken);

        Assert.NotEqual(Verdict.Undecided, found.Result.Verdict);
        Assert.InRange(found.Steps, 1, steps);
    }

    private static void AssertDecidedSoon<TState>(HistoryBuilder history, SequentialModel<TState> model, Verdict expected)
    {
        var found = LinearizabilityChecker.Check(history.Build(), model);

        Assert.Equal(expected, found.Result.Verdict);
        Assert.InRange(found.Steps, 1, 100_000);
    }

    private abstract class FewValues(Choices choices) : ConcurrentObject(choices)
    {
        protected string Value => Values[Choices.Below(3)];

        protected bool Inserts => Choices.Below(2) == 0;

        protected override bool MayLie(Operation operation) => false;

        protected override OperationResult Lie(Operation operation, OperationResult result) => result;
    }

    private sealed class FewValuesOfStack(Choices choices) : FewValues(choices)
    {
        private readonly Stack<string> _stack = [];

        protected override Operation Next() => Inserts ? new Push(Value) : new Pop();

        protected override OperationResult Perform(Operation operation)
        {
            if (operation is not Push push) return new Taken(_stack.TryPop(out var value) ? value : null);
            _stack.Push(push.Value);
            return Done.Instance;
        }
    }

    private sealed class FewValuesOfQueue(Choices choices) : FewValues(choices)
    {
        private readonly Queue<string> _queue = [];

        protected override Operation Next() => Inserts ? new Enqueue(Value) : new Dequeue();

        protected override OperationResult Perform(Operation operation)
        {
            if (operation is not Enqueue enqueue) return new Taken(_queue.TryDequeue(out var value) ? value : null);
            _queue.Enqueue(enqueue.Value);
            return Done.Instance;
        }
    }
}
