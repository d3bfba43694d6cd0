namespace Faultline.Exploring.Tests;

/// <summary>A user who walks the tree of states sees what an exploration sees.</summary>
public sealed class StateTreeTests
{
    [Fact]
    public void The_path_of_a_violation_leads_to_a_state_that_breaks_the_guarantee()
    {
        var broken = 0;
        for (var seed = 1ul; seed <= 40; seed++)
        {
            var tree = new StateTree(TableCase.Of(new Table(seed), operations: 3, crashes: 1, duplicates: 0));
            if (tree.Explore([1], TestContext.Current.CancellationToken).Violation is not { Path: { } path }) continue;

            var states = tree.Walk(path);

            Assert.Equal((1, "agreement"), (path[0], states[^1].Broken?.Guarantee));
            Assert.Equal(states.Skip(1).Select(static state => state.Hash), path.Select((choice, i) => states[i].Steps[choice].Target));
            broken++;
        }

        Assert.InRange(broken, 10, 40);
    }

    [Fact]
    public void A_step_that_does_not_exist_is_refused() => Assert.Throws<ArgumentOutOfRangeException>(() =>
        new StateTree(TableCase.Of(new Table(1), operations: 1, crashes: 0, duplicates: 0)).Walk([1]));
}
