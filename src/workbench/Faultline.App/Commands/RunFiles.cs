using System.Diagnostics;
using Faultline.App.Screens;
using Faultline.Checking.Verdicts;
using Faultline.Reports;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Traces;

namespace Faultline.App.Commands;

/// <summary>Writes the files of a run.</summary>
internal static class RunFiles
{
    public const string ReportName = "report.html";

    /// <returns>The run with the cause of its failure, as the report explains it.</returns>
    public static async Task<CompletedRun> WriteAsync(
        CompletedRun run, RunFolder folder, CancellationToken cancellation)
    {
        using var nothing = new HistoryDraft();
        return await WriteAsync(run, nothing, folder, cancellation).ConfigureAwait(false);
    }

    /// <returns>The run with the cause of its failure, as the report explains it.</returns>
    public static async Task<CompletedRun> WriteAsync(
        CompletedRun run, HistoryDraft draft, RunFolder folder, CancellationToken cancellation)
    {
        // A long history takes as long to write as its decisive moments to record.
        var files = Task.Run(() => folder.Write(run, draft), CancellationToken.None);

        // Programs run again to find the cause, and only whole results are hidden from them.
        if (run.Setup.Settings.HasPrograms) await files.ConfigureAwait(false);
        try
        {
            return await WriteReportAsync(run, folder, cancellation).ConfigureAwait(false);
        }
        finally
        {
            await files.ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Writes a run of programs without the cause of its failure, which would take several more runs.
    /// </summary>
    public static Task WriteWithoutCauseAsync(CompletedRun run, RunFolder folder)
    {
        folder.Write(run);
        return WritePageAsync(options => TraceRecorder.Describe(run, options), run, new(), folder, default);
    }

    /// <returns>The run with the cause of its failure, as the report explains it.</returns>
    public static async Task<CompletedRun> WriteReportAsync(
        CompletedRun run, RunFolder folder, CancellationToken cancellation)
    {
        var watch = Stopwatch.StartNew();
        Task<CompletedRun> Write(Func<RunOptions, CompletedRun> explain) =>
            WritePageAsync(explain, run, watch, folder, cancellation);

        if (run is not { Setup.Settings.HasPrograms: true, Report.Verdict: Verdict.Broken })
            return await Write(options => TraceRecorder.Explain(run, options)).ConfigureAwait(false);

        // The cause takes several more runs. Whoever does not wait for it has a report already.
        run = await Write(options => TraceRecorder.Describe(run, options)).ConfigureAwait(false);
        try
        {
            return await Write(options => TraceRecorder.AddCause(run, options)).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            Words.Note("stopped while looking for the cause");
            return run;
        }
    }

    private static async Task<CompletedRun> WritePageAsync(
        Func<RunOptions, CompletedRun> explain, CompletedRun run, Stopwatch sinceRun, RunFolder folder,
        CancellationToken cancellation)
    {
        using var html = new StringWriter();
        var explained = ProgressLine.DuringRun(explain, cancellation);
        var report = explained.Report with { WallTime = run.Report.WallTime + sinceRun.Elapsed };
        await HtmlReport.RenderAsync(report, html, cancellation).ConfigureAwait(false);
        folder.WriteText(ReportName, output => output.Write(html.ToString()));
        return explained;
    }
}
