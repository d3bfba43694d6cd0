using System.Diagnostics;
using System.Text.Json.Nodes;
using Faultline.Cli.Tests.Docs;
using Faultline.Programs;

namespace Faultline.Cli.Tests.Labs;

/// <summary><c>init --lab</c> and <c>grade</c>, as a student and a teacher use them.</summary>
public sealed class LabCommandTests : IDisposable
{
    private readonly Faultline _faultline = new();

    public LabCommandTests()
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        _faultline.Succeeds("init", "--lab", "checkpoint");
    }

    public void Dispose() => _faultline.Dispose();

    [Theory]
    [InlineData("init new --lab raft", "there are checkpoint, chat")]
    [InlineData("init new --lab chat --language java", "there are python, javascript, go, csharp")]
    [InlineData("init --lab chat", "README.md exists already")]
    [InlineData("grade elsewhere", "init --lab NAME")]
    [InlineData("grade main.py", "main.py is a file")]
    [InlineData("grade --stage 8", "give 1 to 7")]
    [InlineData("grade --wach", "not a known option")]
    [InlineData("grade --real-time", "--real-time is only for exercises")]
    [InlineData("grade --bin main.py", "--bin is for exercises")]
    [InlineData("grade exercise.yaml --bin main.py --watch", "--watch is only for labs")]
    public void Bad_input_is_refused(string command, string message) =>
        _faultline.Run(command.Split(' ')).IsBadInput(message);

    [Fact, Slow]
    public void The_tutorial_comes_out()
    {
        using var walkthrough = new Walkthrough();

        walkthrough.Follow("docs/tutorials/solve-a-lab.md");
    }

    [Fact, Slow]
    public void A_failure_has_points_a_page_and_a_run_that_repeats()
    {
        var outcome = _faultline.RunAlone("grade", "--json", "--seed", "4711");

        var result = JsonNode.Parse(outcome.Output)!;
        Assert.Equal((1, 1, 7), (outcome.ExitCode, (int)result["points"]!, (int)result["possible"]!));
        var page = File.ReadAllText(_faultline.PathOf((string)result["report"]!));
        Assert.Contains("n1 crashes.", page, StringComparison.Ordinal);
        Assert.Contains("loses its memory", (string)result["advice"]!, StringComparison.Ordinal);
        var replay = _faultline.RunAlone("replay", "faultline-out/grade");
        Assert.Contains("no value", replay.Output, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public void Without_a_replay_a_failure_has_only_points()
    {
        var result = JsonNode.Parse(_faultline.RunAlone("grade", "--json", "--no-replay").Output)!;

        Assert.Equal((1, "linearizable"), ((int)result["points"]!, (string)result["parts"]![1]!["rule"]!));
        Assert.False(Directory.Exists(_faultline.PathOf("faultline-out")));
    }

    [Fact, Slow]
    public void The_log_has_the_messages_between_nodes_and_no_idle_clients()
    {
        _faultline.Succeeds("init", "chat", "--lab", "chat");

        _faultline.RunAlone("grade", "chat", "--stage", "2");

        var log = File.ReadAllText(_faultline.PathOf("chat", "faultline-out", "grade", "log.txt"));
        Assert.Matches(@"(?s)(n\d) sends to (n\d): \w+ text=.*\2 gets from \1: .*\2 gets from \1: ", log);
        Assert.DoesNotMatch(@"c\d+ starts", log);
    }

    [Fact, Slow]
    public async Task Watching_tries_the_last_failing_run_first()
    {
        var starter = File.ReadAllText(_faultline.PathOf("main.py"));
        using var watch = Process.Start(_faultline.Start("grade", "--watch"))!;
        try
        {
            await ReadResultAsync(watch);
            var saved = _faultline.Write(".saved", $"{starter}# no fix\n");
            File.Move(saved, _faultline.PathOf("main.py"), overwrite: true);
            var again = await ReadResultAsync(watch);

            Assert.Contains("FAILED  the last failing run, from stage 2", again, StringComparison.Ordinal);
            Assert.DoesNotContain("stage 1", again, StringComparison.Ordinal);
        }
        finally
        {
            watch.Kill();
        }

        static async Task<string> ReadResultAsync(Process watch)
        {
            var output = "";
            while (!output.Contains("replay.html", StringComparison.Ordinal))
            {
                output += await watch.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken)
                    ?? throw new InvalidOperationException($"it has ended after: {output}");
            }

            return output;
        }
    }

    [Fact, Slow]
    public void What_a_node_says_stays_text()
    {
        _faultline.Write("main.py", """print("</script><img src=x>\x1b[2J", flush=True); input(); input()""");

        var output = _faultline.RunAlone("grade").Output;

        Assert.Contains("<img src=x>", output, StringComparison.Ordinal);
        Assert.DoesNotContain('\e', output);
        var page = File.ReadAllText(_faultline.PathOf("faultline-out", "grade", "replay.html"));
        Assert.DoesNotContain("<img", page, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public async Task Watching_grades_again_when_a_syntax_error_is_fixed()
    {
        var starter = File.ReadAllText(_faultline.PathOf("main.py"));
        _faultline.Write("main.py", "def (");
        using var watch = Process.Start(_faultline.Start("grade", "--watch", "--json", "--stage", "1"))!;
        try
        {
            var broken = await watch.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken);
            File.Move(_faultline.Write(".saved", starter), _faultline.PathOf("main.py"), overwrite: true);
            var fixedAgain = await watch.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken);

            Assert.Matches("does not compile.*SyntaxError", broken);
            Assert.Equal(1, (int)JsonNode.Parse(fixedAgain!)!["points"]!);
        }
        finally
        {
            watch.Kill();
        }
    }
}
