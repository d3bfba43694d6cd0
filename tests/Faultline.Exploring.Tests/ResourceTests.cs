using Faultline.Exploring.Storage;
using Faultline.Model.Randomness;

namespace Faultline.Exploring.Tests;

/// <summary>The result depends neither on the number of threads nor on how many states fit into memory.</summary>
public sealed class ResourceTests
{
    private const int Tables = 8;

    [Theory, Slow]
    [InlineData(4, 1L << 30, Likeness.None)]
    [InlineData(3, 1L << 30, Likeness.Exactly)]
    [InlineData(1, 1, Likeness.None)]
    public void Counts_and_counterexamples_are_the_same(int threads, long memory, Likeness likeness)
    {
        var (most, broken) = (0, 0);
        for (var seed = 1ul; seed <= Tables; seed++)
        {
            var operations = likeness == Likeness.None ? 3 : 2;
            var small = TableCase.Of(new Table(seed, likeness), operations, crashes: 1, duplicates: 1, mayDisagree: seed % 2 == 0) with
            {
                States = 6_000,
            };
            var alone = Explore(small);

            var result = Explore(small with { Threads = threads, Memory = memory });

            Assert.Equal((alone.States, alone.Steps, alone.Depth), (result.States, result.Steps, result.Depth));
            Assert.Equal(alone.Violation?.Steps, result.Violation?.Steps);
            (most, broken) = (Math.Max(most, alone.States), broken + (alone.Violation is null ? 0 : 1));
        }

        Assert.InRange(most, 5_000, int.MaxValue);
        Assert.InRange(broken, 2, Tables);
    }

    [Fact]
    public void States_in_files_are_found_with_the_steps_that_led_there()
    {
        const int count = 50_000;
        using var visited = new VisitedStates(memory: 1 << 18);
        for (var state = 0; state < count; state++)
        {
            visited.MakeRoom();
            visited.TryAdd(HashOf(state), parent: ((state + 1) / 2) - 1, choice: state);
        }

        Assert.Equal(count, Enumerable.Range(0, 2 * count).Count(state => visited.Contains(HashOf(state))));
        Assert.True(visited.Contains(HashOf(0)));
        Assert.Equal([2, 5, 11, 24], visited.ChoicesTo(24));

        static UInt128 HashOf(int state) => new(StableHash.Mix(1, (ulong)state), StableHash.Mix(2, (ulong)state));
    }

    private static ExplorationResult Explore(SmallCase small) =>
        StateExplorer.Explore(small, cancellation: TestContext.Current.CancellationToken);
}
