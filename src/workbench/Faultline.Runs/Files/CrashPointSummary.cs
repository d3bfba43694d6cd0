using Faultline.Simulation.Faults;
using Faultline.Workbench.Programs;

namespace Faultline.Workbench.Files;

/// <summary>The JSON output of <c>run --crash-points --json</c>.</summary>
/// <param name="Verdict"><c>held</c>, <c>broken</c> or <c>undecided</c>.</param>
/// <param name="Points">The number of crash points.</param>
/// <param name="States">The number of states of the disk that were tried.</param>
/// <param name="NotHeld">The states after which a guarantee failed or could not be checked.</param>
public sealed record CrashPointSummary(string Verdict, int Points, int States, IReadOnlyList<CrashStateSummary> NotHeld)
{
    /// <summary>Creates the summary of a report.</summary>
    /// <param name="report">The report.</param>
    /// <returns>The summary.</returns>
    public static CrashPointSummary From(CrashPointReport report) => new(
        RunSummary.NameOf(report.Verdict), report.Points, report.States,
        [
            .. report.NotHeld.Select(static state =>
                new CrashStateSummary(RunSummary.NameOf(state.Verdict), state.Reason, state.Disk, state.Fault)),
        ]);
}

/// <summary>A state of a disk after which not all guarantees held.</summary>
/// <param name="Verdict">The verdict of its run.</param>
/// <param name="Reason">What failed.</param>
/// <param name="Disk">When the power failed and what the disk lost, a sentence each.</param>
/// <param name="Fault">The power loss, as a scenario file takes it.</param>
public sealed record CrashStateSummary(string Verdict, string Reason, IReadOnlyList<string> Disk, Fault Fault);
