namespace Faultline.Cli.Tests;

public sealed class VerifyTests : IDisposable
{
    private const string TwoStories = """
        system: kv-pbft
        for: 8s
        options: {signatures: ed25519}
        faults:
          - {kind: equivocate, start: 1s, end: 5s, nodes: [n1], towards: [n2, n4], chance: 30%}
        """;

    private readonly Faultline _faultline = new();

    public void Dispose() => _faultline.Dispose();

    [Fact, Slow]
    public void What_a_run_proves_against_a_liar_is_verified_from_its_file_and_damaged_evidence_is_refused()
    {
        var run = _faultline.Run("run", _faultline.Write("lies.yaml", TwoStories), "--out", "run");
        Assert.Contains(Path.Combine("run", "evidence.jsonl"), run.Output, StringComparison.Ordinal);
        Assert.Contains("faultline verify evidence.jsonl", File.ReadAllText(_faultline.PathOf("run", "report.html")), StringComparison.Ordinal);
        var evidence = File.ReadAllText(_faultline.PathOf("run", "evidence.jsonl"));

        var verified = _faultline.Run("verify", _faultline.PathOf("run", "evidence.jsonl"));
        Assert.Equal((0, ""), (verified.ExitCode, verified.Errors));
        Assert.StartsWith("line 1 is proof: n1 signed two ", verified.Output, StringComparison.Ordinal);

        var forged = _faultline.Run("verify", _faultline.Write("forged.jsonl", evidence.Replace("\"view\":0", "\"view\":4", StringComparison.Ordinal)));
        Assert.Equal(1, forged.ExitCode);
        Assert.StartsWith("line 1 is not proof against n1: the key has not signed the first statement", forged.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void What_is_no_evidence_is_named() =>
        _faultline.Run("verify", _faultline.Write("history.jsonl", """{"process":1}""")).IsBadInput("history.jsonl, line 1 is not valid evidence: ");
}
