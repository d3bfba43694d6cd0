using Faultline.Workbench.Campaigns;

namespace Faultline.Workbench.Experiments.Running;

/// <summary>Some experiments of a <see cref="ProjectTest"/> as the trials of a campaign, here or on a farm.</summary>
/// <param name="test">The test, which takes the results.</param>
/// <param name="first">The index of the first one among those of the test.</param>
/// <param name="experiments">The experiments.</param>
/// <param name="time">The time after which none begins; null for none.</param>
internal sealed class TestSource(ProjectTest test, int first, PlannedRun[] experiments, TimeSpan? time)
    : CampaignSource(test.Setup, test.Tally)
{
    internal override (int, TimeSpan?, bool, int) Limits => (experiments.Length, time, true, test.Options.Threads);

    internal override FarmOrder Order => new(Setup.Settings, Setup.Settings.Seed, []) { Experiments = experiments };

    internal override void Receive(int number, SeedReport run)
    {
        Tally.Add(run, experiments[number].Spec.Name);
        test.Take(first + number, run.Experiment!);
    }

    private protected override Action Choose(int number, CancellationToken cancellation) => () =>
    {
        var report = test.Runner.Try(experiments[number]);
        report = report with { Experiment = test.Save(report.Experiment!) };
        lock (Gate) Receive(number, report);
    };

    private protected override void Finish()
    {
    }
}
