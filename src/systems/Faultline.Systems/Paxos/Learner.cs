namespace Faultline.Systems.Paxos;

/// <summary>The learner of one instance: a value is chosen once a quorum has accepted it in one ballot.</summary>
/// <param name="quorum">The number of acceptors in a quorum.</param>
internal sealed class Learner(int quorum)
{
    private readonly SortedDictionary<Ballot, SortedSet<NodeId>> _acceptedBy = [];

    /// <summary>The chosen value; null if it is not known yet.</summary>
    public string? Chosen { get; private set; }

    /// <summary>Handles an acceptor's message that it has accepted a value.</summary>
    /// <returns>True if the chosen value has just become known.</returns>
    public bool OnAccepted(NodeId from, Accepted accepted)
    {
        if (Chosen is not null) return false;
        if (!_acceptedBy.TryGetValue(accepted.Ballot, out var nodes)) _acceptedBy.Add(accepted.Ballot, nodes = []);
        nodes.Add(from);
        if (nodes.Count < quorum) return false;
        Invariant.Holds(nodes.Count == quorum, $"a value is learned with the vote that completes its quorum: {nodes.Count} of {quorum}");
        Chosen = accepted.Value;
        _acceptedBy.Clear();
        return true;
    }
}
