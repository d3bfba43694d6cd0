using Faultline.Workbench.Studies;

namespace Faultline.Internet.Tests.Arena;

/// <summary>The effect of each technique.</summary>
public sealed class StudyTests
{
    [Fact, Slow]
    public void Each_technique_is_missed()
    {
        var report = NetcodeStudy.Run(TimeSpan.FromMinutes(1), cancellation: TestContext.Current.CancellationToken);

        var (all, prediction, reconciliation, interpolation, compensation) =
            (report.Techniques[0], report.Techniques[1], report.Techniques[2], report.Techniques[3], report.Techniques[4]);
        Assert.InRange(all.Hits, 0.8, 1);
        Assert.Equal(0, all.Corrections);
        Assert.InRange(prediction.Hits, 0, 0.7);
        Assert.InRange(reconciliation.Corrections, 5, 30);
        Assert.True(interpolation.BadJump > 2 * all.BadJump);
        Assert.InRange(compensation.Hits, 0, 0.5);

        // False view times gain little, as the arena's README explains; RewindTests check their bounds.
        Assert.All(report.Cheats.Where(static cheat => cheat.Cheat != "view-time"), static cheat => Assert.True(cheat.Unchecked > 1.3 * cheat.Checked, cheat.ToString()));
        Assert.NotEmpty(report.Seen);
    }
}
