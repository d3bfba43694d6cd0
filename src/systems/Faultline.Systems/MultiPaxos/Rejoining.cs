using Faultline.Systems.Journals;
using Faultline.Systems.Paxos;

namespace Faultline.Systems.MultiPaxos;

/// <summary>Recovers a replica's lost memory from the others. Until then it only learns, and does not take part.</summary>
/// <remarks>
/// <para>
/// 1. It asks for the promises and the progress of the others, which changes nothing, and catches up. 2. It begins a new life in a ballot
/// above all of these: enough others promise it, and report the values that they have accepted. 3. It adopts the value of the highest
/// ballot for each slot, and when all of this is durable it is an acceptor like any other. Nodes that have lost their memory themselves do
/// not answer.
/// </para>
/// <para>
/// Enough means as many as intersect every quorum without this node in it, so every value that its lost votes helped to choose is among the
/// answers. The argument is in docs/decisions/0011-rejoining.md.
/// </para>
/// </remarks>
internal sealed class Rejoining(
    ReplicaSettings settings, Members members, Journal<JournalRecord> journal, ReplicaLog log, Acceptor acceptor, Learner learner)
{
    /// <summary>The number of missing slots that can still be fetched after the others have promised.</summary>
    private const int Near = 64;

    private static readonly TimerKind AskAgain = new("rejoin");

    private readonly SortedDictionary<NodeId, PreVoteReply> _others = [];
    private readonly SortedDictionary<NodeId, RejoinReply> _replies = [];
    private Ballot _highest;
    private Ballot _ballot;
    private long _attempt;
    private long _regainedAt;

    public static bool Owns(TimerKey timer) => timer.Kind == AskAgain;

    /// <summary>Whether everything is regained and durable.</summary>
    public bool IsDone => _regainedAt > 0 && journal.Durable >= _regainedAt;

    /// <summary>Describes how many answers are needed and which ones have arrived.</summary>
    public string Awaits
    {
        get
        {
            var heard = _ballot == Ballot.None ? string.Join(", ", _others.Keys) : string.Join(", ", _replies.Keys);
            return $"its data, which it has lost: {members.Quorums.Rejoin} other nodes must send it, and " + (heard.Length > 0
                ? $"{heard} answered so far"
                : "none has answered; if they all wait for their data, restore a backup with `faultline cluster restore`");
        }
    }

    /// <summary>Begins, or begins again.</summary>
    public void Start(NodeContext context)
    {
        _highest = acceptor.Promised;
        ProbeVoters(context);
    }

    /// <summary>No end was reached in time: messages were lost, or there were not enough others.</summary>
    public void OnTimer(NodeContext context)
    {
        if (_regainedAt == 0 && !members.IsRemoved(context.Self)) ProbeVoters(context);
    }

    /// <summary>Handles a refusal: another node has promised a higher ballot than the requested one.</summary>
    public void OnNack(NodeContext context, Nack nack)
    {
        Observe(nack.Promised);
        if (_regainedAt == 0 && nack.Ballot == _ballot) context.SetTimer(AskAgain, settings.Heartbeat);
    }

    /// <summary>A ballot is in use somewhere.</summary>
    public void Observe(Ballot ballot) => _highest = Ballot.Max(_highest, ballot);

    /// <summary>Handles a node's promise and progress.</summary>
    public void OnPreVoteReply(NodeContext context, NodeId from, PreVoteReply reply)
    {
        Observe(reply.Promised);
        if (from == context.Self) return;
        _others[from] = reply;
        Continue(context);
    }

    /// <summary>Handles a node's new promise, with the values that it has accepted.</summary>
    public void OnReply(NodeContext context, NodeId from, RejoinReply reply)
    {
        Observe(reply.Ballot);
        if (reply.Ballot != _ballot || reply.Attempt != _attempt) return;
        _replies[from] = reply;
        Continue(context);
    }

    /// <summary>Takes the next step if possible: catches up, asks for promises, or adopts the values in the answers.</summary>
    public void Continue(NodeContext context)
    {
        if (_regainedAt > 0 || members.IsRemoved(context.Self)) return;
        var others = OfVoters(_others);
        if (others.Count < members.Quorums.Rejoin) return;
        if (_ballot == Ballot.None)
        {
            if (IsBehind(context, others.Select(static other => (other.Key, other.Value.CommitIndex)), Near)) return;
            Observe(_ballot = _highest.Next(context.Self));
            _attempt = context.Random.Below(long.MaxValue) + 1;
            context.Broadcast(members.Voters, new Rejoin(_ballot, _attempt));
            return;
        }

        var replies = Lives.Counting(OfVoters(_replies), static reply => reply.Lives);
        if (replies.Count < members.Quorums.Rejoin) return;
        if (IsBehind(context, replies.Select(static reply => (reply.Key, reply.Value.CommitIndex)), 0)) return;

        // If the members may have changed, the required answers are not known yet: a leader decides that, and the rejoining starts again.
        if (log.CommitIndex < members.ChangedAt) return;
        if (replies.Any(reply => reply.Value.Accepted.Any(entry => entry.Slot > log.CommitIndex && entry.ChangesMembers))) return;
        Invariant.Holds(
            replies.Count + Math.Min(members.Quorums.Phase1, members.Quorums.Phase2) > members.Voters.Count,
            $"a node recovers from a member of each quorum that it voted in: {replies.Count} of {members.Voters.Count} voters");
        acceptor.Regain(context.Self, _ballot, replies.Select(static reply => reply.Value));
        _regainedAt = learner.RewriteJournal(context);
        context.CancelTimer(AskAgain);
    }

    /// <summary>Asks the others from the beginning: a ballot that did not get enough promises is given up.</summary>
    private void ProbeVoters(NodeContext context)
    {
        _others.Clear();
        _replies.Clear();
        _ballot = Ballot.None;
        context.Broadcast(members.Voters, new PreVote(_highest.Next(context.Self), log.CommitIndex));
        context.SetTimer(
            AskAgain, context.Random.Between(settings.ElectionTimeout, settings.ElectionTimeout + settings.ElectionTimeout));
    }

    private List<KeyValuePair<NodeId, TAnswer>> OfVoters<TAnswer>(SortedDictionary<NodeId, TAnswer> answers) =>
        [.. answers.Where(answer => members.IsVoter(answer.Key))];

    private bool IsBehind(NodeContext context, IEnumerable<(NodeId Node, long CommitIndex)> others, long most)
    {
        var furthest = others.MaxBy(static other => other.CommitIndex);
        if (log.CommitIndex + most >= furthest.CommitIndex) return false;
        learner.AskFor(context, furthest.Node);
        return true;
    }
}
