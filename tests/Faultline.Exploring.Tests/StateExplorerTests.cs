using Faultline.Checking.Verdicts;
using Faultline.Model.Nodes;

namespace Faultline.Exploring.Tests;

/// <summary>The explorer finds what an independent search finds that knows no hashes and leaves nothing out.</summary>
[Slow]
public sealed class StateExplorerTests
{
    private const int Tables = 60;

    [Theory]
    [InlineData(3, 0, 0)]
    [InlineData(2, 1, 0)]
    [InlineData(2, 0, 1)]
    [InlineData(1, 1, 0, Likeness.Exactly)]
    [InlineData(1, 0, 1, Likeness.Exactly)]
    public void It_counts_the_same_states_as_a_search_by_brute_force(
        int operations, int crashes, int duplicates, Likeness likeness = Likeness.None)
    {
        for (var seed = 1ul; seed <= Tables; seed++)
        {
            var table = new Table(seed, likeness);
            var (states, _, _) = BruteForce.Explore(table, operations, crashes, duplicates, swapsNames: likeness == Likeness.Exactly);

            var result = Explore(TableCase.Of(table, operations, crashes, duplicates, mayDisagree: true) with { IsReduced = false });

            Assert.Equal(states, result.States);
        }
    }

    [Theory]
    [InlineData(3, 0, 0, false)]
    [InlineData(3, 0, 0, true)]
    [InlineData(2, 1, 0, false)]
    [InlineData(2, 0, 1, false)]
    [InlineData(2, 1, 1, false)]
    [InlineData(1, 0, 0, true, Likeness.Exactly)]
    [InlineData(1, 1, 0, false, Likeness.Exactly)]
    [InlineData(1, 0, 1, false, Likeness.Nearly)]
    public void What_it_leaves_out_hides_no_violation(
        int operations, int crashes, int duplicates, bool isLarge, Likeness likeness = Likeness.None)
    {
        var broken = 0;
        for (var seed = 1ul; seed <= Tables; seed++)
        {
            var table = new Table(seed, likeness);
            var (_, disagree, _) = BruteForce.Explore(table, operations, crashes, duplicates);

            var result = Explore(TableCase.Of(table, operations, crashes, duplicates) with { IsLarge = isLarge });

            Assert.Equal(disagree, result.Violation is not null);
            if (disagree) broken++;
        }

        Assert.InRange(broken, Tables / 10, Tables * 4 / 5);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_run_that_breaks_a_guarantee_is_as_short_as_without_any_reduction(bool isLarge)
    {
        var broken = 0;
        for (var seed = 1ul; seed <= Tables; seed++)
        {
            var small = TableCase.Of(new Table(seed, Likeness.None), operations: 3, crashes: 0, duplicates: 0);
            if (Explore(small with { IsReduced = false, SwapsNames = false }).Violation is not { } shortest) continue;

            var found = Explore(small with { IsLarge = isLarge }).Violation!;

            Assert.True(found.IsShortest);
            Assert.Equal(shortest.Steps.Count(static step => !step.IsInner), found.Steps.Count(static step => !step.IsInner));
            broken++;
        }

        Assert.InRange(broken, Tables / 10, Tables);
    }

    /// <summary>
    /// Whatever nodes can have reported when a run ends, they have reported in a run that is explored. They may have reported more in it,
    /// because a message that comes too early to matter counts as one that comes later.
    /// </summary>
    [Theory]
    [InlineData(3, 0, false)]
    [InlineData(3, 0, true)]
    [InlineData(2, 1, false)]
    [InlineData(1, 0, true, Likeness.Exactly)]
    [InlineData(1, 1, false, Likeness.Exactly)]
    [InlineData(1, 0, true, Likeness.Nearly)]
    [InlineData(1, 1, false, Likeness.Nearly)]
    public void What_it_leaves_out_hides_no_outcome(int operations, int crashes, bool isLarge, Likeness likeness = Likeness.None)
    {
        for (var seed = 1ul; seed <= Tables; seed++)
        {
            var table = new Table(seed, likeness);
            var (_, _, ends) = BruteForce.Explore(table, operations, crashes, duplicates: 0);
            var seen = new HashSet<string>();

            // Progress is reported when an exploration begins, and the last one counts.
            StateExplorer.Explore(
                TableCase.Of(table, operations, crashes, duplicates: 0) with
                {
                    IsLarge = isLarge,
                    Guarantees =
                    [
                        new ObservedGuarantee("seen", (said, _) =>
                        {
                            seen.Add(string.Join(' ', Enumerable.Range(1, Table.Nodes).Select(node =>
                                string.Concat(said.Where(one => one.Node.Number == node).Select(static one => one.Event.Digest)))));
                            return new CheckResult(Verdict.Held, "seen");
                        }) { History = HistoryUse.None, IsLasting = true },
                    ],
                },
                _ => seen = [new string(' ', Table.Nodes - 1)],
                TestContext.Current.CancellationToken);

            Assert.All(ends, end => Assert.Contains(seen, said => Contains(said.Split(' '), end.Split(' '))));
        }
    }

    /// <summary>Whichever of two nodes decides first, the state with the other one is left out.</summary>
    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void A_guarantee_that_tells_interchangeable_nodes_apart_is_checked_for_each_of_them(int node)
    {
        var broken = 0;
        for (var seed = 1ul; seed <= Tables; seed++)
        {
            var small = TableCase.Of(new Table(seed, Likeness.Exactly), operations: 1, crashes: 0, duplicates: 0) with
            {
                Guarantees =
                [
                    new ObservedGuarantee("not alone", (said, _) => new CheckResult(
                        said.Where(static one => one.Node.Number > 1).ToArray() is [var only] && only.Node == NodeId.Node(node)
                            ? Verdict.Broken
                            : Verdict.Held, "alone")),
                ],
            };

            var steps = Explore(small).Violation?.Steps;

            Assert.Equal(Explore(small with { SwapsNames = false }).Violation?.Steps.Count, steps?.Count);
            if (steps is not null) broken++;
        }

        Assert.InRange(broken, Tables / 10, Tables);
    }

    private static bool Contains(string[] said, string[] end) =>
        said.Zip(end).All(static node => node.First.StartsWith(node.Second, StringComparison.Ordinal));

    private static ExplorationResult Explore(SmallCase small) =>
        StateExplorer.Explore(small, cancellation: TestContext.Current.CancellationToken);
}
