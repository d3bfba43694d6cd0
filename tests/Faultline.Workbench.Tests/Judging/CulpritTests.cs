using Faultline.Checking.Verdicts;
using static Faultline.Checking.Verdicts.Verdict;

namespace Faultline.Workbench.Tests.Judging;

/// <summary>A run is broken only if the system under test has failed, and nobody has handled that.</summary>
[Slow]
public sealed class CulpritTests : Twins
{
    [Theory]
    [InlineData("until FAIL; do sleep 1; done", Held, "on n1 CRASHED .*and its parent went on")]
    [InlineData("python3 -S -c 'import subprocess, time; subprocess.run([\"./fail\"]); time.sleep(99)'", Held,
        "parent went on")]
    [InlineData("FAIL & sleep 99", Broken, "invariants: .* on n1 CRASHED at 2")]
    [InlineData("FAIL & exec sleep 99", Broken, "invariants: .* on n1 CRASHED at 2")]
    [InlineData("FAIL || exit 1", Broken, "invariants: .* on n1 CRASHED at 2")]
    public void The_failure_of_a_child_is_a_note_if_its_parent_handles_it(string line, Verdict verdict, string words)
    {
        foreach (var (end, what) in Failures)
        {
            Write("fail", $"#!/bin/sh\nsleep 2; mkdir once 2>/dev/null || exit 0; {end}");
            Expect(verdict, words.Replace("CRASHED", what, StringComparison.Ordinal), Node(
                $"echo up; {line.Replace("FAIL", "./fail", StringComparison.Ordinal)}\n    sleep 99"));
        }
    }

    [Theory]
    [InlineData("on-failure", Held, "CRASHED at 2.*restart policy")]
    [InlineData("no", Broken, "invariants: .*CRASHED at 2")]
    public void An_exit_that_the_restart_policy_cures_is_a_note(string policy, Verdict verdict, string words)
    {
        foreach (var (end, what) in Failures)
        {
            Expect(verdict, words.Replace("CRASHED", what, StringComparison.Ordinal), Node(
                $"echo up; mkdir once || exec sleep 99; sleep 2; {end}\n  restart: '{policy}'"));
        }
    }

    [Fact]
    public void Nobody_can_handle_a_memory_error() => Expect(
        Broken, "died of SIGSEGV",
        Node("echo up; sleep 1; until sh -c 'kill -SEGV $$'; do sleep 1; done\n  restart: always"));

    [Theory]
    [InlineData("python3 -S -c 'raise OSError(5)'", Held, "restarted after a disk error")]
    [InlineData("kill -ABRT $$", Broken, "allow: disk-crashes")]
    public void An_uncaught_exception_is_a_way_to_exit_after_a_disk_error(string end, Verdict verdict, string words) =>
        Expect(verdict, words, Node(
            $"echo up; while echo x >>log && sync log; do sleep 1; done; {end}",
            "[{ kind: io-error, start: 1.5s, end: 2.5s, nodes: [n1] }]"));

    [Theory]
    [InlineData("no-such-program", "not found")]
    [InlineData("python3 -S -c 'import no_such_module'", "ModuleNotFoundError")]
    [InlineData("python3 -S no-such-file.py", "can't open file")]
    public void A_client_that_cannot_run_is_a_mistake_in_the_test(string script, string words)
    {
        Refuses($"client c1 cannot run.*{words}", $"{Listener}\n{Client(script)}\ncheck: none\nfaults: none");
        Expect(Broken, "AssertionError",
            $"{Listener}\n{Client("python3 -S -c 'assert 0'")}\ncheck: none\nfaults: none");
    }

    [Theory]
    [InlineData(".", true)]
    [InlineData("log", false)]
    public void A_failed_sync_of_a_directory_says_what_the_model_assumes(string synced, bool isSaid)
    {
        var report = Expect(Held, "", Node(
            $"echo up; while true; do echo x >>log; sync {synced}; sleep 1; done",
            "[{ kind: io-error, start: 1.5s, end: 2.5s, nodes: [n1] }]"));

        Assert.Equal(
            isSaid, report.Faults[0].Details.Any(static one => one.EndsWith("read-only", StringComparison.Ordinal)));
    }

    [Fact]
    public void The_last_words_of_a_server_need_no_line_end() =>
        Expect(Broken, "exit code 3: no space", Node("echo up; sleep 1; printf 'no space'; exit 3"));

    private static (string End, string What)[] Failures =>
    [
        ("exec python3 -S -c '1 / 0'", "had an uncaught exception"),
        ("echo panic: no >&2; exit 2", "panicked"),
        ("kill -ABRT $$", "died of SIGABRT"),
    ];

    private static string Node(string line, string faults = "none") =>
        $"nodes:\n  ready: output up\n  command: |\n    {line}\n"
        + $"clients: {{ command: sleep 4 }}\ncheck: none\nfaults: {faults}";
}
