using Faultline.Workbench.Mining;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Tests.Mining;

/// <summary>To change a block, an attacker has to mine it again, and every block after it.</summary>
public sealed class ForgeryTests
{
    [Fact, Slow]
    public void A_changed_block_is_refused_with_all_later_ones_until_each_is_mined_again()
    {
        var settings = RunSetup.DefaultsOf("bitcoin") with
        {
            Nodes = 3,
            Duration = TimeSpan.FromHours(2),
            Faults = "none",
            Options = new SortedDictionary<string, string> { ["work"] = "real" },
        };
        var history = BlockHistory.From(RunSetup.Create(settings), TestContext.Current.CancellationToken);
        var edited = history.Blocks.Index().First(block => block.Item.Entry.Height == 2 && block.Item.Entry.IsAncestorOf(history.Tip!)).Index;
        var later = history.Blocks.Count(block => history.Blocks[edited].Entry.IsAncestorOf(block.Entry));
        var chain = history.Tip!.Height - 1;
        Assert.InRange(chain, 3, 100);

        Assert.Equal(later, Refused(mined: 0));
        Assert.Equal(later - 1, Refused(mined: 1));
        Assert.Equal(later - chain, Refused(mined: chain));

        int Refused(int mined) => new Forgery(edited, "other content", mined).Check(history).Count(static block => block.Problem is not null);
    }
}
