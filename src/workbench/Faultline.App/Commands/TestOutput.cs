using System.Text;
using Faultline.Reports;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Files;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Traces;

namespace Faultline.App.Commands;

/// <summary>Writes the files of <c>faultline test</c>: its page, and an ordinary run for each experiment.</summary>
internal sealed class TestOutput(RunRequest request)
{
    private Workbench.Programs.ProgramFacts? _facts;

    public string Folder { get; } = ResultFolder.PathOf(request.Out, request.FolderName(TestCommand.Name));

    public string Page => Path.Combine(Folder, "test.html");

    /// <summary>Moves an earlier result aside, unless the user has named the directory.</summary>
    public void MakeRoom() => ResultFolder.Of(request.Out, request.FolderName(TestCommand.Name));

    /// <summary>Writes the run of an experiment. Several threads can call it.</summary>
    public void Save(string name, CompletedRun run)
    {
        var folder = new RunFolder(Path.Combine(Folder, name));
        folder.Write(run);

        // All runs have the same programs, and to find their versions takes longer than an experiment.
        var report = TraceRecorder.Describe(run with { Report = run.Report with { Programs = _facts } }, new()).Report;
        _facts = report.Programs;
        using var html = new StringWriter();
        HtmlReport.RenderAsync(report, html).GetAwaiter().GetResult();
        folder.WriteText(RunFiles.ReportName, output => output.Write(html.ToString()));
    }

    /// <summary>The quickest files come first: whoever has stopped the command may soon kill it.</summary>
    public async Task WriteAsync(TestReport report)
    {
        if (request.JUnit is { } junit) Write(junit, TestFiles.JUnit(report));
        Write(Path.ChangeExtension(Page, ".md"), TestFiles.Summary(report));
        using var html = new StringWriter();
        await HtmlReport.RenderAsync(report, html, CancellationToken.None).ConfigureAwait(false);
        Write(Page, Mask.Markup(html.ToString()));
    }

    private static void Write(string path, string text) =>
        RunFolder.WriteFile(path, output => output.Write(Encoding.UTF8.GetBytes(text)));
}
