using System.Diagnostics;
using Faultline.Checking.Linearizability;
using Faultline.Simulation.Searches;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Searches;

/// <summary>Searches for runs that break a guarantee: it keeps runs in which something new happened, and varies them.</summary>
/// <remarks>
/// New behavior is recognized by messages, timers, disk requests, operations and node events: see <see cref="RunFeatures"/>.
/// <see cref="SearchCourse{T}"/> decides which run comes next. Tests of services use it as well.
/// </remarks>
public static class BugSearch
{
    /// <summary>A few histories are hard to check. In that time the search tries many other runs.</summary>
    private static readonly SearchLimits Limits = SearchLimits.Default with { Steps = 1_000_000 };

    /// <summary>Searches until a guarantee fails or the time is over.</summary>
    /// <param name="system">The system. It need not be in the <see cref="SystemRegistry"/>.</param>
    /// <param name="settings">
    /// The settings. Their seed is ignored, their duration limits each run, and what differs from the system's defaults is not varied.
    /// </param>
    /// <param name="options">The options.</param>
    /// <returns>The report.</returns>
    /// <exception cref="BadInputException">The settings are invalid.</exception>
    public static SearchReport Run(SystemDefinition system, RunSettings settings, SearchOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        var work = new Work(system, settings, options);
        Threads.Run(work.Run, Math.Min(options.Threads, options.Runs));
        return work.Report();
    }

    /// <summary>Performs a run, and records its behavior.</summary>
    internal static CompletedRun Observe(SystemDefinition system, Trial trial, RunFeatures features, CancellationToken cancellation)
    {
        var setup = RunSetup.Create(system, trial.Settings, trial.Plan);
        var run = Runner.Run(setup, new RunOptions { Observer = features, CheckLimits = Limits, Cancellation = cancellation });
        foreach (var (host, log) in run.Logs)
            foreach (var line in log.Split('\n'))
                features.Hear(host, line);
        return run;
    }

    /// <summary>A search that continues another one does not start with the same runs again.</summary>
    internal static ulong SeedOf(SearchOptions options) =>
        options.Corpus.Aggregate(options.Seed, static (hash, trial) => StableHash.Mix(hash, trial.Settings.Seed));

    /// <summary>The state shared by the threads of a search.</summary>
    private sealed class Work
    {
        private readonly SystemDefinition _system;
        private readonly SearchOptions _options;
        private readonly TrialSource _source;
        private readonly SearchCourse<Trial> _course;
        private readonly Stopwatch _watch = Stopwatch.StartNew();
        private readonly Lock _gate = new();
        private readonly List<SearchFinding> _findings = [];
        private int _begun;
        private TimeSpan _virtualTime;

        public Work(SystemDefinition system, RunSettings settings, SearchOptions options)
        {
            (_system, _options) = (system, options);
            var seed = SeedOf(options);
            _source = new TrialSource(system, settings, Prng.Stream(seed, "trials"));
            _course = new SearchCourse<Trial>(
                _source,
                options.Corpus.Select(trial => trial with { Settings = Variation.Adopt(system, settings, trial.Settings) }),
                Prng.Stream(seed, "search"));
        }

        public void Run()
        {
            var features = new RunFeatures(ReflectedShape.Of);
            while (Next() is { } trial)
            {
                features.Clear();
                try
                {
                    Learn(trial, features, Observe(_system, trial, features, _options.Cancellation));
                }
                catch (BadInputException)
                {
                    // A run of an earlier corpus may no longer be possible.
                }
                catch (OperationCanceledException)
                {
                    return;
                }
            }
        }

        public SearchReport Report() => new(Progress, _findings, _course.Kept, _watch.Elapsed);

        private SearchProgress Progress =>
            new(_course.Runs, _virtualTime, _course.Behaviors, _course.LastNew, _course.KeptCount, _findings.Count);

        private Trial? Next()
        {
            lock (_gate)
            {
                var isOver = _begun >= _options.Runs || _watch.Elapsed >= _options.TimeLimit
                    || (_findings.Count > 0 && !_options.KeepGoing);
                if (isOver || _options.Cancellation.IsCancellationRequested) return null;
                _begun++;
                return _course.Next();
            }
        }

        private void Learn(Trial trial, RunFeatures features, CompletedRun run)
        {
            lock (_gate)
            {
                _virtualTime += run.Report.VirtualTime;
                var finding = SearchFinding.Of(trial, run, features.Elections, _options, _course.Runs + 1, _virtualTime);
                if (finding is null && _source.Longer(trial, run.Report) is { } longer) _course.Try(longer);
                _course.Learn(trial, features.Met, features.Moments(), hasFailed: finding is not null);
                if (finding is not null && _findings.Find(known => known.Failure == finding.Failure) is { } same) same.Count++;
                else if (finding is not null) _findings.Add(finding);
                _options.Progress?.Invoke(Progress);
            }
        }
    }
}
