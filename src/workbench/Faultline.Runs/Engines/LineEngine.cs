using Faultline.Maelstrom;
using Faultline.Programs.Lines;
using Faultline.Simulation.Tracing;
using Faultline.Simulation.Worlds;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Stepping;

namespace Faultline.Workbench.Engines;

/// <summary>Runs a system whose nodes each pass lines to and from a program, as those of Maelstrom do.</summary>
internal sealed class LineEngine(SystemDefinition system, ILinePrograms lines) : NodeEngine(system)
{
    /// <summary>How long a run goes on for its last answers. Nodes can keep a client polling for ever.</summary>
    private static readonly TimeSpan MaxOvertime = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan OvertimeStep = TimeSpan.FromMilliseconds(10);

    public override bool IsRecorded => true;

    /// <summary>Programs do not say what they tolerate, and any of them must bear partitions for a time.</summary>
    public override int? MayBeAway(Cluster cluster) => (cluster.Members.Count - 1) / 2;

    public override CompletedRun Run(RunSetup setup, RunOptions options)
    {
        var steps = new Recording();
        ProgramNotes notes = null!;
        var run = Run(setup, options, (world, _) =>
        {
            world.Observe(steps);
            notes = RunPrograms(setup, options, world, until: null);
        });
        var report = run.Report with { Differences = notes.Differences };
        run = run with { Report = report, Logs = notes.Logs, Warning = notes.Warning, Steps = steps };
        if (notes.RanInRealTime)
            run = run with { Report = run.Report with { IsReal = true, TraceHash = "" }, Fingerprints = [] };
        options.Moments?.Keep(RecordedRun.From(run));
        return run;
    }

    public override void Simulate(RunSetup setup, RunOptions options, World world, TimeSpan? until = null) =>
        RunPrograms(setup, options, world, until);

    private ProgramNotes RunPrograms(RunSetup setup, RunOptions options, World world, TimeSpan? until) =>
        ProgramRun.Guard(() =>
        {
            var log = new ClientLog(history: null);
            using var programs = LineRun.Create(world, lines, setup.Cluster, log.Add, options.Cancellation);
            var watch = new MaelstromWatch(world, setup.Cluster, options.Notice);
            world.Observe(watch);
            RunInSlices(setup, options, world, until, programs.RunUntil);
            var limit = until ?? setup.Settings.Duration + MaxOvertime;
            while (world is { Finding: null, IsStopped: false } && world.Now < limit && watch.IsWaiting)
            {
                options.Cancellation.ThrowIfCancellationRequested();
                programs.RunUntil(world.Now + OvertimeStep);
            }

            return new ProgramNotes(log.Logs.Texts, programs.Warning, programs.IsInRealTime, programs.Differences);
        });
}
