using System.Text.Json.Nodes;
using Faultline.Programs;

namespace Faultline.Cli.Tests;

/// <summary><c>faultline maelstrom test</c>, with a node in the shell's language that sends back a wrong text.</summary>
public sealed class MaelstromTests : IDisposable
{
    private const string Node = """
        while read -r line; do
          to=${line#*'"src":"'} self=${line#*'"dest":"'} type=${line#*'"type":"'} id=${line#*'"msg_id":'}
          printf '{"src":"%s","dest":"%s","body":{"type":"%s_ok","in_reply_to":%s,"echo":"no"}}\n' \
            "${self%%'"'*}" "${to%%'"'*}" "${type%%'"'*}" "${id%%[!0-9]*}"
        done
        """;

    private readonly Faultline _faultline = new();

    public void Dispose() => _faultline.Dispose();

    [Theory]
    [InlineData("--nodez 3", "\"--nodez\" is not a known option")]
    [InlineData("--rate fast", "--rate cannot be \"fast\"")]
    [InlineData("--nemesis partiton", "did you mean partition?")]
    [InlineData("--require-slo", "--require-slo needs an objective")]
    public void Bad_input_has_the_exit_code_of_the_original(string options, string sentence)
    {
        var outcome = _faultline.Run(["maelstrom", "test", "--bin", "sh", .. options.Split(' ')]);

        Assert.Equal(254, outcome.ExitCode);
        Assert.Contains(sentence, outcome.Errors, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public void A_short_run_gets_its_partition()
    {
        Test("--time-limit 20 --nemesis partition");

        Assert.NotEmpty(JsonNode.Parse(File.ReadAllText(_faultline.PathOf("out", "run.json")))!["plan"]!["faults"]!.AsArray());
    }

    [Fact, Slow]
    public void A_shrunk_run_repeats_in_another_process()
    {
        Test("--time-limit 1 --shrink");

        var replay = _faultline.RunAlone("replay", _faultline.PathOf("out", "shrunk", "run.json"));

        Assert.Contains("came back as", replay.Output + replay.Errors, StringComparison.Ordinal);
    }

    [Theory, Slow]
    [InlineData("-w lin-kv", "1000")]
    [InlineData("-w lin-kv --latency 300", "3000")]
    [InlineData("-w echo --latency 300 --nemesis-interval 5", "5000")]
    public void Clients_wait_as_long_as_in_the_original(string options, string milliseconds)
    {
        Test($"--time-limit 2 {options}", workload: "");

        var settings = JsonNode.Parse(File.ReadAllText(_faultline.PathOf("out", "run.json")))!["settings"]!;
        Assert.Equal(milliseconds, (string?)settings["options"]!["timeout"]);
    }

    private void Test(string options, string workload = " -w echo")
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        var words = $"maelstrom test{workload} --node-count 2 --out out {options} --bin /bin/sh --".Split(' ');

        var outcome = _faultline.RunAlone([.. words, _faultline.Write("node.sh", Node)]);

        Assert.True(outcome.ExitCode == 1, outcome.Output + outcome.Errors);
    }
}
