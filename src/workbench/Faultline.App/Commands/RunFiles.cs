using System.Diagnostics;
using Faultline.App.Screens;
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

    /// <returns>The run with the cause of its failure, as the report explains it.</returns>
    public static async Task<CompletedRun> WriteReportAsync(
        CompletedRun run, RunFolder folder, CancellationToken cancellation)
    {
        using var html = new StringWriter();
        var explained = Explain(run, cancellation);
        await HtmlReport.RenderAsync(explained.Report, html, cancellation).ConfigureAwait(false);
        folder.WriteText(ReportName, output => output.Write(html.ToString()));
        return explained with { Report = explained.Report with { WallTime = run.Report.WallTime } };
    }

    private static CompletedRun Explain(CompletedRun run, CancellationToken cancellation)
    {
        var watch = Stopwatch.StartNew();
        var explained = ProgressLine.DuringRun(options => TraceRecorder.Explain(run, options), cancellation);
        return explained with { Report = explained.Report with { WallTime = run.Report.WallTime + watch.Elapsed } };
    }
}
