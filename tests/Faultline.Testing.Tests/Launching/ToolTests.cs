namespace Faultline.Testing.Tests.Launching;

/// <summary>The tool from its package, as users get it who never see the repository. Slow, because it builds the package.</summary>
[Slow]
public sealed class ToolTests(Packages packages)
{
    private const long MaxBytes = 22_000_000;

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
        await packages.SucceedAsync(work, $"{tool} init lab --lab chat");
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

    [Theory]
    [InlineData("hosted", 18_080)]
    [InlineData("replicated", 18_090)]
    public async Task The_chat_starts_after_the_installation_of_the_README(string architecture, int port)
    {
        var folder = await packages.PackToolAsync();
        var tools = Path.Combine(folder, architecture);
        var installations = File.ReadLines(Path.Combine(Checkout.Root, "README.md"))
            .Where(static line => line.StartsWith("dotnet tool install", StringComparison.Ordinal))
            .Select(line => line.Replace("--global", $"--tool-path {architecture}", StringComparison.Ordinal));
        foreach (var command in installations) await packages.SucceedAsync(folder, command);

        using var demo = packages.Start(folder,
            $"\"{Path.Combine(tools, "faultline")}\" chat-demo {architecture} --port {port} --data chat-{port}");
        try
        {
            var cancellation = TestContext.Current.CancellationToken;
            var firstLine = await demo.StandardOutput.ReadLineAsync(cancellation)
                ?? await demo.StandardError.ReadToEndAsync(cancellation);
            Assert.StartsWith("server 1 listens", firstLine, StringComparison.Ordinal);
            using var http = new HttpClient();
            var page = await http.GetStringAsync(new Uri($"http://127.0.0.1:{port}"), cancellation);
            Assert.Contains("blazor.webassembly.js", page, StringComparison.Ordinal);
        }
        finally
        {
            // SIGTERM lets the demo stop its servers.
            if (OperatingSystem.IsWindows()) demo.Kill(entireProcessTree: true);
            else if (!demo.HasExited) await packages.RunAsync(folder, $"sh -c \"kill {demo.Id}\"");
            await demo.WaitForExitAsync(CancellationToken.None);
        }
    }
}
