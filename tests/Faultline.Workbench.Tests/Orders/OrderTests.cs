using Faultline.Model.Nodes;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Tracing;
using Faultline.Workbench.Orders;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Tests.Orders;

public sealed class OrderTests
{
    private static readonly TraceWindow Whole = new(TimeSpan.Zero, TimeSpan.MaxValue);

    /// <summary>n1 sends to n2, which sends to n3, while the clock of n2 is 5 s behind.</summary>
    [Fact]
    public void A_chain_of_messages_is_counted_by_hand()
    {
        var order = new EventOrder(new HostClocks(new FaultPlan([Jump(2, -5)])), Whole);
        Tell(order, 1, TraceKind.Timer, 1, 0, 0);
        Tell(order, 1, TraceKind.Sent, 1, 2, 100);
        Tell(order, 2, TraceKind.Arrived, 2, 1, 100);
        Tell(order, 2, TraceKind.Sent, 2, 3, 101);
        Tell(order, 3, TraceKind.Arrived, 3, 2, 101);
        Tell(order, 4, TraceKind.Timer, 2, 0, 0);

        var report = OrderReport.From(order);

        // All events but the timer of n2 and the event of n3 are cause and effect. Both events of n2 are earlier than that of n1 by its
        // clock.
        Assert.Equal((3, 4, 5, 1), (report.Hosts, (int)report.Events, (int)report.Pairs, (int)report.Concurrent));
        Assert.Equal([2, 0, 0, 0], report.Clocks.Select(static clock => clock.Wrong));
        Assert.Contains("n1 sent TimerKey at 1.000 s, and n2 received it at 2.000 s", report.First, StringComparison.Ordinal);
        Assert.Contains("it arrived 4s before it was sent", report.First, StringComparison.Ordinal);
    }

    [Theory, Slow]
    [InlineData(0, false)]
    [InlineData(-5, true)]
    public void Only_the_wall_clock_is_wrong_and_only_under_faults(int jump, bool isWrong)
    {
        var settings = RunSetup.DefaultsOf("kv-paxos") with { Duration = TimeSpan.FromSeconds(20), Rate = 20 };
        var setup = RunSetup.Create(settings, new FaultPlan(jump == 0 ? [] : [Jump(2, jump) with { End = TimeSpan.FromSeconds(10) }]));
        var order = new EventOrder(new HostClocks(setup.Plan), Whole);
        Runner.Watch(setup, new RunOptions { Observer = order, Cancellation = TestContext.Current.CancellationToken });

        var report = OrderReport.From(order);

        Assert.Equal(isWrong, report.Clocks[0].Wrong > 0);
        Assert.Equal(isWrong, report.First is not null);
        Assert.All(report.Clocks.Skip(1), static clock => Assert.True(clock.Wrong == 0, clock.Clock));
        Assert.True(report.Pairs > report.Events);
    }

    private static ClockJumpFault Jump(int node, int seconds) => new()
    {
        Start = TimeSpan.Zero,
        End = TimeSpan.FromHours(1),
        Nodes = [NodeId.Node(node)],
        Jump = TimeSpan.FromSeconds(seconds),
    };

    private static void Tell(EventOrder order, long number, TraceKind kind, int host, int peer, long message) => order.OnTrace(new TraceEntry(
        number, TimeSpan.FromSeconds(number), kind, NodeId.Node(host), peer == 0 ? default : NodeId.Node(peer), message,
        new TimerKey(new TimerKind("message"), 0)));
}
