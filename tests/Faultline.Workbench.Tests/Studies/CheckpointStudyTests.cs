using Faultline.Systems.Checkpointing;
using Faultline.Workbench.Studies;

namespace Faultline.Workbench.Tests.Studies;

/// <summary>Young (1974) and Daly (2006): the cost of failures compared with the cost of checkpoints.</summary>
public sealed class CheckpointStudyTests
{
    private const int Failures = 10_000;

    /// <summary>Cost, mean time between failures and restart in seconds; Young's and Daly's interval, and the factor with each.</summary>
    [Theory, Slow]
    [InlineData(60, 86_400, 0, 3_220, 3_180, 1.0382, 1.0382)]
    [InlineData(300, 86_400, 600, 7_200, 7_001, 1.0958, 1.0958)]
    [InlineData(600, 21_600, 600, 5_091, 4_699, 1.3150, 1.3141)]
    [InlineData(1_800, 14_400, 1_800, 7_200, 6_050, 1.9677, 1.9550)]
    public void Simulated_machines_take_as_long_as_the_formula_says(
        int cost, int meanTime, int restart, int young, int daly, double factorOfYoung, double factorOfDaly)
    {
        var machine = new CheckpointedMachine(TimeSpan.FromSeconds(cost), TimeSpan.FromSeconds(meanTime), TimeSpan.FromSeconds(restart));
        var first = CheckpointInterval.Young(machine.Cost, machine.MeanTimeBetweenFailures);
        var second = CheckpointInterval.Daly(machine.Cost, machine.MeanTimeBetweenFailures);

        Assert.Equal((young, daly), ((int)Math.Round(first.TotalSeconds), (int)Math.Round(second.TotalSeconds)));
        foreach (var (interval, factor) in ((TimeSpan, double)[])[(first, factorOfYoung), (second, factorOfDaly)])
        {
            Assert.Equal(factor, machine.ExpectedFactor(interval), 0.000_1);
            Assert.InRange(CheckpointStudy.Factor(machine, interval, Failures) / factor, 0.97, 1.03);
        }
    }

    [Fact]
    public void A_checkpoint_that_costs_more_than_failures_leave_is_taken_once_between_two() =>
        Assert.Equal(TimeSpan.FromSeconds(10), CheckpointInterval.Daly(TimeSpan.FromSeconds(20), TimeSpan.FromSeconds(10)));
}
