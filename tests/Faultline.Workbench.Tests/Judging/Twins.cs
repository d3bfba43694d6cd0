using Faultline.Checking.Verdicts;
using Faultline.Cli.Tests.Images;
using Faultline.Workbench.Images;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Tests.Programs;

namespace Faultline.Workbench.Tests.Judging;

/// <summary>
/// Runs files of either format, each beside a twin with another verdict. <c>BOX</c> is an image of BusyBox.
/// </summary>
public abstract class Twins : IDisposable
{
    protected const string Crash = "faults: [{ kind: crash, start: 5s, end: 6s, nodes: [n1] }]";

    /// <summary>A node that listens, and does nothing else.</summary>
    protected const string Listener = "nodes: { command: busybox httpd -f -p 80 }";

    /// <summary>Lets a shell print operations.</summary>
    private const string Operations = """
        say() { echo "{\"type\":\"$1\",\"f\":\"$2\",\"value\":${3:-null}${4:+,\"error\":\"$4\"}}"; }
        op() { say invoke "$2" "$3"; sleep 0.25; say "$@"; sleep 0.25; }

        """;

    private static readonly string[] Applets =
        ["sh", "sleep", "cat", "date", "mkdir", "rmdir", "grep", "nc", "httpd", "chown", "sync", "touch", "dd"];

    private readonly ClusterFile _file = new();
    private int _clients;

    protected Twins()
    {
        ProgramStore.SkipWhereImpossible();
        Assert.SkipWhen(TestImage.Installed("busybox") is null, "busybox is not installed");
        Assert.SkipUnless(File.Exists("/usr/bin/python3"), "python3 is not installed");
    }

    public void Dispose()
    {
        _file.Dispose();
        GC.SuppressFinalize(this);
    }

    protected string Write(string name, string text) => _file.Write(name, text);

    /// <summary>Gets the key for a client that prints operations with <c>op TYPE F VALUE ERROR</c>.</summary>
    protected string Client(string script, int count = 1)
    {
        var name = Path.GetFileName(Write($"client{++_clients}.sh", Operations + script));
        return $"clients: {{ count: {count}, command: 'sh {name} {{number}}' }}";
    }

    protected RunSetup Read(string text, Func<RunSettings, RunSettings>? change = null)
    {
        var path = Write("test.yaml", text.Replace("BOX", "./box.tar", StringComparison.Ordinal)
            + (text.StartsWith("services", StringComparison.Ordinal) ? "" : "\nvariables: fixed"));
        var folder = Path.GetDirectoryName(path)!;
        if (text.Contains("BOX", StringComparison.Ordinal))
        {
            Applets.Aggregate(
                    new TestImage().Programs("busybox").Folder("/tmp").Set("Env", "PATH=/box"),
                    static (image, name) => image.Link($"/box/{name}", TestImage.Installed("busybox")!))
                .Link("/bin/sh", "/box/sh").Save(Path.Combine(folder, "box.tar"));
        }

        var scenario = Scenario.Parse(File.ReadAllText(path), path, new ImageStore { Cache = folder + "/.cache" });
        return RunSetup.Create(change?.Invoke(scenario.Settings) ?? scenario.Settings, scenario.Plan);
    }

    /// <summary>Runs a file, and expects a verdict with words in its results or its notes.</summary>
    protected RunReport Expect(Verdict verdict, string words, string text)
    {
        var report = ClusterFile.Run(Read(text)).Report;
        var said = WordsOf(report);
        Assert.True(verdict == report.Verdict, $"{report.Verdict}:\n{said}");
        Assert.True(System.Text.RegularExpressions.Regex.IsMatch(said, words), $"\"{words}\" is not in:\n{said}");
        return report;
    }

    protected void Refuses(string words, string text) =>
        Assert.Matches(words, Assert.Throws<BadInputException>(() => ClusterFile.Run(Read(text))).Message);

    internal static string WordsOf(RunReport report) => string.Join('\n', report.Promises
        .Select(static one => $"{one.Name}: {one.Result.Detail}")
        .Concat(report.Notes.Select(static note => $"{RunNote.LabelOf(note.Kind)}: {note.Text}")));
}
