using Faultline.App.Screens;
using Faultline.Checking.Verdicts;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Files;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Traces;

namespace Faultline.App.Commands;

/// <summary><c>faultline run --crash-points</c>: a power loss at each step of the disks.</summary>
internal static class CrashPointRuns
{
    public const string Help =
        "With programs: cut the power at each write, rename and sync in turn, instead of other faults";

    private const int MaxShown = 5;

    /// <summary>Tries all points, and writes the report of the first state that breaks a guarantee.</summary>
    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(RunRequest request, CancellationToken cancellation)
    {
        CrashPointReport report;
        using (var line = new ProgressLine())
            report = CrashPoints.Run(
                request.Settings, points => line.ShowStage(Figures.Count(points, "crash point")), cancellation);
        var (run, folder) = ((CompletedRun?)null, (RunFolder?)null);
        if (report.NotHeld.FirstOrDefault(static state => state.Verdict != Verdict.Undecided) is { } first)
        {
            var setup = RunSetup.Create(request.Settings, new FaultPlan([first.Fault]));
            run = Runner.Run(setup, new RunOptions { Cancellation = cancellation, KeepFingerprints = true });
            folder = request.Folder(run);
            run = await RunFiles.WriteAsync(run, folder, cancellation).ConfigureAwait(false);
        }

        if (request.Json) JsonOutput.Write(CrashPointSummary.From(report));
        else Show(report, request.Verbose ? int.MaxValue : MaxShown, run, folder);
        return request.ExitCodeOf(report.Verdict, isMet: null);
    }

    private static void Show(CrashPointReport report, int most, CompletedRun? run, RunFolder? folder)
    {
        var states = report.NotHeld.Where(
            state => (state.Verdict == Verdict.Undecided) == (report.Verdict == Verdict.Undecided)).ToList();
        var all = $"{Figures.Count(report.States, "state")} of the disk at {Figures.Count(report.Points, "crash point")}";
        Screen.Headline(report.Verdict, report.Verdict switch
        {
            Verdict.Held => $"every guarantee held after {all}",
            Verdict.Broken => $"a guarantee failed after {Figures.Count(states.Count)} of {all}",
            _ when report.Points == 0 => "no node has changed or synced a file",
            _ => $"nothing could be checked after {Figures.Count(states.Count)} of {all}",
        });
        foreach (var state in states.Take(most))
        {
            Terminal.Line();
            foreach (var sentence in state.Disk) Terminal.Paragraph($"  {sentence}");
            Terminal.Paragraph($"  {TimeWords.Rounded(state.Reason)}", Terminal.Grey);
        }

        if (states.Count > most) Terminal.Line();
        Screen.EndOfRows(states.Count, most);
        if (run is null || folder is null) return;
        if (DiskCause.ModelSentence(run.Report) is { } model) Terminal.Paragraph($"The first one: {model}");
        Screen.Next("open the report of the first one", Path.Combine(folder.Path, RunFiles.ReportName));
    }
}
