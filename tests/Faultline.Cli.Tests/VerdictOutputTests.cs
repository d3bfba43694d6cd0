using System.Text.Json;
using Faultline.Programs;

namespace Faultline.Cli.Tests;

/// <summary>What the command prints and keeps of the verdict of Linux programs.</summary>
[Slow]
public sealed class VerdictOutputTests : IDisposable
{
    private const string Operations = """
        op() { for type in invoke ok; do echo "{\"type\":\"$type\",\"f\":\"$1\",\"value\":$2}"; sleep 0.5; done; }

        """;

    private readonly Faultline _faultline = new();

    public VerdictOutputTests() =>
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");

    [Theory]
    [InlineData("op read null; op write 1; op read 1", "", 0)]
    [InlineData("op read 7; op write 1; op read 1", "", 0)]
    [InlineData("op read 7; op write 1; op read 1", "initial: 0", 1)]
    [InlineData("op write 1; op read null", "", 1)]
    [InlineData("op read 0; op write 1", "", 3)]
    [InlineData("op add 1; op read []; op read [1]", "check: eventual-elements\nmodel: broadcast", 0)]
    [InlineData("op add 1; op read [1,1]", "check: [linearizable, set-elements]", 1)]
    public void Check_gives_the_history_of_a_run_its_verdict(string script, string keys, int exitCode)
    {
        Describe(script, keys);

        Assert.Equal(exitCode, _faultline.Run("run", "test.yaml", "--out", "out").ExitCode);
        Assert.Equal(exitCode, _faultline.Run("check", "out").ExitCode);
        Assert.Equal(exitCode, _faultline.Run("check", "out/history.jsonl").ExitCode);
    }

    [Fact]
    public void The_screen_and_the_json_say_what_was_checked_and_what_was_allowed()
    {
        Describe("sh -c 'kill -SEGV $$'; true", "check: none\nallow: signals");

        var screen = _faultline.Succeeds("run", "test.yaml");
        var seeds = JsonElement.Parse(_faultline.Succeeds("run", "test.yaml", "--seeds", "1..2", "--json"));

        Assert.Matches(
            @"checked +1 node is ready at the end\s+not checked +data.*\s+happened +sh on c1 died of SIGSEGV", screen);
        Assert.EndsWith(
            "(allowed: signals)", seeds.GetProperty("happened")[0].GetString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--verbose", "BROKEN")]
    [InlineData("--json", "\"broken\"")]
    public void A_verdict_that_cannot_be_saved_is_printed(string option, string verdict)
    {
        Describe("op write 1; op read 2", "");
        Directory.CreateDirectory(_faultline.PathOf("out"));
        _faultline.Write("file", "");

        var outcome = _faultline.Run("run", "test.yaml", "--junit", "file/junit.xml", option);

        Assert.Equal(2, outcome.ExitCode);
        Assert.Contains(verdict, outcome.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void The_verdict_is_printed_and_saved_before_the_cause_is_looked_for()
    {
        // Without the crash the client goes on for ages, and so does the trial that would show the cause.
        _faultline.Write("test.yaml", """
            nodes: { command: echo up; sleep 999999, later: exit 1, ready: output up }
            clients: { command: while true; do sleep 0.01; done }
            check: none
            faults: [{ kind: crash, start: 1s, end: 1.1s, nodes: [n1] }]
            for: 10h
            """);
        using var process = System.Diagnostics.Process.Start(_faultline.Start("run", "test.yaml", "--out", "out"))!;

        Assert.StartsWith("BROKEN", process.StandardOutput.ReadLine(), StringComparison.Ordinal);
        while (!File.Exists(_faultline.PathOf("out", "report.html"))) Assert.False(process.WaitForExit(50));
        System.Diagnostics.Process.Start("kill", ["-TERM", $"{process.Id}"]).Dispose();
        var outcome = Images.ImageRuns.Finish(process);

        Assert.Equal(1, outcome.ExitCode);
        Assert.Contains("stopped while looking for the cause", outcome.Errors, StringComparison.Ordinal);
        Assert.True(File.Exists(_faultline.PathOf("out", "run.json")));
    }

    [Fact]
    public void The_bug_of_init_gets_its_cause()
    {
        Assert.SkipUnless(File.Exists("/usr/bin/python3"), "python3 is not installed");
        _faultline.Succeeds("init");
        File.AppendAllText(_faultline.PathOf("store.yaml"), "variables: fixed\n");

        var outcome = _faultline.Run("run", "store.yaml", "--seeds", "1..20");

        Assert.Equal(1, outcome.ExitCode);
        Assert.Matches("Cause: (crash|partition) of", outcome.Output);
    }

    [Fact]
    public void A_file_that_uses_the_number_of_nodes_runs_with_another()
    {
        _faultline.Write("test.yaml", """
            nodes: { count: 3, command: "echo up of {nodes}; sleep 9", ready: output up }
            clients: { command: "true" }
            check: none
            faults: none
            """);

        _faultline.Succeeds("run", "test.yaml", "--nodes", "5", "--out", "out");

        Assert.Contains("up of 5", File.ReadAllText(_faultline.PathOf("out", "n5.log")), StringComparison.Ordinal);
    }

    public void Dispose() => _faultline.Dispose();

    private void Describe(string script, string keys)
    {
        _faultline.Write("client.sh", Operations + script);
        _faultline.Write("test.yaml", $$"""
            nodes: { command: echo up; sleep 999, ready: output up }
            clients: { command: sh client.sh }
            faults: none
            {{keys}}
            """);
    }
}
