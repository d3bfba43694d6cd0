using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.RegularExpressions;
using Faultline.Cli.Tests.Compose;

namespace Faultline.Cli.Tests.Docs;

/// <summary>
/// Follows a page from top to bottom, in a directory with the samples. CONTRIBUTING.md describes its code blocks.
/// </summary>
internal sealed partial class Walkthrough : IDisposable
{
    private const string Prompt = "$ ";

    private readonly ComposeProject _project = new();
    private readonly StringBuilder _differences = new();
    private string _directory;
    private int _exitCode;

    public Walkthrough()
    {
        _directory = _project.Faultline.Folder;
        var tool = Path.Combine(AppContext.BaseDirectory, "faultline.dll");
        var dotnet = Path.GetFullPath("../../../dotnet", RuntimeEnvironment.GetRuntimeDirectory());
        _project.Runs.Script("faultline", $"exec '{dotnet}' '{tool}' \"$@\"");
    }

    /// <summary>Gets the code blocks of a page, each with the words after its fence.</summary>
    public static IEnumerable<(string Kind, string[] Lines)> BlocksOf(string page) =>
        Block.Matches(File.ReadAllText(Path.Combine(Checkout.Root, page)))
            .Select(static block => (block.Groups[1].Value, block.Groups[2].Value.TrimEnd('\n').Split('\n')));

    /// <summary>Copies the sample Tickets, and makes its images from the programs of this machine.</summary>
    public void AddTickets()
    {
        SampleImages.SkipIfMissing();
        var sample = Path.Combine(Checkout.Root, "samples", "Tickets");
        foreach (var file in Directory.GetFiles(sample, "*", SearchOption.AllDirectories))
            _project.Write(Path.GetRelativePath(Checkout.Root, file), File.ReadAllText(file));
        SampleImages.SaveTickets(sample, _project.Faultline.PathOf("images.tar"));
    }

    /// <summary>Runs the commands of a page, makes its edits, and fails with all that differs from it.</summary>
    /// <param name="page">The path of the page in the repository.</param>
    public void Follow(string page)
    {
        _directory = _project.Faultline.Folder;
        foreach (var (kind, lines) in BlocksOf(page))
        {
            if (kind.Split(' ') is ["console", .. var flags]) Type(lines, flags is ["approximate"]);
            else if (kind.Split(' ') is ["diff", var edited]) Edit(Path.Combine(_directory, edited), lines);
            else if (kind.Split(' ') is [_, var quoted])
                Compare(quoted, lines, File.ReadAllText(Path.Combine(_directory, quoted)), isApproximate: false);
        }

        Assert.True(_differences.Length == 0, $"{page} differs from these files and commands:\n{_differences}");
    }

    public void Dispose() => _project.Dispose();

    private static void Edit(string path, string[] diff)
    {
        var text = File.ReadAllText(path);
        Assert.Contains(Without('+'), text, StringComparison.Ordinal);
        File.WriteAllText(path, text.Replace(Without('+'), Without('-'), StringComparison.Ordinal));

        string Without(char sign) =>
            string.Concat(diff.Where(line => !line.StartsWith(sign)).Select(static line => $"{line[1..]}\n"));
    }

    private void Type(string[] lines, bool isApproximate)
    {
        Assert.StartsWith(Prompt, lines[0], StringComparison.Ordinal);
        foreach (var (place, line) in lines.Index().Where(static one => IsCommand(one.Item)))
        {
            var shown = lines.Skip(place + 1).TakeWhile(static line => !IsCommand(line));
            Compare(line, shown, Run(line[Prompt.Length..]), isApproximate);
        }

        static bool IsCommand(string line) => line.StartsWith(Prompt, StringComparison.Ordinal);
    }

    /// <summary>Runs a command as the next one of a shell, which keeps its directory and the last exit code.</summary>
    private string Run(string command)
    {
        var script = $"(exit {_exitCode}); {{ {command}\n}} 2>&1; code=$?; pwd >&2; exit $code";
        var start = new ProcessStartInfo("/bin/sh", ["-c", script])
        {
            WorkingDirectory = _directory,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };

        // A wrapper of Python, such as pyenv's, would give a seed another execution.
        start.Environment["PATH"] = "/usr/sbin:/usr/bin:/bin";
        _project.Runs.Isolate(start);
        start.Environment["COLUMNS"] = "100";
        if (File.Exists(_project.Faultline.PathOf("images.tar")))
            start.Environment["FAULTLINE_IMAGES"] = _project.Faultline.PathOf("images.tar");
        var shell = Process.Start(start)!;
        shell.StandardInput.Close();
        var outcome = Images.ImageRuns.Finish(shell);
        TestContext.Current.TestOutputHelper?.WriteLine($"{Prompt}{command}\n{outcome.Output}");
        (_exitCode, _directory) = (outcome.ExitCode, outcome.Errors.TrimEnd());
        return Outcome.WithoutProgress(outcome.Output);
    }

    private void Compare(string what, IEnumerable<string> shown, string text, bool isApproximate)
    {
        if (!Excerpt.Matches(shown, text, isApproximate)) _differences.AppendLine(what);
    }

    [GeneratedRegex("^```(.*)\n((?s:.*?))^```", RegexOptions.Multiline)]
    private static partial Regex Block { get; }
}
