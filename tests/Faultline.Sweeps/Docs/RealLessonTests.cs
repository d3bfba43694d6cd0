using System.Diagnostics;
using Faultline.Cli.Tests.Clusters;
using Faultline.Web.Lessons;

namespace Faultline.Sweeps.Docs;

/// <summary>A student types the steps of "Run it for real" into a shell, with the real clients.</summary>
[SecondTry]
public sealed class RealLessonTests : IDisposable
{
    /// <summary>Their client is a browser, with which the tests of the chat and of the arena use them.</summary>
    private static readonly string[] InBrowser = ["8", "10"];

    private static readonly string Tool = $"dotnet '{Path.Combine(AppContext.BaseDirectory, "faultline.dll")}'";

    private readonly Cli.Tests.Faultline _faultline = new();
    private Process? _server;

    public static TheoryData<string> Ids =>
    [
        .. Lesson.All.Concat(Lesson.Subjects).Where(static lesson => lesson.Real is not null)
            .Select(static lesson => lesson.Id).Except(InBrowser),
    ];

    [Theory, MemberData(nameof(Ids))]
    public async Task Each_step_shows_what_the_lesson_says(string id)
    {
        foreach (var step in Lesson.Find(id)!.Real!)
        {
            if (step.Serve is { } serve) await ServeAsync(serve);
            if (step.Type is { } line) await TypeAsync(line);
            if (step.Run is not { } command) continue;

            // A student waits for an election or a retry by trying again.
            await Until.TrueAsync($"`{command}` shows \"{step.Shows}\"", () =>
                Run(command).Contains(step.Shows, StringComparison.Ordinal));
        }
    }

    public void Dispose()
    {
        _server?.Kill();
        _server?.WaitForExit();
        _server?.Dispose();
        _faultline.Dispose();
    }

    private string Run(string command)
    {
        var outcome = _faultline.RunTool("bash", "-c", $"faultline() {{ {Tool} \"$@\"; }}; {command}");
        TestContext.Current.TestOutputHelper?.WriteLine($"$ {command}\n{outcome.Output}{outcome.Errors}");
        return outcome.Output + outcome.Errors;
    }

    private async Task ServeAsync(string command)
    {
        _server = Process.Start(_faultline.Start(command.Split(' ')[1..]))!;
        await ReadUntilAsync("Press Ctrl-C");
    }

    /// <summary>A command that succeeds prints nothing. The complaint about a second line marks its end.</summary>
    private async Task TypeAsync(string line)
    {
        await _server!.StandardInput.WriteAsync($"{line}\nmark\n");
        Assert.Equal("", await ReadUntilAsync("\"mark\" is no command"));
    }

    private async Task<string> ReadUntilAsync(string text)
    {
        var before = "";
        while (await _server!.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken) is { } line)
        {
            if (line.Contains(text, StringComparison.Ordinal)) return before;
            before += line;
        }

        throw new InvalidOperationException($"the server has ended: {await _server.StandardError.ReadToEndAsync()}");
    }
}
