using Faultline.Cli.Tests.Images;
using Faultline.Programs;

namespace Faultline.Cli.Tests;

/// <summary>A limit of the real machine ends a run with exit code 2. No program is blamed for it.</summary>
[Slow]
public sealed class RealLimitTests : IDisposable
{
    private readonly ImageRuns _runs = new();

    public RealLimitTests() => Assert.SkipUnless(
        Environment.IsPrivilegedProcess && MachineCheck.Result.RemedyForNamespaces is null,
        "only root can mount a small disk, and be another user");

    [Theory]
    [InlineData(Setting.Usual)]
    [InlineData(Setting.InDocker)]
    public void A_volume_that_fills_the_temporary_directory_is_no_finding(Setting setting)
    {
        _runs.Setting = setting;
        var image = TestImage.With("sleep", "head").Save(_runs.Tool.PathOf("db.tar"));
        _runs.Describe(image, """volumes: [/data], command: [/bin/sh, -c, "head -c 9000000 /dev/zero > /data/big"]""");

        Assert.Equal(0, WithRoom("50m").ExitCode);
        WithRoom("5m").IsBadInput("set TMPDIR to a directory on a larger disk");
    }

    [Theory]
    [InlineData("head -c 9000000 /dev/zero > big")]
    [InlineData("fallocate -l 9000000 big && head -c 9000000 /dev/zero 1<> big")]
    public void Neither_are_the_files_of_a_host_without_namespaces(string command)
    {
        _runs.Setting = Setting.InDocker;
        Describe(command);

        WithRoom("5m").IsBadInput("set TMPDIR to a directory on a larger disk");
        Assert.Equal(0, WithRoom("50m").ExitCode);
    }

    [Fact]
    public void A_program_that_writes_to_a_full_device_is_to_blame()
    {
        _runs.Setting = Setting.InDocker;
        Describe("echo a > /dev/full");

        Assert.Equal(1, WithRoom("5m").ExitCode);
    }

    [Fact]
    public void Too_few_descriptors_are_a_finding_only_if_the_program_has_set_the_limit()
    {
        const string opens = "for i in {1..600}; do exec {file}</etc/hosts || exit; done";
        Describe(opens);
        Run("prlimit", "--nofile=500").IsBadInput("raise `ulimit -n`, which is 500");
        Assert.Equal(0, Run("prlimit", "--nofile=900").ExitCode);

        Describe($"ulimit -n 400; {opens}");
        Assert.Equal(1, Run("prlimit", "--nofile=500").ExitCode);
    }

    [Fact]
    public void Too_few_processes_are_no_finding()
    {
        // The limit counts all processes of a user, so this one has no others.
        string[] user = ["setpriv", "--reuid=61234", "--regid=61234", "--clear-groups", "prlimit"];
        Describe("for i in {1..150}; do sleep 1 & done; wait");

        Run([.. user, "--nproc=100"]).IsBadInput("raise `ulimit -u`");
        Assert.Equal(0, Run([.. user, "--nproc=900"]).ExitCode);
    }

    [Fact]
    public async Task A_second_run_with_the_same_directory_waits_for_the_first()
    {
        var cancellation = TestContext.Current.CancellationToken;
        Describe("echo begun; while :; do : < /dev/null; done");
        using var first = _runs.Start("run", "test.yaml", "--out", "out");
        while (!File.Exists(_runs.Tool.PathOf("out", OwnFiles.UnfinishedLogs, "c1.log")))
            await Task.Delay(50, cancellation);

        var second = _runs.Start("run", "kv-paxos", "--for", "5s", "--out", "./out/");
        var note = await second.StandardError.ReadLineAsync(cancellation);
        var hasWritten = File.Exists(_runs.Tool.PathOf("out", "run.json"));
        first.Kill();

        Assert.StartsWith("note: waiting for another run that writes to ./out/", note, StringComparison.Ordinal);
        Assert.Equal((false, 0), (hasWritten, ImageRuns.Finish(second).ExitCode));
        Assert.True(File.Exists(_runs.Tool.PathOf("out", "run.json")));
    }

    public void Dispose() => _runs.Dispose();

    private void Describe(string script)
    {
        _runs.Tool.Write("client.sh", script);
        _runs.Tool.Write("test.yaml", """
            nodes: { command: "echo up; sleep 999", ready: output up }
            clients: { command: bash client.sh }
            variables: fixed
            check: none
            faults: none
            """);
    }

    private Outcome Run(params string[] before) => ImageRuns.Finish(_runs.Start(before, ["run", "test.yaml"]));

    private Outcome WithRoom(string size) => Run(
        "unshare", "--mount", "sh", "-c", $"mount -t tmpfs -o size={size} none $0 && TMPDIR=$0 exec \"$@\"",
        Directory.CreateDirectory(_runs.Tool.PathOf("small")).FullName);
}
