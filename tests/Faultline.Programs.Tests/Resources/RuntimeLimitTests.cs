using System.Diagnostics;
using Faultline.Exploring.Copies;
using Faultline.Programs.Snapshots;
using Faultline.Programs.Tests.Processes;

namespace Faultline.Programs.Tests.Resources;

/// <summary>Runtimes reserve far more than their limit, and are killed only for what they keep.</summary>
[Slow]
public sealed class RuntimeLimitTests : IDisposable
{
    private static readonly string Sources = Path.Combine(Checkout.Root, "tests/Faultline.Programs.Tests/Resources");

    private readonly string _folder = Directory.CreateTempSubdirectory("faultline-limits-").FullName;

    [Theory]
    [InlineData("/usr/bin/python3", null, "/usr/bin/python3 keep.py", "^done\n")]
    [InlineData("/usr/bin/go", "go build keep.go", "./keep", "^done\n")]
    [InlineData("/usr/bin/node", null, "/usr/bin/node keep.js", "^done in 128 MiB\n")]
    [InlineData("/usr/bin/javac", "javac Keep.java", "/usr/bin/java -Xmx1g Keep", "^done")]
    public void A_leak_is_killed_and_garbage_is_not(string tool, string? build, string command, string done)
    {
        Build(tool, build);

        var (kept, said) = Run($"{command} 10");
        var (leaked, output) = Run($"{command} 400");

        Assert.Equal((0, 137), (kept.ExitCode, leaked.ExitCode));
        Assert.Matches(done, said);
        Assert.Contains("killed for exceeding the memory limit of 128 MiB", output, StringComparison.Ordinal);
        Assert.All(HashesAroundASnapshot($"{command} 400"), hash => Assert.Equal(leaked.TraceHash, hash));
    }

    [Fact]
    public void The_JVM_chooses_its_heap_by_the_limit()
    {
        Build("/usr/bin/javac", "javac Keep.java");

        Assert.Matches("^done with a heap of 6[0-4] MiB", Run("/usr/bin/java Keep 10").Output);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private void Build(string tool, string? command)
    {
        Assert.SkipUnless(File.Exists(tool), $"{tool} is not installed");
        foreach (var file in Directory.GetFiles(Sources))
            File.Copy(file, Path.Combine(_folder, Path.GetFileName(file)));
        if (command is null) return;
        using var build = Process.Start(new ProcessStartInfo("sh", ["-c", command]) { WorkingDirectory = _folder })!;
        build.WaitForExit();
        Assert.Equal(0, build.ExitCode);
    }

    /// <summary>Gets the hashes of a run that is saved halfway, and of its copy.</summary>
    private ulong[] HashesAroundASnapshot(string command)
    {
        var cancellation = TestContext.Current.CancellationToken;
        var cluster = new ProgramCluster { Clients = [Program(command)], Seed = 1, Limit = TimeSpan.FromHours(2) };
        using var original = new OpenRun(cluster, cancellation);
        if (!System.Runtime.Intrinsics.X86.X86Base.IsSupported) return [original.Finish().TraceHash];
        Assert.True(original.RunUntil(TimeSpan.FromSeconds(0.5)));
        using var copy = original.Save(GraphCopy.Of).Resume(new Future(cluster.Plan), cancellation).Run;
        return [original.Finish().TraceHash, copy.Finish().TraceHash];
    }

    private (ProgramResult Result, string Output) Run(string command) => Simulated.Run(Program(command));

    private ProgramOptions Program(string command) => new("/bin/sh")
    {
        Arguments = ["-c", $"exec {command}"],
        Folder = _folder,
        Limits = new HostLimits { Memory = 128 << 20 },
    };
}
