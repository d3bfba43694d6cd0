using Faultline.Model.Operations;
using Faultline.Systems.Paxos;

namespace Faultline.Systems.MultiPaxos;

/// <summary>Elections: the election timeout, the pre-vote and phase 1.</summary>
/// <remarks>
/// The pre-vote asks whether an election could succeed before it raises any ballot, so a node that was cut off does not depose a working
/// leader when it comes back (Ongaro 2014, section 9.6). Together with the leader's own check of its quorum, this keeps one-way and partial
/// partitions from causing endless changes of leader.
/// </remarks>
internal sealed class Elector(ReplicaSettings settings, Members members, Acceptor acceptor, ReplicaLog log)
{
    private static readonly TimerKind Timeout = new("election timeout");

    private readonly SortedDictionary<NodeId, PromiseReply?> _votes = [];
    private readonly SortedDictionary<NodeId, PromisePart> _parts = [];
    private Stage _stage;
    private Ballot _ballot;
    private Ballot _transferredFrom;
    private Ballot _highest;
    private long _votersSince;
    private long? _lastContact;

    private enum Stage
    {
        Idle,
        PreVote,
        Phase1,
    }

    /// <summary>The ballot of the leader that was last heard of; none before the first.</summary>
    public Ballot LeaderBallot { get; private set; }

    /// <summary>The presumed leader, or none if nothing was heard for too long.</summary>
    public NodeId Leader(NodeContext context) => HasLeader(context) ? LeaderBallot.Node : default;

    /// <summary>The time for which the leader may stay silent before this node is ready to replace it.</summary>
    public TimeSpan PatienceLeft(LocalClock clock) =>
        _lastContact is { } at ? settings.ElectionTimeout - clock.GetElapsedTime(at) : TimeSpan.Zero;

    /// <summary>The node takes part from now on.</summary>
    public void Start(NodeContext context)
    {
        _highest = acceptor.Promised;
        ResetTimeout(context);
    }

    /// <summary>Whether a timer is the elector's own.</summary>
    public static bool Owns(TimerKey timer) => timer.Kind == Timeout;

    /// <summary>The leader of a ballot was heard of.</summary>
    public void OnLeader(NodeContext context, Ballot ballot)
    {
        LeaderBallot = ballot;
        _lastContact = context.Clock.GetTimestamp();
        if (_stage != Stage.Idle && _ballot <= ballot) _stage = Stage.Idle;
    }

    /// <summary>Handles the election timeout: stands for election unless a leader was heard from in the meantime.</summary>
    public void OnTimeout(NodeContext context, bool leads)
    {
        ResetTimeout(context);
        if (leads || HasLeader(context)) return;
        switch (members.List.RoleOf(context.Self))
        {
            case MemberRole.Voter:
                AskForPreVotes(context);
                break;
            case MemberRole.Learner:
                // It may have been removed while it was cut off: whoever answers says how far the log is.
                SendToVoters(context, new PreVote(_highest.Next(context.Self), log.CommitIndex));
                break;
        }
    }

    /// <summary>Asks whether an election could succeed. Whose own promise would not become durable cannot win one.</summary>
    public void AskForPreVotes(NodeContext context)
    {
        if (!acceptor.CanWrite || !members.IsVoter(context.Self)) return;
        Begin(Stage.PreVote, context);
        SendToVoters(context, new PreVote(_ballot, log.CommitIndex));
    }

    /// <summary>Phase 1a. A leader that hands over names its ballot, so that its followers may promise despite their leases.</summary>
    public void Prepare(NodeContext context, Ballot transferredFrom = default)
    {
        Begin(Stage.Phase1, context);
        _transferredFrom = transferredFrom;
        SendToVoters(context, new Prepare(_ballot, log.CommitIndex + 1, transferredFrom));
    }

    /// <summary>Answers a pre-vote.</summary>
    /// <remarks>A removed node is not elected, and learns from the answer that it has to catch up.</remarks>
    public void OnPreVote(NodeContext context, NodeId from, PreVote question, bool leads)
    {
        var standsByAnother = (leads || HasLeader(context)) && LeaderBallot.Node != from;
        var canBeTold = question.CommitIndex >= log.CommitIndex || log.CanTell(question.CommitIndex + 1);
        var granted = !standsByAnother && canBeTold && !members.IsRemoved(from) && acceptor.WouldPromise(context, question.Ballot);
        context.Send(from, new PreVoteReply(question.Ballot, granted, acceptor.Promised, log.CommitIndex));
    }

    /// <summary>An answer to the pre-vote; a quorum of them starts phase 1.</summary>
    public void OnPreVoteReply(NodeContext context, NodeId from, PreVoteReply reply)
    {
        Observe(reply.Promised);
        if (!reply.Granted || !Counts(Stage.PreVote, reply.Ballot, from)) return;
        _votes[from] = null;
        if (_votes.Count >= members.Quorums.Phase1) Prepare(context);
    }

    /// <summary>Handles a part of a long promise, and requests the next.</summary>
    public void OnPromisePart(NodeContext context, NodeId from, PromisePart part)
    {
        if (!Counts(Stage.Phase1, part.Ballot, from) || part.Accepted is not [.., var last]) return;
        if (_parts.TryGetValue(from, out var known))
        {
            if (!IsOfOneLife(from, known.Lives, part.Lives) || known.Accepted[^1].Slot >= last.Slot) return;
            part = part with { Accepted = [.. known.Accepted, .. part.Accepted] };
        }

        _parts[from] = part;
        ResetTimeout(context);
        context.Send(from, new Prepare(_ballot, last.Slot + 1, _transferredFrom));
    }

    /// <summary>Restarts the election timeout, for example because phase 1 is making progress, here or at another candidate.</summary>
    public void ResetTimeout(NodeContext context) => context.SetTimer(
        Timeout, context.Random.Between(settings.ElectionTimeout, settings.ElectionTimeout + settings.ElectionTimeout));

    /// <summary>A promise has come.</summary>
    /// <returns>The promises that count, once they are a quorum with this node's own among them; else null.</returns>
    public IReadOnlyCollection<PromiseReply>? OnPromise(NodeContext context, NodeId from, PromiseReply promise)
    {
        if (!Counts(Stage.Phase1, promise.Ballot, from)) return null;
        if (_votes.GetValueOrDefault(from) is { } earlier && Lives.Of(earlier.Lives, from) > Lives.Of(promise.Lives, from)) return null;
        if (_parts.TryGetValue(from, out var part))
        {
            // A node that has begun another life since may have accepted more values for the slots in the earlier parts.
            if (!IsOfOneLife(from, part.Lives, promise.Lives)) return null;
            promise = promise with { Accepted = [.. part.Accepted, .. promise.Accepted] };
        }

        _votes[from] = promise;

        // "Paxos Made Simple", section 2.5: a proposer remembers in stable storage the ballots that it has used. Its own promise,
        // durable before it arrives, is that memory; the others' would not tell it where quorums of elections do not meet.
        if (_votes.Count < members.Quorums.Phase1 || !_votes.ContainsKey(context.Self)) return null;
        var counting = Lives.Counting(_votes, static vote => vote!.Lives);
        if (counting.Count < members.Quorums.Phase1) return null;
        Invariant.Holds(
            counting.Count + members.Quorums.Phase2 > members.Voters.Count,
            $"a new leader has heard from each quorum that may have chosen: {counting.Count} of {members.Voters.Count} voters");
        _stage = Stage.Idle;
        return [.. counting.Select(static vote => vote.Value!)];
    }

    /// <summary>A ballot is in use somewhere: the next one of ours is above it.</summary>
    public void Observe(Ballot ballot) => _highest = Ballot.Max(_highest, ballot);

    private bool HasLeader(NodeContext context) => PatienceLeft(context.Clock) > TimeSpan.Zero;

    /// <summary>Whether an answer counts: it belongs to the current stage and ballot, and comes from a voter.</summary>
    private bool Counts(Stage stage, Ballot ballot, NodeId from) =>
        _stage == stage && (ballot == _ballot || settings.Mistake == Mistake.LateVotes)
        && members.ChangedAt == _votersSince && members.IsVoter(from);

    private void Begin(Stage stage, NodeContext context)
    {
        Invariant.Holds(!acceptor.IsRejoining, $"a node that has forgotten its ballots is no candidate: it begins {stage}");
        Observe(acceptor.Promised);
        (_stage, _votersSince) = (stage, members.ChangedAt);
        _ballot = _highest.Next(context.Self);
        Invariant.Holds(_ballot > acceptor.Promised, $"a candidate's ballot is above its own promise: {_ballot} after {acceptor.Promised}");
        if (stage == Stage.Phase1) _highest = _ballot;
        _votes.Clear();
        _parts.Clear();
        ResetTimeout(context);
    }

    private static bool IsOfOneLife(NodeId node, Ballot[] lives, Ballot[] others) => Lives.Of(lives, node) == Lives.Of(others, node);

    private void SendToVoters(NodeContext context, PaxosMessage message)
    {
        foreach (var node in members.Voters) context.Send(node, message);
    }
}
