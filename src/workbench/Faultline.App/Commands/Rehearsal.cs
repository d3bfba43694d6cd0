using Faultline.Reports;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Traces;

namespace Faultline.App.Commands;

/// <summary>Does everything that follows a run for a tiny one, on another core, and discards it.</summary>
/// <remarks>
/// Checks, files and reports use thousands of generic methods that .NET compiles at their first call, which takes about a second. This way
/// that happens while the user's run is simulated. The two runs share nothing.
/// </remarks>
internal static class Rehearsal
{
    /// <summary>Runs up to this length are over before a rehearsal would be.</summary>
    private static readonly TimeSpan Short = TimeSpan.FromMinutes(1);

    private static Task? _begun;

    /// <summary>Begins it once, if there is a second core and the run is long enough. Nobody waits for its end.</summary>
    /// <remarks>A run of programs uses too little of the rehearsed code to pay for it.</remarks>
    public static void Begin(RunSetup setup)
    {
        var isLong = setup.Settings.Duration > Short && !setup.HasPrograms;
        if (Environment.ProcessorCount > 1 && isLong) _begun ??= Task.Run(PerformAsync);
    }

    private static async Task PerformAsync()
    {
        var settings = RunSetup.DefaultsOf("kv-central") with { Duration = TimeSpan.FromSeconds(30), Rate = 1 };
        var run = Runner.Run(RunSetup.Create(settings), new RunOptions { KeepFingerprints = true });
        HistoryJson.Write(run.Report.History, Stream.Null);
        _ = RunFile.From(run).ToJson();
        await HtmlReport.RenderAsync(TraceRecorder.Explain(run, new RunOptions()).Report, TextWriter.Null).ConfigureAwait(false);
    }
}
