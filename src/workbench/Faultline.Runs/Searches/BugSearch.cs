using System.Diagnostics;
using Faultline.Checking.Linearizability;
using Faultline.Simulation.Searches;
using Faultline.Workbench.Assertions;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Searches;

/// <summary>Searches for runs that break a guarantee: it keeps runs in which something new happened, and varies them.</summary>
/// <remarks>
/// New behavior is recognized by messages, timers, disk requests, operations and node events: see <see cref="RunFeatures"/>.
/// <see cref="SearchCourse{T}"/> decides which run comes next. Tests of services use it as well.
/// </remarks>
public static class BugSearch
{
    /// <summary>One run of programs out of this many surveys their functions, which makes it much slower.</summary>
    private const int SurveyedShare = 8;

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
        var watch = Stopwatch.StartNew();
        var seed = SeedOf(options);
        var source = new TrialSource(system, settings, Prng.Stream(seed, "trials"));
        var course = new SearchCourse<Trial>(source, options.Corpus.Select(source.Adopt), Prng.Stream(seed, "search"));
        var gate = new Lock();
        var findings = new List<SearchFinding>();
        var tally = new Campaigns.CampaignTally($"{system.Name}, search");
        var branching = system is ProgramSystem programs && options.Futures > 0
            ? new BranchingRuns(programs, source, options, Prng.Stream(seed, "branches"), gate)
            : null;
        var (begun, roots) = (0, 0);
        var virtualTime = TimeSpan.Zero;
        Threads.Run(Work, Math.Min(options.Threads, options.Runs));
        return new SearchReport(Progress(), findings, course.Kept, watch.Elapsed)
        {
            Tally = tally,
            Obstacle = branching?.Obstacle,
        };

        int Dropped() => branching?.Dropped ?? 0;

        SearchProgress Progress() =>
            new(course.Runs, virtualTime, course.Behaviors, course.LastNew, course.KeptCount, findings.Count)
            {
                Futures = Dropped(),
            };

        void Work()
        {
            var features = new RunFeatures(ReflectedShape.Of);
            while (Next() is var (trial, number, branch))
            {
                features.Clear();
                try
                {
                    var run = branching is null
                        ? Observe(system, trial, number, features, options.Cancellation)
                        : branching.Run(trial, branch, OptionsFor(number, features, options.Cancellation));
                    if (run is not null && branching is not null) Hear(run, features);
                    if (run is not null) Learn(trial, features, run);
                    else lock (gate) options.Progress?.Invoke(Progress());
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

        (Trial, int, Branch?)? Next()
        {
            lock (gate)
            {
                var isOver = begun - Dropped() >= options.Runs || watch.Elapsed >= options.TimeLimit
                    || (findings.Count > 0 && !options.KeepGoing);
                if (isOver || options.Cancellation.IsCancellationRequested) return null;
                begun++;
                return branching?.Next() is { } branch ? (branch.Trial, -1, branch) : (course.Next(), roots++, null);
            }
        }

        void Learn(Trial trial, RunFeatures features, CompletedRun run)
        {
            lock (gate)
            {
                virtualTime += run.Report.VirtualTime;
                var found = SearchFinding.AllOf(
                    trial, run, features.Elections, options, course.Runs + 1, virtualTime);

                // A run goes on after an assertion has failed, and may lead to others.
                var hasFailed = found.Exists(static one => !RunAssertions.IsOne(one.Guarantee));
                if (!hasFailed && source.Longer(trial, run.Report) is { } longer) course.Try(longer);
                course.Learn(trial, features.Met, features.Moments(), hasFailed);
                tally.Add($"run {course.Runs}", run.Report, course.Behaviors);
                foreach (var finding in found)
                {
                    if (!RunAssertions.IsOne(finding.Guarantee)) source.Avoid(finding);
                    if (findings.Find(known => known.Failure == finding.Failure) is { } same)
                    {
                        same.Count++;
                        continue;
                    }

                    findings.Add(finding with { WallTime = watch.Elapsed });
                    options.Found?.Invoke(finding, run);
                }

                options.Progress?.Invoke(Progress());
            }
        }
    }

    /// <summary>Performs the run with a number, counted from 0, and records its behavior.</summary>
    internal static CompletedRun Observe(
        SystemDefinition system, Trial trial, int number, RunFeatures features, CancellationToken cancellation)
    {
        var setup = RunSetup.Create(system, trial.Settings, trial.Plan);
        var run = Runner.Run(setup, OptionsFor(number, features, cancellation));
        Hear(run, features);
        return run;
    }

    /// <summary>Records what the hosts of a run have printed and asserted.</summary>
    internal static void Hear(CompletedRun run, RunFeatures features)
    {
        foreach (var (host, log) in run.Logs)
            foreach (var line in log.Split('\n'))
                features.Hear(host, line);
        run.Report.Asserted.Guide(features);
    }

    /// <summary>A search that continues another one does not start with the same runs again.</summary>
    internal static ulong SeedOf(SearchOptions options) =>
        options.Corpus.Aggregate(options.Seed, static (hash, trial) => StableHash.Mix(hash, trial.Settings.Seed));

    private static RunOptions OptionsFor(int number, RunFeatures features, CancellationToken cancellation)
    {
        features.WantsFunctions = number % SurveyedShare == 0;
        return new RunOptions { Observer = features, CheckLimits = Limits, Cancellation = cancellation };
    }
}
