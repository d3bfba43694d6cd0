using System.Globalization;
using Faultline.Benchmarks.Measuring;
using Faultline.Checking.Verdicts;
using Faultline.Programs;
using Faultline.Simulation.Faults;
using Faultline.Workbench;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Searches;
using Faultline.Workbench.Shrinking;
using Faultline.Workbench.Snapshots;

namespace Faultline.Benchmarks.Programs;

/// <summary>Measures what a snapshot costs, and what a search and shrinking gain by them.</summary>
/// <param name="seconds">The processor time of each search.</param>
internal sealed class BranchesBenchmark(int seconds)
{
    public const string Name = "branches";

    private const int Copies = 9, Futures = 64;

    private static readonly string[] Systems = ["etcd", "zookeeper", "rabbitmq"];

    private readonly ProcessorClock _clock = new();
    private readonly Requirements _requirements = new();

    /// <summary>
    /// Measures everything, or some of <c>copy</c>, <c>root</c>, <c>shrink</c> and the names of systems.
    /// A compose file or a cluster file is measured as in <c>copy</c>.
    /// </summary>
    public bool Run(IReadOnlyList<string> only)
    {
        Console.WriteLine($"""
            time:     CPU time with that of all programs, on one thread
            copy:     the median of {Copies} snapshots of three etcds and their three clients, after the election
            root:     the start of a system's nodes from nothing, and from a snapshot; the best of three
            search:   {seconds} s from nothing, and as long with --futures {Futures}; each try has its own faults
            shrink:   the first seed in which stale reads of etcd show under the usual faults

            """);
        IReadOnlyList<string> parts = only.Count > 0 ? only : ["copy", "root", .. Systems, "shrink"];
        foreach (var part in parts)
        {
            if (part == "copy") Copy("etcd", second: 4);
            else if (File.Exists(part)) Copy(part, second: 15);
            else if (part == "root") Array.ForEach(["redis", "etcd", "zookeeper", "postgres"], Root);
            else if (part == "shrink") Shrink();
            else Search(part);
        }

        Console.WriteLine();
        _requirements.Print();
        return _requirements.AreMet;
    }

    private static void Say(FormattableString line) => Console.WriteLine(line.ToString(CultureInfo.InvariantCulture));

    private double TimeOf(Action work)
    {
        var start = _clock.Seconds;
        work();
        return _clock.Seconds - start;
    }

    private void Copy(string system, int second)
    {
        var setup = RunSetup.Create(RunSetup.DefaultsOf(system), FaultPlan.Empty);
        var (options, size) = (new RunOptions { Snapshots = new SnapshotStore() }, 0L);
        var (saves, restores, ends) = (new List<double>(), new List<double>(), new List<double>());
        var run = new ProgramRun(setup, options);
        for (var i = 0; i < Copies; i++)
        {
            var time = TimeSpan.FromSeconds(second + (i / 4.0));
            run.RunUntil(time);
            saves.Add(TimeOf(() => size = run.SaveAt(time)?.Size ?? throw new InvalidOperationException(
                options.Snapshots.Obstacle ?? "there is no snapshot")));
            ends.Add(TimeOf(run.Dispose));
            restores.Add(TimeOf(() => run = new ProgramRun(setup, options)));
        }

        var repeats = Enumerable.Range(0, Copies).Select(_ => TimeOf(() =>
        {
            run.Dispose();
            run = new ProgramRun(setup, options);
        })).ToList();
        run.Dispose();
        Say($"to end a run and restore the same snapshot again takes {Medians.Of(repeats) * 1000:0} ms");
        Say($"a snapshot has {size >> 20} MiB; to end a run takes {Medians.Of(ends) * 1000:0} ms");
        _requirements.AsShort("snapshot", Medians.Of(saves) * 1000, "ms");
        _requirements.AsShort("restore", Medians.Of(restores) * 1000, "ms");
    }

    /// <summary>A search takes a snapshot of a start with so many calls, and it must pay.</summary>
    private void Root(string system)
    {
        var setup = RunSetup.Create(RunSetup.DefaultsOf(system) with { BootSeed = 1 }, FaultPlan.Empty);
        var work = Runner.Run(
            RunSetup.Create(setup.Settings with { Duration = TimeSpan.FromSeconds(10) }, setup.Plan), new()).Work!;
        var (ready, options) = (work.ReadyAt!.Value, new RunOptions { Snapshots = new SnapshotStore() });
        using (var first = new ProgramRun(setup, options)) first.SaveAt(ready);
        double Best(RunOptions chosen) => Enumerable.Range(0, 3).Min(_ => TimeOf(() =>
        {
            using var run = new ProgramRun(setup, chosen);
            run.RunUntil(ready);
        }));
        var (start, restore) = (Best(new RunOptions()), Best(options));
        Say($"{system}: a start has {work.Start:N0} calls and takes {start:0.00} s; a restore takes {restore:0.00} s");
        if (work.Start >= ProgramWork.WorthASnapshot)
            _requirements.Below($"root of {system}", 1, restore / start, "times a start");
    }

    private void Search(string system)
    {
        var (plain, branching) = (TriesPerHour(system, 0), TriesPerHour(system, Futures));
        _requirements.AtLeast($"tries of {system}, against runs from nothing", 1.5, branching / plain, "0.0");
    }

    private double TriesPerHour(string system, int futures)
    {
        var (start, tried) = (_clock.Seconds, default(SearchProgress));
        using var end = new CancellationTokenSource();
        var report = BugSearch.Run(SystemRegistry.Find(system), RunSetup.DefaultsOf(system), new SearchOptions
        {
            Futures = futures,
            Threads = 1,
            KeepGoing = true,
            TimeLimit = TimeSpan.MaxValue,
            Cancellation = end.Token,
            Progress = progress =>
            {
                tried = progress;
                if (_clock.Seconds - start >= seconds) end.Cancel();
            },
        });
        var time = _clock.Seconds - start;
        Say($"{system}: {tried.Runs} runs and {tried.Futures} futures in {time:0} s {report.Obstacle}");
        return (tried.Runs + tried.Futures) * 3600 / time;
    }

    private void Shrink()
    {
        var settings = RunSetup.DefaultsOf("etcd").WithOption("client", "serializable-reads");
        var run = Enumerable.Range(1, 20)
            .Select(seed => Runner.Run(RunSetup.Create(settings with { Seed = (ulong)seed }), new RunOptions()))
            .First(static run => run.Report.Verdict == Verdict.Broken);
        var options = new ShrinkOptions { Threads = 1, TimeLimit = TimeSpan.MaxValue };
        double Time(bool uses) =>
            TimeOf(() => Say($"shrunk in {Shrinker.Shrink(run, options with { UsesSnapshots = uses }).Tries} tries"));
        var (plain, quick) = (Time(false), Time(true));
        Say($"shrink: {plain:0} s from nothing, {quick:0} s with snapshots");
        _requirements.AtLeast("shrink, times as fast", 1, plain / quick, "0.0");
    }
}
