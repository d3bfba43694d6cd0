using Faultline.Checking.Linearizability;
using Faultline.Checking.Verdicts;
using Faultline.Model.Histories;
using Faultline.Model.Operations;
using Faultline.Model.Randomness;

namespace Faultline.Checking.Tests.Linearizability;

/// <summary>A check ends cleanly wherever it is stopped: while it decides, and while it minimises the counterexample.</summary>
public sealed class StoppingTests
{
    /// <summary>The maximum number of calls to the model after a check was stopped.</summary>
    private const int Few = 40_000;

    private readonly History _history = Contradiction();

    [Fact, Slow]
    public void Who_stops_a_check_need_not_wait_and_gets_the_violation_once_it_is_found()
    {
        var (deciding, all) = (Asked(shrinkSteps: 0), Asked(SearchLimits.Default.ShrinkSteps));
        Assert.InRange(deciding, 2 * Few, all - (2 * Few));

        // At once, while it decides, while it minimises the counterexample, and just before its end.
        var found = new List<bool>();
        foreach (var place in (int[])[1, deciding / 2, (deciding + all) / 2, all - (2 * Few)])
        {
            using var stop = new CancellationTokenSource();
            var model = new WatchedModel(asked =>
            {
                if (asked == place) stop.Cancel();
            });

            try
            {
                var result = LinearizabilityChecker.Check(_history, model, cancellation: stop.Token).Result;
                Assert.Equal(Verdict.Broken, result.Verdict);
                Assert.NotEmpty(result.Evidence);
                found.Add(true);
            }
            catch (OperationCanceledException)
            {
                found.Add(false);
            }

            Assert.InRange(model.Asked, place, place + Few);
        }

        Assert.Equal([false, false, true, true], found);
    }

    [Theory, Slow]
    [InlineData(true, Verdict.Undecided)]
    [InlineData(false, Verdict.Broken)]
    public void When_its_time_is_over_a_check_says_what_it_knows(bool isDeciding, Verdict verdict)
    {
        var clock = new HeldClock();
        var deciding = Asked(shrinkSteps: 0);
        var place = isDeciding ? deciding / 2 : deciding + Few;
        var model = new WatchedModel(asked =>
        {
            if (asked == place) clock.Now += TimeSpan.FromHours(1);
        });

        var limits = new SearchLimits { Time = TimeSpan.FromSeconds(2), Clock = clock };
        var found = LinearizabilityChecker.Check(_history, model, limits, TestContext.Current.CancellationToken).Result;

        Assert.Equal(verdict, found.Verdict);
        Assert.InRange(model.Asked, place, place + Few);
        if (isDeciding) Assert.Contains("the time limit was reached", found.Detail, StringComparison.Ordinal);
        else Assert.NotEmpty(found.Evidence);
    }

    private int Asked(long shrinkSteps)
    {
        var model = new WatchedModel(static _ => { });
        var limits = new SearchLimits { ShrinkSteps = shrinkSteps };
        Assert.Equal(Verdict.Broken, LinearizabilityChecker.Check(_history, model, limits, TestContext.Current.CancellationToken).Result.Verdict);
        return model.Asked;
    }

    /// <summary>Overlapping writes, reads of their results, and one read that contradicts the others.</summary>
    private static History Contradiction()
    {
        var history = new HistoryBuilder();
        var open = "abcdefgh".Select((letter, i) => history.Invoke(i, new RegisterWrite($"{letter}"))).ToList();
        foreach (var entry in open) history.Complete(entry, OperationOutcome.Ok, RegisterResult.Done);
        for (var i = 0; i < 20; i++) history.Do(10, new RegisterRead(), new RegisterResult(true, i == 15 ? "bacdefgh" : "abcdefgh"));
        return history.Build();
    }

    /// <summary>Appends every written value, and counts the calls.</summary>
    private sealed class WatchedModel(Action<int> asked) : SequentialModel<string>
    {
        public int Asked { get; private set; }

        public override string Name => "text";

        public override string Initial => "";

        public override bool Apply(in string state, Operation operation, OperationResult? observed, out string after)
        {
            asked(++Asked);
            after = operation is RegisterWrite write ? state + write.Value : state;
            return operation is RegisterWrite || state == ((RegisterResult)observed!).Value;
        }

        public override UInt128 Digest(in string state) => StableHash.Of(state);

        public override bool IsReadOnly(Operation operation, OperationResult? observed) => operation is RegisterRead;
    }

    /// <summary>A clock that moves only when a test advances it.</summary>
    private sealed class HeldClock : TimeProvider
    {
        public TimeSpan Now { get; set; }

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Now.Ticks;
    }
}
