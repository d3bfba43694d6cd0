using Faultline.Checking.Linearizability;
using Faultline.Simulation.Searches;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Snapshots;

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
    /// <exception cref="BadInputException">The settings are invalid, or every trial is refused.</exception>
    public static SearchReport Run(SystemDefinition system, RunSettings settings, SearchOptions options) =>
        new SearchSource(system, settings, options).RunAll(farm: null);

    /// <summary>Records what the hosts of a run have printed and asserted.</summary>
    internal static void Hear(CompletedRun run, RunFeatures features)
    {
        foreach (var (host, log) in run.Logs)
            foreach (var line in log.Split('\n'))
                features.Hear(host, line);
        run.Report.Asserted.Guide(features);
    }

    /// <summary>Gets the options that record the behavior of the run with a number, counted from 0.</summary>
    internal static RunOptions OptionsFor(
        int number, RunFeatures features, SnapshotStore snapshots, CancellationToken cancellation)
    {
        features.WantsFunctions = number % SurveyedShare == 0;
        return new() { Observer = features, CheckLimits = Limits, Snapshots = snapshots, Cancellation = cancellation };
    }
}
