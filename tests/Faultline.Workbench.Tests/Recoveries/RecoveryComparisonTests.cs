using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Recoveries;

namespace Faultline.Workbench.Tests.Recoveries;

public sealed class RecoveryComparisonTests
{
    [Fact, Slow]
    public void Each_strategy_loses_and_costs_what_it_must()
    {
        var request = new RecoveryRequest(RecoveryRequest.Usual) { Seeds = new CampaignSeeds(1, 2), Outage = TimeSpan.FromSeconds(6) };

        var report = RecoveryComparison.Run(request, cancellation: TestContext.Current.CancellationToken);

        var (central, checkpoint, async, semi, paxos) =
            (report.Strategies[0], report.Strategies[1], report.Strategies[2], report.Strategies[3], report.Strategies[4]);

        // Restart: only time is lost, unless the disk is.
        Assert.Equal(0, central.Crash.LostWrites);
        Assert.InRange(central.Crash.Served!.Total.TotalSeconds, 6, 7);
        Assert.Equal(6, central.Crash.Served.Detection.TotalSeconds);
        Assert.Null(central.Loss.Served);

        // Checkpoints: up to a second of writes is lost, and no write waits for a disk.
        Assert.InRange(checkpoint.Crash.LostTime.TotalSeconds, 0.05, 1.1);
        Assert.InRange(checkpoint.Loss.LostTime.TotalSeconds, 0.05, 1.1);
        Assert.Equal(0, checkpoint.Costs.Added.TotalMilliseconds, 0.05);

        // Failover: users are served again long before the machine is back. Only strategies that wait for a copy lose nothing.
        Assert.All((StrategyReport[])[async, semi, paxos], static one => Assert.InRange(one.Loss.Served!.Total.TotalSeconds, 0.1, 4));
        Assert.Equal((0, 0), (semi.Crash.LostWrites, semi.Loss.LostWrites));
        Assert.Equal((0, 0), (paxos.Crash.LostWrites, paxos.Loss.LostWrites));
        Assert.True(semi.Costs.Added > async.Costs.Added);
        Assert.Equal("kv-central", report.Advice[2].System);
    }

    [Fact, Slow]
    public void A_strategy_has_as_many_machines_as_it_needs_to_go_on_without_one()
    {
        var request = new RecoveryRequest([SystemVariant.Parse("kv-pbft")]) { Seeds = new CampaignSeeds(1, 1), Outage = TimeSpan.FromSeconds(6) };

        var pbft = Assert.Single(RecoveryComparison.Run(request, cancellation: TestContext.Current.CancellationToken).Strategies);

        Assert.Equal((4, 0, 0), (pbft.Machines, pbft.Crash.LostWrites, pbft.Loss.LostWrites));
        Assert.All((FailureOutcome[])[pbft.Crash, pbft.Loss], static one => Assert.InRange(one.Served!.Total.TotalSeconds, 0, 4));
    }

    [Theory]
    [InlineData("paxos", "is not a key-value store")]
    [InlineData("kv-checkpoint:interval=7", "option interval cannot be \"7\"")]
    public void What_is_no_strategy_is_named(string strategy, string complaint) => Assert.Contains(
        complaint,
        Assert.Throws<BadInputException>(() => RecoveryComparison.Run(
            new RecoveryRequest([SystemVariant.Parse(strategy)]), cancellation: TestContext.Current.CancellationToken)).Message,
        StringComparison.Ordinal);
}
