using Faultline.Checking.Verdicts;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Searches;
using Faultline.Workbench.Assertions;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Searches;

/// <summary>A run in which a guarantee failed, or an objective was missed.</summary>
/// <param name="Trial">The run, which can be repeated.</param>
/// <param name="Guarantee">The guarantee or objective.</param>
/// <param name="Detail">A description of the failure.</param>
/// <param name="Run">The number of the run in the search, from 1.</param>
/// <param name="VirtualTime">The virtual time of all runs until then.</param>
public sealed record SearchFinding(Trial Trial, string Guarantee, string Detail, int Run, TimeSpan VirtualTime)
{
    /// <summary>The number of runs in this search that failed in the same way.</summary>
    public int Count { get; internal set; } = 1;

    /// <summary>The wall time of the search until then; null on a farm.</summary>
    public TimeSpan? WallTime { get; init; }

    /// <inheritdoc cref="PromiseReport.Id"/>
    internal FindingId Id { get => field ?? new(Guarantee); private init; }

    /// <summary>
    /// Gets whether it counts as another run of an earlier finding. One that may need an unusual disk model must not
    /// hide the same failure on ext4.
    /// </summary>
    internal bool IsPartOf(SearchFinding known) =>
        known.Id == Id && known.Trial.Settings.DiskModel <= Trial.Settings.DiskModel;

    /// <summary>Returns the assertions inside programs that have failed in a run, and its other failure.</summary>
    internal static List<SearchFinding> AllOf(
        Trial trial, CompletedRun completed, IReadOnlyList<Election> elections, SearchOptions options, int run,
        TimeSpan virtualTime)
    {
        var guarantees = completed.Report.Promises.ToLookup(static one => RunAssertions.IsOne(one.Name));
        var rest = completed with { Report = completed.Report with { Promises = [.. guarantees[false]] } };
        return
        [
            .. guarantees[true].Where(static one => one.Result.Verdict == Verdict.Broken)
                .Select(one => new SearchFinding(trial, one.Name, one.Result.Detail, run, virtualTime))
                .Append(Of(trial, rest, elections, options, run, virtualTime)).OfType<SearchFinding>(),
        ];
    }

    /// <summary>Returns the first failure of a run; null if there is none.</summary>
    internal static SearchFinding? Of(
        Trial trial, CompletedRun completed, IReadOnlyList<Election> elections, SearchOptions options, int run,
        TimeSpan virtualTime)
    {
        var (setup, report, objectives) = (completed.Setup, completed.Report, options.Objectives);
        if (report.Promises.FirstOrDefault(
            static guarantee => guarantee.Result.Verdict == Verdict.Broken) is { } broken)
            return new(trial, broken.Name, broken.Result.Detail + ModelOf(trial), run, virtualTime) { Id = broken.Id };
        if (options.LeaderDecidesWithin is { } bound && IdleLeaders.Find(setup, report, elections, bound) is { } idle)
            return new SearchFinding(trial, IdleLeaders.Guarantee, idle, run, virtualTime);
        if (objectives.Objectives.Count == 0 || !Disturbance.IsTolerated(setup)) return null;
        var missed =
            report.With(objectives).Objectives.FirstOrDefault(static objective => objective.Report.IsMet == false);
        return missed is null ? null
            : new SearchFinding(trial, missed.Report.Objective.Name, "the objective was missed", run, virtualTime);
    }

    /// <summary>Names a disk model that may be to blame, and that the search may have chosen.</summary>
    private static string ModelOf(Trial trial) =>
        trial.Settings.DiskModel != DiskModel.Ext4 && trial.Plan.Faults.Any(static fault => fault is PowerLossFault)
            ? $" (with --disk-model {new DiskModelConverter().WordOf(trial.Settings.DiskModel)})"
            : "";
}
