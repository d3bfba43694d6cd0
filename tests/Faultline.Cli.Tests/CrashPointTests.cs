using System.Text.Json.Nodes;
using Faultline.Programs;

namespace Faultline.Cli.Tests;

/// <summary><c>run --crash-points</c>, on a script that replaces a file.</summary>
[Slow]
public sealed class CrashPointTests : IDisposable
{
    private readonly Faultline _faultline = new();

    public CrashPointTests() =>
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");

    [Fact]
    public void A_rename_without_a_sync_leaves_an_empty_file_and_the_result_names_the_model()
    {
        var outcome = _faultline.Run("run", Store(""), "--crash-points", "--disk-model", "xfs");

        Assert.Equal(1, outcome.ExitCode);
        Assert.Matches(@"BROKEN: a guarantee failed after \d+ of \d+ states", outcome.Output);
        Assert.Contains("the state is damaged", outcome.Output, StringComparison.Ordinal);
        Assert.Contains("xfs", outcome.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void With_the_sync_every_state_holds() => Assert.Empty(JsonNode.Parse(_faultline.Succeeds(
        "run", Store("sync next;"), "--crash-points", "--disk-model", "xfs", "--json"))!["notHeld"]!.AsArray());

    [Fact]
    public void Simulated_nodes_are_refused() =>
        _faultline.Run("run", "kv-paxos", "--crash-points").IsBadInput("--crash-points is for programs");

    public void Dispose() => _faultline.Dispose();

    private string Store(string sync)
    {
        _faultline.Write("state", "old\n");
        _faultline.Write("store.sh", $$"""
            grep -q -e old -e new state || { echo the state is damaged; exit 1; }
            echo up; sleep 1; echo new >next; {{sync}} mv next state; sleep 100
            """);
        return _faultline.Write("store.yaml", """
            nodes: { command: sh store.sh, ready: output up }
            clients: { command: sleep 6 }
            check: none
            """);
    }
}
