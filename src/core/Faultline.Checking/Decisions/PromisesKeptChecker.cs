using Faultline.Checking.Verdicts;

namespace Faultline.Checking.Decisions;

/// <summary>Checks that no acceptor breaks a promise, even after a restart.</summary>
/// <remarks>
/// An acceptor that lost its promises in a power loss cannot detect this itself. Quorums often hide the violation from clients, but it is
/// a violation all the same. A node that reports the loss and rejoins (<see cref="NodeEventKind.Rejoined"/>) is bound only by its new
/// promises.
/// </remarks>
/// <param name="most">The maximum number of promises to remember, one per node and instance. Default: 1,048,576.</param>
public sealed class PromisesKeptChecker(int most = 1 << 20) : INodeEventChecker
{
    private readonly Dictionary<(int Node, long Instance), (ulong Ballot, TimeSpan Time)> _promised = [];
    private readonly Finding _finding = new();
    private long _acceptances;
    private long _forgotten;

    /// <inheritdoc />
    public void Observe(NodeId node, TimeSpan time, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind == NodeEventKind.Promised) OnPromised(node, time, nodeEvent);
        else if (nodeEvent.Kind == NodeEventKind.Accepted) OnAccepted(node, time, nodeEvent);
        else if (nodeEvent.Kind == NodeEventKind.Rejoined) OnRejoined(node, time, nodeEvent);
    }

    /// <inheritdoc />
    public CheckResult Conclude(History history) => _finding.Conclude(
        _forgotten == 0 ? null :
            $"{Figures.Count(_forgotten, "promise")} exceeded the maximum of {Figures.Count(most)} to remember and could not be checked",
        $"{Figures.Count(_acceptances, "acceptance")}, none below a promise");

    private void OnPromised(NodeId node, TimeSpan time, in NodeEvent nodeEvent)
    {
        var key = (node.Number, nodeEvent.Index);
        if (_promised.TryGetValue(key, out var known))
        {
            if (nodeEvent.Digest > known.Ballot) _promised[key] = (nodeEvent.Digest, time);
        }
        else if (_promised.Count < most)
        {
            _promised.Add(key, (nodeEvent.Digest, time));
        }
        else
        {
            _forgotten++;
        }
    }

    /// <summary>Discards the earlier promises of a node that lost its state. Only promises made while it rejoined still bind it.</summary>
    private void OnRejoined(NodeId node, TimeSpan time, in NodeEvent nodeEvent)
    {
        foreach (var key in _promised.Keys.Where(key => key.Node == node.Number).ToArray())
            _promised[key] = (nodeEvent.Digest, time);
    }

    private void OnAccepted(NodeId node, TimeSpan time, in NodeEvent nodeEvent)
    {
        _acceptances++;
        if (!_promised.TryGetValue((node.Number, nodeEvent.Index), out var promised) || nodeEvent.Digest >= promised.Ballot) return;
        _finding.Add(time, !_finding.IsFirst ? null :
            $"{node} accepted in ballot {NodeEvent.NameOfBallot(nodeEvent.Digest)} at {Words.Seconds(time)}, although it had promised "
            + $"ballot {NodeEvent.NameOfBallot(promised.Ballot)} at {Words.Seconds(promised.Time)}");
    }
}
