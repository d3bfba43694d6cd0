using System.Text.Json;

namespace Faultline.Cli.Tests;

public sealed class SearchTests : IDisposable
{
    private readonly Faultline _faultline = new();

    public void Dispose() => _faultline.Dispose();

    [Fact, Slow]
    public void A_finding_is_an_ordinary_run_that_replays_and_the_next_search_starts_with_the_corpus()
    {
        string[] search = ["search", "kv-async", "--runs", "100", "--time-limit", "1h", "--threads", "1", "--out", "found"];

        var outcome = _faultline.Run([.. search, "--json"]);

        var summary = JsonDocument.Parse(outcome.Output).RootElement;
        var finding = summary.GetProperty("findings")[0];
        Assert.Equal((1, "linearizable"), (outcome.ExitCode, finding.GetProperty("guarantee").GetString()));
        Assert.Equal(Path.Combine("found", "run.json"), finding.GetProperty("runFile").GetString());
        Assert.Contains("the same run: ", _faultline.Run("replay", _faultline.PathOf("found", "run.json")).Errors, StringComparison.Ordinal);
        Assert.True(File.Exists(_faultline.PathOf("found", "shrunk", "run.json")));
        Assert.True(File.Exists(_faultline.PathOf("faultline-out", "corpus", "kv-async.json")));

        var again = _faultline.Run([.. search]);
        Assert.Equal(1, again.ExitCode);
        foreach (var words in (string[])["FOUND", "behaviours", "corpus", "SHRUNK"]) Assert.Contains(words, again.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void Bad_input_is_refused()
    {
        _faultline.Run("search", "kv-paxos", "--time-limit", "soon").IsBadInput("--time-limit cannot be \"soon\"");
        _faultline.Run("search", "kv-paxos", "--runs", "0").IsBadInput("--runs cannot be 0");
        File.WriteAllText(_faultline.PathOf("kv-paxos.json"), "{}");
        _faultline.Run("search", "kv-paxos", "--runs", "1", "--corpus", ".").IsBadInput("is not a corpus of this build");
    }
}
