using Faultline.Checking.Verdicts;
using Faultline.Jobs;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Campaigns;

/// <summary>A <see cref="Campaign"/> on many machines.</summary>
public static class FarmSeeds
{
    /// <summary>Runs the seeds on the workers of a farm.</summary>
    /// <param name="farm">The farm.</param>
    /// <param name="settings">The settings; their seed is ignored.</param>
    /// <param name="seeds">The seeds, and how to run them. The workers decide the number of threads.</param>
    /// <param name="progress">Called once for each seed, in order; null for none.</param>
    /// <param name="cancellation">Cancels the campaign.</param>
    /// <returns>The report of <see cref="Campaign"/>, except that the effects of faults are only kept as sums.</returns>
    /// <exception cref="BadInputException">The settings are invalid.</exception>
    /// <exception cref="FarmException">The farm cannot be used.</exception>
    public static CampaignReport Run(
        FarmChoice farm, RunSettings settings, CampaignSeeds seeds, Action<SeedReport>? progress,
        CancellationToken cancellation) =>
        new SeedSource(SystemRegistry.Of(settings), settings, seeds, progress).RunAll(farm, cancellation);

    internal sealed class Runner(RunSetup setup, FarmOrder order, SeedCodec codec) : IJobRunner
    {
        private readonly CampaignSeeds _seeds = new(order.Seed, order.Seed) { Vary = order.Vary, Plan = order.Plan };
        private readonly ObjectiveChoice _objectives = ObjectiveChoice.Read(order.Objectives);
        private readonly RunOptions _options = new() { Snapshots = new() { KeepsOnlyRoots = true } };

        public string Build => FarmChoice.BuildOf(setup.System, order.Settings);

        public RunResult Perform(int run, IReadOnlyList<Lesson> lessons)
        {
            var completed = Runs.Runner.Run(_seeds.SetupOf(setup, run), _options);
            var report = SeedReport.From(completed.Report, _objectives);
            var broken = report.NotHeld.FirstOrDefault(static guarantee => guarantee.Result.Verdict == Verdict.Broken);
            return new RunResult(run, report.VirtualTime.TotalSeconds)
            {
                Report = codec.Encode(report),
                Failure = report.Verdict == Verdict.Broken
                    ? FarmChoice.FailureOf(broken!.Name, report.Seed, broken.Result.Detail)
                    : null,
            };
        }
    }
}
