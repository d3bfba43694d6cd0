using System.Diagnostics;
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
        FarmChoice farm, RunSettings settings, CampaignSeeds seeds, Action<SeedReport>? progress, CancellationToken cancellation)
    {
        var watch = Stopwatch.StartNew();
        var system = SystemRegistry.Find(settings.System);
        RunSetup.Create(system, seeds.SettingsOf(system, settings, seeds.First));
        var order = new FarmOrder(settings, seeds.First, seeds.Objectives.Words) { Vary = seeds.Vary };
        var (runs, decoder) = (new List<SeedReport>(), new SeedCodec());
        farm.Run(system, order, (seeds.Count, null, seeds.KeepGoing), Receive, cancellation);
        cancellation.ThrowIfCancellationRequested();
        return new CampaignReport(settings, seeds, runs, watch.Elapsed) { FaultSums = decoder.FaultSums };

        void Receive(JobLine line)
        {
            foreach (var bytes in line.Reports ?? [])
            {
                runs.Add(decoder.Decode(bytes));
                progress?.Invoke(runs[^1]);
            }
        }
    }

    internal sealed class Runner(SystemDefinition system, FarmOrder order) : IJobRunner
    {
        private readonly CampaignSeeds _seeds = new(order.Seed, order.Seed) { Vary = order.Vary };
        private readonly ObjectiveChoice _objectives = ObjectiveChoice.Read(order.Objectives);

        public string Build => FarmChoice.BuildOf(system, order.Settings);

        public RunResult Perform(int run, IReadOnlyList<Lesson> lessons)
        {
            var setup = RunSetup.Create(system, _seeds.SettingsOf(system, order.Settings, order.Seed + (ulong)run));
            var report = SeedReport.From(Runs.Runner.Run(setup, new RunOptions()).Report, _objectives);
            var broken = report.NotHeld.FirstOrDefault(static guarantee => guarantee.Result.Verdict == Verdict.Broken);
            return new RunResult(run, report.VirtualTime.TotalSeconds)
            {
                Report = SeedCodec.Encode(report),
                Failure = report.Verdict == Verdict.Broken ? new Failure(broken!.Name, report.Seed, broken.Result.Detail) : null,
            };
        }
    }
}
