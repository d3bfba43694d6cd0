using Faultline.Jobs;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Snapshots;

namespace Faultline.Workbench.Experiments.Running;

/// <summary>Performs experiments on a worker, which runs the baseline again for a snapshot of its own.</summary>
internal sealed class FarmExperiments(RunSetup setup, IReadOnlyList<PlannedRun> runs, SeedCodec codec) : IJobRunner
{
    private readonly ExperimentRunner _runner = new(setup, new RunOptions { Snapshots = new SnapshotStore() });

    public string Build => FarmChoice.BuildOf(setup.System, setup.Settings);

    public RunResult Perform(int run, IReadOnlyList<Lesson> lessons)
    {
        var report = _runner.Try(runs[run]);
        return new RunResult(run, report.VirtualTime.TotalSeconds)
        {
            Report = codec.Encode(report),
            Failure = report.Experiment!.Result.Victims is [var first, ..]
                ? FarmChoice.FailureOf(first.Name, report.Seed, $"{first}")
                : null,
        };
    }
}
