using Faultline.Model.Nodes;
using Faultline.Simulation.Faults;
using Faultline.Systems.Pbft;
using Faultline.Workbench.Runs;
using static Faultline.Systems.Tests.Nodes.Ids;

namespace Faultline.Systems.Tests.Pbft;

public sealed class RetransmissionTests
{
    private readonly Cast _cast = new();

    /// <summary>While n4 is down, every vote is needed. The losses fall between the reports at various times.</summary>
    [Theory]
    [InlineData(1_000)]
    [InlineData(1_125)]
    [InlineData(1_250)]
    [InlineData(1_375)]
    public void Lost_messages_are_sent_again_well_before_the_view_times_out(int lossMilliseconds)
    {
        var settings = RunSetup.DefaultsOf("kv-pbft") with { Duration = TimeSpan.FromSeconds(3), Rate = 200 };
        var crash = new CrashFault { Start = TimeSpan.FromSeconds(0.5), End = TimeSpan.FromSeconds(2.5), Nodes = [N4] };
        var loss = new PartitionFault
        {
            Start = TimeSpan.FromMilliseconds(lossMilliseconds),
            End = TimeSpan.FromMilliseconds(lossMilliseconds + 40),
            Side = [N2],
            Other = [N1, N3],
        };

        var report = Runner.Run(RunSetup.Create(settings, new FaultPlan([crash, loss])), new RunOptions()).Report;

        var longest = report.History.Entries
            .Where(entry => entry.Invoked.Time < crash.End)
            .Max(static entry => entry.Completed.Time - entry.Invoked.Time);
        Assert.InRange(longest.TotalMilliseconds, 40, 300);
    }

    /// <summary>n4 has not executed the batch. It needs the commits of n1 and n3, and these need each other's votes in the new view.</summary>
    [Fact]
    public void Replicas_that_executed_a_batch_in_an_earlier_view_repeat_their_votes_for_one_that_lags_behind()
    {
        var batch = _cast.Put(C1, 1);
        var replica = _cast.Start(N3);
        _cast.Order(replica, 0, 1, [N1, N2], batch);
        var prepared = _cast.Prepared(0, 1, batch);
        replica.Hear(N2, _cast.NewView(1, _cast.ViewChange(N1, 1, prepared), _cast.ViewChange(N2, 1, prepared), _cast.ViewChange(N4, 1)));
        replica.FinishDisk();
        replica.Sent.Clear();

        Say(N1, executed: 1);
        Assert.Empty(replica.Take<Prepare>());
        Say(N4, executed: 0);
        replica.Sent.Clear();
        Say(N1, executed: 1);

        Assert.Equal((1, 1), replica.Take<Prepare>().Select(static vote => (vote.View, vote.Sequence)).Single());

        void Say(NodeId node, long executed)
        {
            replica.Now += TimeSpan.FromMilliseconds(50);
            replica.Hear(node, _cast.Sign(new Status(node, 1, false, 0, executed, [])));
        }
    }

    /// <summary>It would sign other proposals for the same sequence numbers after a power loss, and honest replicas would convict it.</summary>
    [Fact]
    public void A_primary_sends_its_new_view_to_nobody_before_it_is_durable()
    {
        var replica = _cast.Start(N2);
        replica.Hear(N1, _cast.ViewChange(N1, 1));
        replica.Hear(N3, _cast.ViewChange(N3, 1));
        while (replica.Said.All(static said => said.Kind != NodeEventKind.BecameLeader)) replica.FinishOne();
        Assert.True(replica.DiskIsBusy);

        replica.Hear(N4, _cast.Sign(new Status(N4, 1, true, 0, 0, [])));
        Assert.Empty(replica.Take<NewView>());
        replica.FinishDisk();
        Assert.Equal(3, replica.Take<NewView>().Count);

        replica.Now += TimeSpan.FromMilliseconds(50);
        replica.Hear(N4, _cast.Sign(new Status(N4, 1, true, 0, 0, [])));
        Assert.Single(replica.Take<NewView>());
    }
}
