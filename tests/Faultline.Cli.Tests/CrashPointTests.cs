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
    public void A_rename_without_a_sync_loses_the_data_and_the_result_names_the_model()
    {
        // A second after the rename, a sync of the directory saves the data on ext4, but not on XFS.
        var store = Store("", excuse: "test ! -e saved ||", after: "sleep 1; sync .; : >saved;");

        var outcome = _faultline.Run("run", store, "--crash-points", "--disk-model", "xfs");

        Assert.Equal(1, outcome.ExitCode);
        Assert.Matches(@"BROKEN: a guarantee failed after \d+ of \d+ states", outcome.Output);
        Assert.Contains("the state is damaged", outcome.Output, StringComparison.Ordinal);
        Assert.Contains("xfs", outcome.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void On_ext4_a_rename_without_a_sync_can_leave_zeros()
    {
        var outcome = _faultline.Run("run", Store(""), "--crash-points");

        Assert.Equal(1, outcome.ExitCode);
        Assert.Contains("were lost and read as zeros", outcome.Output, StringComparison.Ordinal);
        Assert.Contains("This can happen on ext4", outcome.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData("sync next;", 0)]
    public void A_renamed_file_can_come_back_empty(string sync, int exitCode)
    {
        var store = Store(sync, excuse: "test -s state ||");

        Assert.Equal(exitCode, _faultline.Run("run", store, "--crash-points", "--disk-model", "xfs").ExitCode);
    }

    [Fact]
    public void With_the_sync_every_state_holds() => Assert.Empty(JsonNode.Parse(_faultline.Succeeds(
        "run", Store("sync next;"), "--crash-points", "--disk-model", "xfs", "--json"))!["notHeld"]!.AsArray());

    [Fact]
    public void Simulated_nodes_are_refused() =>
        _faultline.Run("run", "kv-paxos", "--crash-points").IsBadInput("--crash-points is for programs");

    public void Dispose() => _faultline.Dispose();

    private string Store(string sync, string excuse = "", string after = "")
    {
        _faultline.Write("state", "old\n");
        _faultline.Write("store.sh", $$"""
            {{excuse}} grep -q -e old -e new state || { echo the state is damaged; exit 1; }
            echo up; sleep 1; echo new >next; {{sync}} mv next state; {{after}} sleep 100
            """);
        return _faultline.Write("store.yaml", """
            nodes: { command: sh store.sh, ready: output up }
            clients: { command: sleep 6 }
            check: none
            """);
    }
}
