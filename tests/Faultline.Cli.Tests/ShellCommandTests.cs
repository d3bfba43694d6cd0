using Faultline.Programs;

namespace Faultline.Cli.Tests;

/// <summary>Quick tests of the emulated sandbox and of bundles, whose other tests are slow.</summary>
public sealed class ShellCommandTests : IDisposable
{
    private readonly Faultline _faultline;

    public ShellCommandTests()
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        _faultline = new Faultline();
    }

    [Fact]
    public void The_emulated_sandbox_keeps_files_and_processes_apart_from_this_machine()
    {
        var isInContainer = MachineCheck.Result.RemedyForNamespaces is not null;
        Assert.SkipUnless(
            isInContainer || File.Exists(ContainerTests.Inside[0]), "python3 is needed to refuse namespaces");
        foreach (var name in (string[])["kept", "moved", "gone"]) _faultline.Write(name, name + "\n");
        var script = $"""
            readlink /proc/self/ns/mnt
            echo more >>kept; mkdir inner; mv moved inner/here; rm gone; ln -s inner link; cat kept link/here; echo *
            printf '#!/bin/sh\necho $0 $1 $PPID' >inner/script; chmod +x inner/script; echo $$; cd link; ./script word
            sleep 3600 & kill $!; wait $! 2>/dev/null; echo ended $?
            kill -0 {Environment.ProcessId} 2>/dev/null || echo unknown
            exec sh -c 'sleep 60; date +%M; exit 7'
            """;

        var run = _faultline.RunBehind(
            isInContainer ? ["env"] : ContainerTests.Inside, "run", "--", "sh", "-c", script);

        // In the kernel's sandbox, the first line would name a namespace of its own.
        var lines = run.Output.Split('\n');
        Assert.Equal(new FileInfo("/proc/self/ns/mnt").LinkTarget, lines[0]);
        Assert.Equal(
            ["kept", "more", "moved", "inner kept link", "2", "./script word 2", "ended 143", "unknown", "01", ""],
            lines[1..]);
        Assert.Equal(7, run.ExitCode);
        Assert.Equal(
            ["gone\n", "kept\n", "moved\n"],
            Directory.GetFileSystemEntries(_faultline.Folder).Order(StringComparer.Ordinal).Select(File.ReadAllText));
    }

    [Fact]
    public void A_bundle_reproduces_a_failure_without_the_original_files()
    {
        using var maintainer = new Faultline();
        _faultline.Write("server.sh", "echo up; read -r code <input; sleep 1; exit $code");
        _faultline.Write("input", "42\n");
        _faultline.Write("unused", "");
        _faultline.Write("server.yaml", """
            nodes: { command: sh server.sh, ready: output up }
            clients: { command: sleep 5 }
            variables: fixed
            check: none
            faults: none
            """);
        Assert.Equal(1, _faultline.Run("run", "server.yaml", "--out", "out").ExitCode);

        var packed = _faultline.Succeeds(
            "bundle", "out", "--time-limit", "0s", "--out", maintainer.PathOf("failure.tar.gz"));
        foreach (var file in Directory.GetFiles(_faultline.Folder)) File.Delete(file);
        var replay = maintainer.Run("replay", "failure.tar.gz", "--yes");

        Assert.Contains("/input\n", packed, StringComparison.Ordinal);
        Assert.DoesNotContain("/unused", packed, StringComparison.Ordinal);
        Assert.Equal(1, replay.ExitCode);
        Assert.Contains("exit code 42", replay.Output, StringComparison.Ordinal);
    }

    public void Dispose() => _faultline.Dispose();
}
