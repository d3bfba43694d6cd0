using System.Text;
using Faultline.App.Screens;
using Faultline.Reports;
using Faultline.Workbench;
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

    /// <summary>Gets or sets the text of <see cref="RequestsPath"/>; null for none.</summary>
    public string? Requests { get; set; }

    public string RequestsPath => Path.Combine(Folder, "requests.http");

    /// <summary>Gets whether the page and the other files of the result exist.</summary>
    public bool IsWritten { get; private set; }

    /// <summary>Gets the file for SARIF; null for none.</summary>
    public string? Sarif { get; init; }

    private string Json => Path.ChangeExtension(Page, ".json");

    private string Summary => Path.ChangeExtension(Page, ".md");

    /// <summary>Moves an earlier result aside, unless the user has named the directory.</summary>
    public void MakeRoom() => ResultFolder.Of(request.Out, request.FolderName(TestCommand.Name));

    /// <summary>Refuses a baseline that this test would replace. The next test would accept its new findings.</summary>
    public void Protect(string? baseline)
    {
        if (baseline is not null && Path.GetFullPath(baseline) == Path.GetFullPath(Json))
            throw new BadInputException($"this test would replace its baseline {baseline}: move that directory first");
    }

    /// <summary>Deletes the verdict of an earlier test, which a killed command would leave in its place.</summary>
    public void DeleteEarlierVerdict()
    {
        string?[] paths = request.Out is null ? [Sarif] : [Sarif, Page, Summary, Json];
        foreach (var path in paths.OfType<string>().Where(File.Exists))
        {
            try
            {
                File.Delete(path);
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                var remedy = path == Sarif ? "--sarif another file" : "--out another directory";
                throw new BadInputException($"{path} cannot be replaced: give {remedy}", error);
            }
        }
    }

    /// <summary>Writes a baseline that has failed.</summary>
    /// <returns>The last line of the error: how to read its logs, or why it was not saved.</returns>
    public string SaveBaseline(CompletedRun run)
    {
        const string name = "baseline";
        try
        {
            MakeRoom();
            Save(name, run);
            return $"\nTo read all logs: {Screen.Command("logs", Path.Combine(Folder, name))}";
        }
        catch (BadInputException error)
        {
            return $"\nThe run was not saved: {error.Message}";
        }
    }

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
        Write(Summary, TestFiles.Summary(report));
        Write(Json, Mask.Json(JsonOutput.Serialize(report)) + "\n");
        if (Sarif is not null) Write(Sarif, TestFiles.Sarif(report));
        if (Requests is not null) Write(RequestsPath, Requests);
        using var html = new StringWriter();
        await HtmlReport.RenderAsync(report, html, CancellationToken.None).ConfigureAwait(false);
        Write(Page, Mask.Markup(html.ToString()));
        IsWritten = true;
    }

    private static void Write(string path, string text) =>
        RunFolder.WriteFile(path, output => output.Write(Encoding.UTF8.GetBytes(text)));
}
