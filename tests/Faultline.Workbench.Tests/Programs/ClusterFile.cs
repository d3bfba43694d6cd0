using System.Diagnostics;
using Faultline.Checking.Verdicts;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Searches;

namespace Faultline.Workbench.Tests.Programs;

/// <summary>Writes a file of programs into a folder of its own, and runs it.</summary>
internal sealed class ClusterFile : IDisposable
{
    /// <summary>The entries of a node that is ready at once, and does nothing.</summary>
    public const string Idle = "command: echo up; sleep 1000, ready: output up";

    private readonly string _folder = Directory.CreateTempSubdirectory("faultline-cluster-").FullName;

    public static CheckResult Invariants(CompletedRun run) => run.Report.Promises[^1].Result;

    /// <summary>Gets the lines of a host's log, without their times.</summary>
    public static string[] Lines(CompletedRun run, string host) =>
        [.. run.Logs[host].Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(static line => line.Split(' ', 2)[1])];

    public string Write(string name, string text)
    {
        var path = Path.Combine(_folder, name);
        File.WriteAllText(path, text);
        if (!OperatingSystem.IsWindows()) File.SetUnixFileMode(path, File.GetUnixFileMode(path) | UnixFileMode.UserExecute);
        return path;
    }

    /// <summary>Compiles a file of the repository in C or Go, and gets the path of the program.</summary>
    public string Compile(string path, params string[] options)
    {
        ProgramStore.SkipWhereImpossible();
        var isGo = path.EndsWith(".go", StringComparison.Ordinal);
        var compiler = isGo ? "/usr/bin/go" : "/usr/bin/gcc";
        Assert.SkipUnless(File.Exists(compiler), $"{compiler} is not installed");
        var source = Write(Path.GetFileName(path), File.ReadAllText(Path.Combine(Checkout.Root, path)));
        var program = Path.ChangeExtension(source, null);
        using var process = Process.Start(compiler, [isGo ? "build" : "-pthread", .. options, "-o", program, source]);
        process.WaitForExit();
        Assert.Equal(0, process.ExitCode);
        return program;
    }

    public RunSettings Settings(string text)
    {
        ProgramStore.SkipWhereImpossible();
        return Scenario.Read(Write("cluster.yaml", "variables: fixed\n" + text)).Settings;
    }

    public static SearchReport Search(RunSettings settings, int runs) => BugSearch.Run(
        settings.Programs!, settings, new SearchOptions
        {
            Runs = runs,
            Threads = 1,
            TimeLimit = TimeSpan.MaxValue,
            Cancellation = TestContext.Current.CancellationToken,
        });

    public CompletedRun Run(string text, Func<RunSettings, RunSettings>? change = null)
    {
        ProgramStore.SkipWhereImpossible();
        Assert.SkipUnless(File.Exists("/usr/bin/python3"), "python3 is not installed");
        var scenario = Scenario.Read(Write("cluster.yaml", "variables: fixed\n" + text));
        return Run(RunSetup.Create(change?.Invoke(scenario.Settings) ?? scenario.Settings, scenario.Plan));
    }

    public static CompletedRun Run(RunSetup setup) =>
        Runner.Run(setup, new RunOptions { Cancellation = TestContext.Current.CancellationToken });

    public string Refusal(string text) => Assert.Throws<BadInputException>(() => Run(text)).Message;

    public void Dispose() => Directory.Delete(_folder, recursive: true);
}
