namespace Faultline.Testing.Tests.Launching;

/// <summary>The tool from its package, as users get it who never see the repository. Slow, because it builds the package.</summary>
[Slow]
public sealed class ToolTests(Packages packages)
{
    private const long MaxBytes = 16_000_000;

    [Fact]
    public async Task It_simulates_checks_and_runs_a_real_cluster()
    {
        var folder = await packages.PackToolAsync();
        Assert.All(Directory.GetFiles(Path.Combine(folder, "packages"), "Faultline.Cli.*"), static package =>
            Assert.True(new FileInfo(package).Length < MaxBytes, $"{package} has {new FileInfo(package).Length:N0} bytes"));
        await packages.SucceedAsync(folder, "dotnet tool install Faultline.Cli --tool-path tools --source packages");
        var work = Directory.CreateDirectory(Path.Combine(folder, "work")).FullName;
        var tool = $"\"{Path.Combine(folder, "tools", "faultline")}\"";

        Assert.Contains("HELD", await packages.SucceedAsync(work, $"{tool} run kv-paxos --for 10s"), StringComparison.OrdinalIgnoreCase);
        await packages.SucceedAsync(work, $"{tool} check faultline-out/kv-paxos-1/history.jsonl");
        await packages.SucceedAsync(work, $"{tool} run scenarios/kv-async-partition.yaml --require-expected");
        if (!OperatingSystem.IsLinux()) return;

        Assert.True(File.GetUnixFileMode(tool.Trim('"')).HasFlag(UnixFileMode.OtherExecute), "others cannot start it");
        try
        {
            await packages.SucceedAsync(work, $"{tool} cluster up kv-paxos");
            await packages.SucceedAsync(work, $"{tool} kv put greeting hello");
            Assert.Contains("hello", await packages.SucceedAsync(work, $"{tool} kv get greeting"), StringComparison.Ordinal);
        }
        finally
        {
            await packages.RunAsync(work, $"{tool} cluster down");
        }
    }
}
