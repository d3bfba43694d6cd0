using Faultline.Model.Nodes;

namespace Faultline.Exploring.Tests;

/// <summary>There are as many states as Stateright finds in the same model, where nothing is left out.</summary>
public sealed class OtherCheckersTests
{
    /// <summary>The example <c>paxos check</c> of Stateright 0.31 prints the same numbers.</summary>
    [Theory]
    [InlineData(1, 265)]
    [InlineData(2, 16_668)]
    public void Single_decree_Paxos_has_as_many_states_as_in_Stateright(int clients, int states) =>
        Assert.Equal(states, Explore(clients).States);

    /// <summary>Large enough to compare the speed of the two: see the benchmarks.</summary>
    [Fact, Slow]
    public void Three_clients_of_single_decree_Paxos_are_explored() => Assert.Equal(1_194_428, Explore(clients: 3).States);

    /// <summary>
    /// The example <c>2pc</c> of Stateright pins the same numbers. Its messages stay in a set forever, and ours arrive once, so what counts
    /// here is how many different states all nodes have together: they decide which messages were sent. Guarantees see them all, although
    /// the participants are interchangeable.
    /// </summary>
    [Theory, Slow]
    [InlineData(3, 288)]
    [InlineData(5, 8_832)]
    public void Two_phase_commit_has_as_many_states_as_in_Stateright(int participants, int states)
    {
        var manager = NodeId.Node(participants + 1);
        NodeId[] nodes = [.. Enumerable.Range(1, participants).Select(NodeId.Node)];
        var seen = new HashSet<string>();

        var result = StateExplorer.Explore(
            new SmallCase
            {
                Hosts = [.. nodes, manager],
                CreateNode = id => id == manager ? new TransactionManager(nodes) : new Participant(manager),
                Timers = participants + 1,
                Constants = [nodes],
                Guarantees = [new NodeGuarantee("consistent", state =>
                {
                    seen.Add(string.Join(' ', state.Nodes.Values));
                    var ends = state.Nodes.Values.OfType<Participant>().Select(static node => node.State).ToHashSet();
                    return ends.IsSupersetOf(["committed", "aborted"]) ? "one has committed and another one has aborted" : null;
                })],
            },
            cancellation: TestContext.Current.CancellationToken);

        Assert.Null(result.Violation);
        Assert.Equal(states, seen.Count);
        Assert.Equal([nodes], result.Interchangeable);
    }

    private static ExplorationResult Explore(int clients)
    {
        const int servers = 3;
        NodeId[] asking = [.. Enumerable.Range(1, clients).Select(NodeId.Client)];
        return StateExplorer.Explore(
            new SmallCase
            {
                Hosts = [.. Enumerable.Range(1, servers).Select(NodeId.Node), .. asking],
                CreateNode = id => id.IsClient
                    ? new SingleDecreeClient(Array.IndexOf(asking, id) + 1, servers)
                    : new SingleDecreeServer(id.Number, servers),
                SwapsNames = false,

                // Stateright ignores messages that change nothing too. A guarantee of nodes needs all other states.
                Guarantees = [new NodeGuarantee("any", static _ => null)],
            },
            cancellation: TestContext.Current.CancellationToken);
    }
}
