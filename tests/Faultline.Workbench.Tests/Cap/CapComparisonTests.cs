using Faultline.Workbench.Cap;
using Faultline.Workbench.Files;

namespace Faultline.Workbench.Tests.Cap;

public sealed class CapComparisonTests
{
    private static readonly Lazy<CapReport> Usual = new(static () => CapComparison.Run(
        new CapRequest(CapRequest.Usual) { Partition = TimeSpan.FromSeconds(8) }, cancellation: TestContext.Current.CancellationToken));

    [Fact]
    public void A_leader_store_stays_consistent_and_its_minority_gets_no_answers()
    {
        var paxos = Find("kv-paxos");

        Assert.Equal(0, paxos.Minority.Answered);
        Assert.InRange(paxos.Majority.Answered, 0.95, 1);
        Assert.Equal((0, 0, 0, 0), (paxos.Majority.StaleReads, paxos.After.StaleReads, paxos.LostWrites, paxos.ConflictingKeys));
        Assert.Equal(("C", "C"), (paxos.Choice.InPartition, paxos.Choice.Otherwise));
    }

    /// <summary>
    /// Users who write the same key at the same moment get both values, with or without a partition, so the partition did no harm.
    /// </summary>
    [Fact]
    public void Strict_quorums_stay_consistent_and_refuse_what_they_cannot_do()
    {
        var strict = Find("kv-quorum r=2 w=2");

        Assert.InRange(strict.Minority.Answered, 0.01, 0.5);
        Assert.InRange(strict.Majority.Answered, 0.5, 0.95);
        Assert.Equal((0, 0, 0, 0), (strict.Majority.StaleReads, strict.Minority.StaleReads, strict.LostWrites, strict.ConflictingKeys));
        Assert.Equal("C", strict.Choice.InPartition);
    }

    [Fact]
    public void Sloppy_quorums_answer_both_sides_and_the_run_says_what_that_costs()
    {
        var sloppy = Find("kv-quorum quorum=sloppy r=1 w=1");

        Assert.Equal((1, 1), (sloppy.Majority.Answered, sloppy.Minority.Answered));
        Assert.True(sloppy.Minority.StaleReads > 0 && sloppy.Majority.StaleReads > 0);
        Assert.Equal(0, sloppy.LostWrites);
        Assert.True(sloppy.ConflictingKeys > 0);
        Assert.InRange(sloppy.Converged ?? TimeSpan.MaxValue, TimeSpan.FromTicks(1), TimeSpan.FromSeconds(6));
        Assert.Equal("A", sloppy.Choice.InPartition);
    }

    [Fact, Slow]
    public void Asynchronous_backups_lose_acknowledged_writes() => Assert.True(Find("kv-async").LostWrites > 0);

    [Fact]
    public void The_last_writer_wins_and_the_others_writes_are_lost()
    {
        var report = CapComparison.Run(
            new CapRequest([SystemVariant.Parse("kv-quorum:quorum=sloppy,conflicts=last-writer-wins")]) { Partition = TimeSpan.FromSeconds(8) },
            cancellation: TestContext.Current.CancellationToken);

        Assert.True(report.Systems[0] is { LostWrites: > 0, ConflictingKeys: 0 });
    }

    [Fact, Slow]
    public void The_summary_has_both_sides()
    {
        var summary = CapSummary.From(Usual.Value);

        Assert.Equal(CapRequest.Usual.Count, summary.Systems.Count);
        Assert.Equal((0, "kv-paxos"), (summary.Systems[0].During.Minority.Answered, summary.Systems[0].Name));
        Assert.Equal("1", summary.Systems[3].Settings["r"]);
    }

    [Theory]
    [InlineData("kv-quorum:r=9", "kv-quorum r=9: option r cannot be 9: a key has 3 replicas, so it is 1 to 3")]
    [InlineData("bitcoin", "bitcoin is not a key-value store with clients of its own: use systems such as kv-paxos")]
    [InlineData("streams", "streams is not a key-value store with clients of its own: use systems such as kv-paxos")]
    public void What_cannot_be_measured_is_refused_in_one_sentence(string subject, string message) => Assert.Equal(
        message, Assert.Throws<BadInputException>(() => CapComparison.Run(
            new CapRequest([SystemVariant.Parse(subject)]), cancellation: TestContext.Current.CancellationToken)).Message);

    private static CapSystem Find(string subject) => Usual.Value.Systems.Single(system => system.Subject.ToString() == subject);
}
