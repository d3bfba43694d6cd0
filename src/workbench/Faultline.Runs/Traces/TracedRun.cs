using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Traces;

/// <summary>The information about a run that its trace needs.</summary>
/// <param name="Setup">The run.</param>
/// <param name="History">Its operations, at least those within the trace.</param>
/// <param name="Proofs">The operations that stand out, in one list for each thing that they prove.</param>
/// <param name="End">The end of the run, or its current time.</param>
internal sealed record TracedRun(RunSetup Setup, History History, IEnumerable<IReadOnlyList<HistoryEntry>> Proofs, TimeSpan End)
{
    /// <summary>A completed run with the proofs of its violations.</summary>
    public static TracedRun From(CompletedRun run) => new(
        run.Setup, run.Report.History, run.Report.Promises.Select(static guarantee => guarantee.Result.Evidence), run.Report.VirtualTime);
}
