using Faultline.Checking.Verdicts;
using Faultline.Workbench.Checks;
using Faultline.Workbench.Files;

namespace Faultline.Workbench.Tests.Checks;

/// <summary>What runs and their clients write, <c>check</c> reads.</summary>
public sealed class OwnHistoryTests : IDisposable
{
    private const string Put = """{"type":"invoke","f":"put","op":{"f":"put","key":"x","value":"1"}}""";
    private const string Get = """{"type":"invoke","process":"watcher","f":"get","op":{"f":"get","key":"x"}}""";

    private readonly string _file = Path.GetTempFileName();

    public static TheoryData<string> Released =>
        [.. ((string[])["runs/*/history.jsonl", "runs/*/*/history.jsonl"]).SelectMany(Releases.Find)];

    [Theory]
    [InlineData("1", Verdict.Held)]
    [InlineData("2", Verdict.Broken)]
    public void Lines_of_a_client_need_no_index_time_or_number(string value, Verdict verdict)
    {
        var result = Check(
            Put, """{"type":"info","f":"put","error":"timed out"}""",
            Put, """{"type":"ok","result":{"f":"kv","applied":true}}""",
            Get, $$$"""{"type":"ok","process":"watcher","result":{"f":"kv","applied":true,"value":"{{{value}}}"}}""");

        Assert.Equal(verdict, result.Verdict);
    }

    [Fact]
    public void A_process_goes_on_after_a_stored_read_without_a_value()
    {
        var result = Check(
            """{"index":2,"time":0.1,"process":2,"type":"invoke","op":{"f":"register-read"}}""",
            """{"index":4,"time":0.2,"process":2,"type":"info","reason":"the history does not say what it read"}""",
            """{"index":6,"time":0.3,"process":2,"type":"invoke","op":{"f":"register-write","value":"1"}}""",
            """{"index":8,"time":0.4,"process":2,"type":"ok","result":{"f":"register","applied":true}}""");

        Assert.Equal(Verdict.Held, result.Verdict);
        Assert.Contains("1 read of null was left out", result.Detail, StringComparison.Ordinal);
    }

    [Slow, Theory(SkipTestWithoutData = true), MemberData(nameof(Released))]
    public void The_history_of_a_released_run_of_programs_gets_the_verdict_of_its_checks(string path)
    {
        var history = Releases.PathOf(path);
        if (ProgramHistory.RunOf(history) is not { Result.Promises: [{ Name: not "invariants" } first, ..] }) return;

        var report = FileCheck.Run(new CheckRequest(history), TestContext.Current.CancellationToken);

        Assert.Equal((first.Name, first.Verdict), (report.Consistency, RunSummary.NameOf(report.Result.Verdict)));
    }

    public void Dispose() => File.Delete(_file);

    private CheckResult Check(params string[] lines)
    {
        File.WriteAllLines(_file, lines);
        return FileCheck.Run(new CheckRequest(_file), TestContext.Current.CancellationToken).Result;
    }
}
