using System.Diagnostics;
using System.Text.Json.Nodes;
using Faultline.Programs;

namespace Faultline.Cli.Tests;

/// <summary>The same seed of Linux programs gives the same run, and the commands show where it does not.</summary>
[Slow]
public sealed class SameRunTests : IDisposable
{
    /// <summary>The kernel numbers pipes for the whole machine, and <c>fdinfo</c> shows the real number.</summary>
    private const string Differs = "grep ^ino /proc/self/fdinfo/0 > note";

    private readonly Faultline _faultline = new();
    private readonly Faultline _stranger = new();

    public SameRunTests() => Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Programs_see_neither_results_nor_files_of_others_nor_real_counters(bool isEmulated)
    {
        Assert.SkipWhen(isEmulated && !File.Exists(ContainerTests.Inside[0]), "python3 is not installed");
        Directory.CreateDirectory(_faultline.PathOf("data"));
        _faultline.Write("data/input", "");
        _faultline.Write("look.sh", """
            echo found $(find . | sort)
            echo temporary $(ls -A /tmp)
            sleep 60; echo new > new; chmod 600 new
            echo touched $(date -u -d @$(stat -c %Z new) '+%F %H:%M')
            stat -c '%n %d %i %h %s %w %x %y %z' . new data/input /tmp /etc/hosts /dev/shm
            stat -f -c '%b %f %c %d %i' . /tmp /
            cat /sys/block/*/stat
            echo up; sleep 100
            """);
        _faultline.Write("hosts.yaml", """
            nodes: { command: sh look.sh, ready: output up }
            clients: { command: sleep 1 }
            check: none
            faults: none
            for: 100s
            """);
        Outcome Run(params string[] words) =>
            isEmulated ? _faultline.RunBehind(ContainerTests.Inside, words) : _faultline.RunAlone(words);
        string[][] options = [[], ["--out", "results/a", "--calls", "calls.txt"], ["--out", "data"]];

        var hashes = options.Select(some => JsonNode.Parse(Run(["run", "hosts.yaml", "--json", .. some]).Output)!["traceHash"]);

        Assert.Single(hashes.Select(static hash => $"{hash}").Distinct());
        Assert.StartsWith("the same run: ", Run("replay", "faultline-out/hosts-1").Errors, StringComparison.Ordinal);
        var log = File.ReadAllText(_faultline.PathOf("data", "n1.log"));
        Assert.Contains(" found . ./data ./data/input ./hosts.yaml ./look.sh\n", log, StringComparison.Ordinal);
        Assert.Contains(" touched 2026-01-01 00:01\n", log, StringComparison.Ordinal);
        Assert.DoesNotContain(Path.GetFileName(_stranger.Folder), log, StringComparison.Ordinal);
        Assert.Contains(
            """ n1 sh[2] openat(AT_FDCWD, "look.sh", O_RDONLY) = 3""",
            File.ReadAllText(_faultline.PathOf("calls.txt")), StringComparison.Ordinal);
        Assert.Empty(Directory.GetDirectories(_faultline.Folder, OwnFiles.UnfinishedLogs, SearchOption.AllDirectories));
    }

    [Fact]
    public void Programs_see_what_their_command_names()
    {
        Directory.CreateDirectory(_faultline.PathOf("faultline-out"));
        _faultline.Write("faultline-out/log", "a result\n");
        var other = _stranger.Write("input", "another folder\n");

        var outcome = _faultline.RunAlone("run", "--", "sh", "-c", $"cat $0 {other}", "faultline-out/log");

        Assert.Equal("a result\nanother folder\n", outcome.Output);
    }

    [Fact]
    public void Twice_names_the_first_call_that_differs()
    {
        var same = _faultline.RunAlone("run", "--twice", "--", "date");
        var different = _faultline.RunAlone("run", Hosts(Differs), "--twice");
        var replay = _faultline.RunAlone("replay", "faultline-out/hosts-1");

        Assert.Equal((0, 1), (same.ExitCode, same.Output.Count(static letter => letter == '\n')));
        Assert.Contains("\nthe same run twice: ", same.Errors, StringComparison.Ordinal);
        Assert.Equal(1, different.ExitCode);
        Assert.Contains(
            "/proc/PID/fdinfo/ describes the real machine (grep)", different.Output, StringComparison.Ordinal);
        Assert.Matches(
            @"NOT THE SAME RUN: .*\nthe first call that differs:\n"
            + @"(  [12]: \S+ n1 grep\[3\] read\(3</proc/3/fdinfo/0>, .*ino:.*\n){2}$",
            different.Errors);
        Assert.Contains("`run` with --twice", replay.Errors, StringComparison.Ordinal);
        Assert.DoesNotContain("trace.bin", replay.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public void Calls_are_for_one_run_of_programs()
    {
        _faultline.Run("run", "kv-paxos", "--twice").IsBadInput("are for Linux programs");
        _faultline.Write("notes", "mine");
        _faultline.Run("run", "kv-paxos", "--calls", "notes").IsBadInput("are for Linux programs");
        Assert.Equal("mine", File.ReadAllText(_faultline.PathOf("notes")));
        _faultline.Run("run", Hosts("true"), "--calls", "calls", "--seeds", "1..2").IsBadInput("leave out --seeds");
        _faultline.Run("run", Hosts("true"), "--calls", "missing/calls").IsBadInput("missing/calls cannot be written");
        _faultline.RunAlone("run", "--twice", "--seeds", "1..2", "--", "true").IsBadInput("leave out --seeds");
        Assert.False(Directory.Exists(_faultline.PathOf("faultline-out")));
    }

    [Fact]
    public async Task A_run_that_stands_still_says_why_and_leaves_its_logs_when_it_is_stopped()
    {
        var cancellation = TestContext.Current.CancellationToken;
        using var command = Process.Start(_faultline.Start("run", Hosts("echo begun; while :; do : < /dev/null; done")))!;
        var log = _faultline.PathOf("faultline-out", "hosts-1", OwnFiles.UnfinishedLogs, "n1.log");

        var line = "";
        while (line is not null && !line.StartsWith("note: ", StringComparison.Ordinal))
            line = await command.StandardError.ReadLineAsync(cancellation);
        var meanwhile = File.Exists(log) ? await File.ReadAllTextAsync(log, cancellation) : "";
        await Process.Start("kill", ["-TERM", $"{command.Id}"]).WaitForExitAsync(cancellation);
        var said = await command.StandardError.ReadToEndAsync(cancellation);
        await command.WaitForExitAsync(cancellation);

        Assert.Contains(": thread 2 of sh on n1 has made ", line, StringComparison.Ordinal);
        Assert.EndsWith(" begun\n", meanwhile, StringComparison.Ordinal);
        Assert.EndsWith("stopped: the logs so far are in faultline-out/hosts-1/logs-so-far\n", said, StringComparison.Ordinal);
        Assert.Equal(meanwhile, await File.ReadAllTextAsync(log, cancellation));
    }

    public void Dispose()
    {
        _faultline.Dispose();
        _stranger.Dispose();
    }

    [Fact]
    public async Task Renames_elsewhere_on_the_machine_do_not_change_what_a_path_with_two_dots_shows()
    {
        var (one, other) = (_stranger.Write("one", ""), _stranger.PathOf("other"));
        var file = Hosts("mkdir a; echo numbers $(stat -c %i $(yes a/../a/../a/../a | head -5000) | sort -u | wc -l)");
        var run = Task.Run(() => _faultline.RunAlone("run", file, "--out", "out"));
        for (; !run.IsCompleted; (one, other) = (other, one)) File.Move(one, other, overwrite: true);

        Assert.Equal(0, (await run).ExitCode);
        Assert.Contains(" numbers 1\n", File.ReadAllText(_faultline.PathOf("out", "n1.log")), StringComparison.Ordinal);
    }

    private string Hosts(string script) => _faultline.Write("hosts.yaml", $"""
        nodes:
          command: [sh, -c, "{script}; echo up; sleep 100"]
          ready: output up
        clients:
          command: sleep 1
        check: none
        faults: none
        """);
}
