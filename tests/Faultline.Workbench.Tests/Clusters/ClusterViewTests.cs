using Faultline.Model.Nodes;
using Faultline.Runtime.Control;
using Faultline.Systems;
using Faultline.Workbench.Clusters;

namespace Faultline.Workbench.Tests.Clusters;

/// <summary>The status of a cluster as shown to its operators.</summary>
public sealed class ClusterViewTests
{
    private static readonly NodeDetails Well = new() { CanServe = true };

    [Fact]
    public void A_cluster_that_is_well_gives_no_reason_to_speak() => Assert.Empty(View(Well, Well, Well).Findings);

    [Fact]
    public void A_cluster_cannot_serve_while_its_followers_still_count_on_a_dead_leader()
    {
        var view = View(Well, Well, Well);
        var dead = view.Nodes[0] with { Process = null, Status = null, Details = null };

        var electing = view with { Nodes = [dead, view.Nodes[1], view.Nodes[2]] };

        Assert.Equal((true, false), (view.CanServe, electing.CanServe));
        Assert.Contains("no leader yet", electing.Findings);
    }

    [Fact]
    public void A_missing_majority_is_named_with_the_nodes_to_start() => Assert.Equal(
        ["no majority: 1 of 3 nodes respond, and 2 must: start n2, n3"], View(new NodeDetails(), null, null).Findings);

    [Fact]
    public void A_node_that_is_down_is_named_although_the_others_serve() => Assert.Equal(
        ["n2 is down: `faultline cluster up` starts what is down"], View(Well, null, Well).Findings);

    [Fact]
    public void A_partition_is_shown_and_whether_it_leaves_a_majority()
    {
        NodeId[] others = [NodeId.Node(2), NodeId.Node(3)];
        var alone = new NodeDetails { Cut = others };
        var withoutOne = View(alone, null, new NodeDetails { Cut = [NodeId.Node(1)] });

        Assert.Equal(
            ["partition: n1 | n2, n3; `faultline cluster heal` ends it"],
            View(alone, Well with { Cut = [NodeId.Node(1)] }, Well with { Cut = [NodeId.Node(1)] }).Findings);
        Assert.Equal(
            [
                "partition: n1 | n2 | n3; `faultline cluster heal` ends it",
                "no majority: at most 1 of 3 nodes hear each other, and 2 must",
            ],
            View(alone, new NodeDetails { Cut = [NodeId.Node(1), NodeId.Node(3)] }, new NodeDetails { Cut = [NodeId.Node(1), NodeId.Node(2)] })
                .Findings);
        Assert.Equal(
            [
                "partition: n1 | n2, n3; `faultline cluster heal` ends it",
                "no majority: at most 1 of 3 nodes hear each other, and 2 must",
            ],
            (withoutOne with { Nodes = [withoutOne.Nodes[0], withoutOne.Nodes[1] with { Cut = [NodeId.Node(1)] }, withoutOne.Nodes[2]] }).Findings);
    }

    [Fact]
    public void What_a_node_waits_for_and_a_disk_that_takes_nothing_are_shown() => Assert.Equal(
        ["n1 waits for its data", "n2 does not accept writes: the disk is full", "n3 is catching up: it lacks 5,000 log entries"],
        View(Well with { Awaits = "its data" }, Well with { DiskTrouble = "the disk is full" }, Well with { Missing = 5000 }).Findings);

    /// <summary>On the operators' machine, no node can be started, and a dead one is only silent.</summary>
    [Fact]
    public void A_node_of_another_machine_that_does_not_answer_is_named_with_the_reason()
    {
        const string Silent =
            "does not respond at 10.0.0.1:7101 (Connection refused): check its machine, its service and the network";
        var (one, all) = (View(Well, null, Well), View(null, null, null));

        Assert.Equal([$"n2 {Silent}"], Elsewhere(one).Findings);
        Assert.Equal(
            ["no majority: 0 of 3 nodes respond, and 2 must: start n1, n2, n3",
            $"n1 {Silent}", $"n2 {Silent}", $"n3 {Silent}"],
            Elsewhere(all).Findings);

        static ClusterView Elsewhere(ClusterView view) => view with
        {
            Nodes = [.. view.Nodes.Select(static node => node with
            {
                Process = null, IsHere = false, Address = "10.0.0.1:7101", Silence = "Connection refused",
            })],
        };
    }

    [Fact]
    public void A_node_that_somebody_else_has_started_is_named()
    {
        var view = View(Well, Well, Well);

        var finding = Assert.Single((view with { Nodes = [view.Nodes[0] with { Process = null }, view.Nodes[1], view.Nodes[2]] }).Findings);

        Assert.Equal("n1 was started elsewhere: stop it there", finding);
    }

    private static ClusterView View(params NodeDetails?[] nodes)
    {
        var system = SystemCatalog.Find("kv-paxos")!;
        var leader = Array.FindIndex(nodes, static details => details is { CanServe: true });
        return new ClusterView(system, system.RealOptions(), [.. nodes.Select((details, index) =>
        {
            var node = NodeId.Node(index + 1);
            var status = details is null
                ? null
                : new NodeStatus(node, 0, index == leader, [], 0, 0, 0, 0, 0, 0, 0, 0, 0, default, 0);
            return new NodeView(node, details is null ? null : 100 + index, status, details);
        })]);
    }
}
