using Faultline.App.Screens;
using Faultline.Reports;
using Faultline.Workbench;
using Faultline.Workbench.Clusters;
using Faultline.Workbench.Files;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.RealRuns;
using Faultline.Workbench.Runs;

namespace Faultline.App.Commands;

/// <summary><c>faultline run --real</c>: a run on real processes.</summary>
internal static class RealRun
{
    private const string HistoryName = "history.jsonl";
    private const string ClusterName = "cluster";

    public static async Task<int> RunAsync(RunRequest request, CancellationToken cancellation)
    {
        request.Settings.RequireNodes();
        var setup = RunSetup.Create(RunSetup.WithFixedMembers(request.Settings), request.Plan);
        if (setup.Cluster.Members.Count < setup.Cluster.Nodes.Count)
            throw new BadInputException($"--real and --set {setup.System.SparesOption} cannot be combined: spare machines are simulated");
        var name = $"{request.Settings.System}-real";
        ProcessFolder.MustStandStill(Path.Combine(request.Out ?? Path.Combine("faultline-out", name), ClusterName));
        var folder = ResultFolder.Of(request.Out, name);
        var place = Path.Combine(folder.Path, ClusterName);
        if (RealRunner.LeftOut(setup) is { Count: > 0 } leftOut)
            Words.Note($"skipped, because real processes do not support them: {string.Join(", ", leftOut)}");

        var report = await ProgressLine.DuringAsync(
            line => RealRunner.RunAsync(setup, request.Scenario, place, Self.Command, line.ShowStage, cancellation)).ConfigureAwait(false);
        report = report.With(request.Objectives);
        folder.WriteText(HistoryName, output => HistoryJson.Write(report.History, output));
        using var html = new StringWriter();
        await HtmlReport.RenderAsync(report, html, cancellation).ConfigureAwait(false);
        folder.WriteText(RunFiles.ReportName, output => output.Write(html.ToString()));
        if (request.Json)
        {
            JsonOutput.Write(RunSummary.From(report) with { Expected = request.Scenario?.Expect });
        }
        else
        {
            new RunScreen(new CompletedRun(setup, report, [], null), folder, request.Verbose, request.Scenario)
                .ShowAll(folder.Path);
        }

        return request.ExitCodeOf(report.Verdict, RunObjectives.AreMet(report));
    }
}
