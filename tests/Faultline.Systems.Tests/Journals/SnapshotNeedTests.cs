using Faultline.Systems.Journals;

namespace Faultline.Systems.Tests.Journals;

/// <summary>The sizes at which a store refuses what adds to it.</summary>
public sealed class SnapshotNeedTests
{
    private const long Megabyte = 1_000_000;

    private long _recorded;

    [Theory]
    [InlineData(600, 500, false)]
    [InlineData(600, 700, true)]
    public void A_store_is_full_at_its_limit_and_not_while_it_is_saved(int saved, int added, bool isFull)
    {
        // ASCII: two bytes a character in memory, and one in the journal.
        var need = new SnapshotNeed(() => _recorded);
        need.Recover(new WrittenSnapshot(1, saved * Megabyte), 2 * saved * Megabyte);
        _recorded = added / 2 * Megabyte;
        need.Begin((2 * saved * Megabyte) + (added * Megabyte));
        _recorded = added * Megabyte;

        Assert.Equal(isFull, need.IsNearlyTooLarge(2 * (saved + added) * Megabyte));
    }

    [Fact]
    public void Values_that_replace_others_do_not_fill_a_store()
    {
        var need = new SnapshotNeed(() => _recorded);
        need.Recover(new WrittenSnapshot(1, 1_000 * Megabyte), 2_000 * Megabyte);
        _recorded = 5_000 * Megabyte;

        Assert.False(need.IsNearlyTooLarge(2_000 * Megabyte));
    }
}
