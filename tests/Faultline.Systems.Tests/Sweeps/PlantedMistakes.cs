namespace Faultline.Systems.Tests.Sweeps;

/// <summary>The checks must find planted bugs. Without a bug, tests/Faultline.Sweeps runs the same settings, which must hold.</summary>
public sealed class PlantedMistakes
{
    [Theory, Slow]
    [InlineData("forgotten-accepted")]
    [InlineData("repeated-retry")]
    public void A_mistake_that_any_fault_brings_out_is_found(string mistake) =>
        Sweep.Breaks(Sweep.Of("kv-paxos", ("mistake", mistake)), 30, "linearizable", "agreement", "integrity");

    [Fact]
    public void Sessions_missing_from_snapshots_are_found() => Sweep.Breaks(
        Sweep.Of("kv-paxos", ("mistake", "lost-sessions"), ("snapshot-every", "100")), 30, "linearizable");

    [Fact, Slow]
    public void Reads_that_a_leader_answers_alone_are_found() =>
        Sweep.Breaks(Sweep.Of("kv-paxos", ("reads", "local")), 30, "linearizable");

    [Fact]
    public void A_leader_that_takes_any_accepted_value_is_found() =>
        Sweep.Breaks(MistakeSettings.FastChanges.With("any-value"), 60, "agreement", "linearizable");

    [Fact]
    public void A_node_that_goes_on_although_its_disk_has_lost_something_is_found() =>
        Sweep.Breaks(MistakeSettings.LostDisks.With("amnesia"), 20, "agreement", "linearizable", "promises-kept");

    [Theory]
    [InlineData("early-members")]
    [InlineData("many-changes")]
    public void Members_that_count_too_early_or_change_all_at_once_are_found(string mistake) =>
        Sweep.Breaks(MistakeSettings.FewMembers.With(mistake), 30, "agreement", "linearizable", "progress");

    [Fact]
    public void A_proposer_that_ignores_accepted_values_is_found() =>
        Sweep.Breaks(Sweep.Of("paxos", ("mistake", "any-value")), 5, "agreement");

    [Fact]
    public void A_server_that_answers_before_its_disk_has_synced_is_found() =>
        Sweep.Breaks(
            Sweep.Of("kv-central", ("mistake", "unsynced")) with { Faults = "power-loss", Disk = MistakeSettings.SlowDisks.Disk }, 20, "linearizable");

    [Fact]
    public void Asynchronous_backups_lose_what_was_acknowledged() => Sweep.Breaks(Sweep.Of("kv-async"), 10, "linearizable");

    [Fact]
    public void A_receiver_that_takes_segments_as_they_come_is_found() =>
        Sweep.Breaks(Sweep.Of("streams", ("size", "6000"), ("mistake", "any-order")), 3, "stream-integrity");

    [Fact]
    public void A_stream_that_ends_before_all_bytes_have_come_is_found() =>
        Sweep.Breaks(Sweep.Of("streams", ("size", "6000"), ("mistake", "early-finish")), 20, "stream-integrity");

    [Theory, Slow]
    [InlineData("counts-votes", "byzantine")]
    [InlineData("small-quorum", "twins")]
    [InlineData("forgets-votes", "power-loss,equivocate")]
    public void A_replica_that_believes_liars_is_found(string mistake, string faults) => Sweep.Breaks(
        Sweep.Of("kv-pbft", ("mistake", mistake)) with { Faults = faults }, 30, "agreement", "integrity", "linearizable");
}
