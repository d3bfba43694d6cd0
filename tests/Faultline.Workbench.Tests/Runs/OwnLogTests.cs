using Faultline.Checking.Verdicts;
using Faultline.Workbench.Checks;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using PageCounters;

namespace Faultline.Workbench.Tests.Runs;

/// <summary>A system of another assembly with its own operations on the built-in replicated log.</summary>
public sealed class OwnLogTests
{
    private static readonly Counters Pages = new();

    private static readonly RunSettings Settings = RunSetup.DefaultsOf(Pages) with { Duration = TimeSpan.FromSeconds(40) };

    [Fact, Slow]
    public void It_is_linearizable_under_faults_and_its_recorded_history_too()
    {
        SystemRegistry.Add(Pages);
        var run = Runner.Run(RunSetup.Create(Pages, Settings), new RunOptions());

        Assert.True(run.Report.Verdict == Verdict.Held, string.Join('\n', run.Report.Promises));
        Assert.True(run.Report.ServiceLevels.Ok > 1_000);
        Assert.All(run.Report.History.Entries, static entry => Assert.True(entry.Result is null or Clicks));
        Assert.Contains(run.Report.Promises, static promise => promise.Name == "linearizable");

        var folder = new RunFolder(Directory.CreateTempSubdirectory("faultline-").FullName);
        folder.Write(run);
        var check = FileCheck.Run(
            new CheckRequest(Path.Combine(folder.Path, "history.jsonl")), TestContext.Current.CancellationToken);
        Directory.Delete(folder.Path, recursive: true);
        Assert.Equal(("counters", "linearizable", Verdict.Held), (check.Model, check.Consistency, check.Result.Verdict));
    }

    [Fact]
    public void Retries_that_are_executed_again_are_found()
    {
        var options = new Dictionary<string, string> { ["mistake"] = "repeated-retry" };

        var found = Enumerable.Range(1, 30).Select(seed => Settings with { Seed = (ulong)seed, Options = options })
            .Select(static settings => Runner.Run(RunSetup.Create(Pages, settings), new RunOptions()).Report)
            .First(static report => report.Verdict == Verdict.Broken);

        Assert.Equal("linearizable", Assert.Single(found.Promises, static promise => promise.Result.Verdict == Verdict.Broken).Name);
    }
}
