using Faultline.Model.Operations;
using Faultline.Systems.Paxos;
using Faultline.Systems.Sessions;

namespace Faultline.Systems.MultiPaxos;

/// <summary>Phase 2, for as long as one ballot leads: proposes, counts, sends again, and checks that it still has its quorum.</summary>
/// <remarks>The leader's own acceptor is one like the others: it gets the same messages, and its disk works while they travel.</remarks>
internal sealed class Leader
{
    /// <summary>The approximate memory used by a waiting read.</summary>
    public const long BytesOfRead = 96;

    private static readonly TimerKind HeartbeatTimer = new("heartbeat");
    private static readonly TimerKind GatherTimer = new("gather commands");

    /// <summary>The time after a reply within which most clients send their next request.</summary>
    private static readonly TimeSpan Return = TimeSpan.FromMilliseconds(1);

    private static readonly TimeSpan SendAgainAfter = TimeSpan.FromMilliseconds(100);

    private readonly ReplicaSettings _settings;
    private readonly Members _members;
    private readonly ReplicaLog _log;
    private readonly Learner _learner;
    private readonly IStateMachine _machine;
    private readonly SortedDictionary<long, Proposal> _inFlight = [];
    private readonly Queue<SessionCommand[]> _inherited;
    private readonly Queue<SessionCommand> _queue = new();
    private readonly Followers _followers;
    private readonly MemberChecks _checks;
    private readonly Deadlines _deadlines;
    private readonly int _place;
    private readonly long _openingSlot;
    private long _nextSlot;
    private SessionCommand? _change;
    private long _changeSlot;
    private NodeId _successor;
    private NodeId _failedSuccessor;
    private long _handingOverSince;
    private bool _handedOver;
    private long _hadEnoughAt;
    private long _bytesQueued;
    private long _bytesInFlight;
    private TimeSpan? _gathersFor;

    /// <summary>Begins to lead.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="settings">The settings.</param>
    /// <param name="members">The members, who elected it and stay the same as long as it leads.</param>
    /// <param name="releases">The operations that the members support.</param>
    /// <param name="ballot">The ballot that a quorum has promised.</param>
    /// <param name="promises">Their promises.</param>
    /// <param name="log">The log.</param>
    /// <param name="learner">Applies what is chosen.</param>
    /// <param name="machine">The state.</param>
    public Leader(
        NodeContext context, ReplicaSettings settings, Members members, MemberReleases releases, Ballot ballot,
        IReadOnlyCollection<PromiseReply> promises, ReplicaLog log, Learner learner, IStateMachine machine)
    {
        (_settings, _members, Ballot, _log, _learner, _machine) = (settings, members, ballot, log, learner, machine);
        _deadlines = new Deadlines(machine);
        _followers = new Followers(settings, members, log.CommitIndex);
        _checks = new MemberChecks(settings, members, log, _followers, releases);
        _place = members.All.Index().First(member => member.Item == context.Self).Index;
        _hadEnoughAt = context.Clock.GetTimestamp();
        Confirmation = new QuorumConfirmation(settings, members, ballot, context.Clock.GetTimestamp());
        _nextSlot = log.CommitIndex + 1;

        // One more no-op: once a slot of this ballot is chosen, everything chosen before is known here.
        _inherited = new([.. Phase1.Values(promises, log.CommitIndex, settings.Mistake == Mistake.AnyValue), []]);
        _openingSlot = log.CommitIndex + _inherited.Count;
        ProposeQueued(context);
        Reads = new LeaderReads(settings, log, machine, Confirmation, _openingSlot);
        Confirmation.SendRound(context, log.CommitIndex);
        context.SetTimer(HeartbeatTimer, settings.Heartbeat);
    }

    /// <summary>The ballot in which it leads.</summary>
    public Ballot Ballot { get; }

    /// <summary>The members that still support this leader.</summary>
    public QuorumConfirmation Confirmation { get; }

    /// <summary>The pending reads.</summary>
    public LeaderReads Reads { get; }

    /// <summary>Whether the members have changed, so that the next leader has to be elected by the new ones.</summary>
    public bool IsOver { get; private set; }

    /// <summary>The approximate memory used by waiting operations, in bytes; proposed ones are in the log.</summary>
    public long Bytes => _bytesQueued + (BytesOfRead * Reads.Waiting);

    /// <summary>Whether a timer is the leader's own.</summary>
    public static bool Owns(TimerKey timer) => timer.Kind == HeartbeatTimer || timer.Kind == GatherTimer;

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants()
    {
        var proposed = _nextSlot - 1 - _log.CommitIndex;
        Invariant.Holds(
            _inFlight.Count == proposed || _settings.Mistake == Mistake.SkippedGaps,
            $"every slot behind the commit index {_log.CommitIndex} is proposed: {_inFlight.Count} of {proposed} are");
        Invariant.Holds(
            _inFlight.Count > 0 || _bytesInFlight == 0, $"bytes in flight are the sum of the proposals: {_bytesInFlight} without any");
        Invariant.Holds(_queue.Count > 0 || _bytesQueued == 0, $"queued bytes are the sum of the commands: {_bytesQueued} without any");
    }

    /// <summary>A client asks for a command.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="command">The command.</param>
    /// <param name="shortage">The shortage because of which it is refused, unless it is applied already; none if it is accepted.</param>
    public void OnCommand(NodeContext context, SessionCommand command, Shortage shortage)
    {
        if (!_successor.IsNone)
        {
            context.Send(command.Client, new Redirect(command.Sequence, default));
            return;
        }

        // A command that is applied already is answered at once. An unknown session may only be not known here yet.
        if (command.Operation is not null && _settings.Mistake != Mistake.RepeatedRetry
            && _machine.IsSettled(command.Session, command.Sequence, out var answer) && answer is not SessionExpired)
        {
            if (answer is not null) context.Send(command.Client, answer);
            return;
        }

        if (_queue.Count >= _settings.MaxQueue) shortage = Shortage.Queue;
        if (shortage != Shortage.None)
        {
            context.Send(command.Client, new Busy(command.Sequence, shortage));
            return;
        }

        _queue.Enqueue(command);
        _bytesQueued += command.Bytes;
        if (_inFlight.Count == 0) Gather(context, TimeSpan.Zero);
        ProposeQueued(context);
    }

    public void OnAccepted(NodeContext context, NodeId from, Accepted accepted)
    {
        _followers.Observe(from, accepted.CommitIndex);
        if (!_members.IsVoter(from) && _settings.Mistake != Mistake.LearnersVote) return;
        if (accepted.Ballot != Ballot || !_inFlight.TryGetValue(accepted.Slot, out var proposal)) return;
        if (!proposal.AcceptedBy.Contains(from)) proposal.AcceptedBy.Add(from);
        CommitChosen(context);
        ProposeQueued(context);
        HandOver(context);
    }

    /// <summary>A follower has acknowledged a heartbeat.</summary>
    public void OnHeartbeatAck(NodeContext context, NodeId from, HeartbeatAck ack)
    {
        if (ack.Ballot != Ballot) return;
        _followers.OnAck(context, from, ack);
        Confirmation.OnAck(from, ack.Round);
        Invariant.Holds(
            !_handedOver || !Confirmation.HoldsLease(context) || _settings.Mistake == Mistake.KeptLease,
            $"a lease has one holder: ballot {Ballot} has handed over and still holds it");
        Reads.Answer(context);
        HandOver(context);
    }

    /// <summary>Time for the next heartbeat, or for the commands that were gathered.</summary>
    /// <returns>Whether it still leads: false where no quorum was heard of for an election timeout.</returns>
    public bool OnTimer(NodeContext context, TimerKey timer)
    {
        if (timer.Kind == GatherTimer)
        {
            _gathersFor = null;
            ProposeQueued(context);
            return true;
        }

        if (context.Clock.GetElapsedTime(Confirmation.ConfirmedAt) > _settings.ElectionTimeout) return false;
        if (!_successor.IsNone && context.Clock.GetElapsedTime(_handingOverSince) > _settings.ElectionTimeout)
            (_successor, _failedSuccessor) = (default, _successor);
        context.SetTimer(HeartbeatTimer, _settings.Heartbeat);
        Confirmation.SendRound(context, _log.CommitIndex);
        SendAgain(context);
        TransferIfDegraded(context);
        foreach (var operation in _deadlines.Due(context))
            OnCommand(context, new SessionCommand(context.Self, 0, 0, operation), ShortageOfQuorum(takesRoom: false));
        return true;
    }

    /// <summary>An operator wants to change the members.</summary>
    public void OnMemberOperation(NodeContext context, NodeId client, long sequence, MemberOperation operation)
    {
        // An earlier chosen value may have changed the members; and the client of the pending change gets its answer when that is made.
        if (!_successor.IsNone || _log.CommitIndex < _openingSlot || (_change?.Client, _change?.Sequence) == (client, sequence))
            context.Send(client, new Redirect(sequence, default));
        else if (_change is not null)
            context.Send(client, new MembersReply(sequence, new MembersRefused(MemberRefusal.UnderWay, default)));
        else if (operation is LeadMember { Node: var successor })
            OnLeadMember(context, client, sequence, successor);
        else if (_checks.Check(context, operation) is not { } result)
            context.Send(client, new Busy(sequence, Shortage.Members));
        else if (result is not MemberList next || next == _members.List)
            context.Send(client, new MembersReply(sequence, result));
        else
            _change = new SessionCommand(client, 0, sequence, new SetMembers(next));
        ProposeQueued(context);
    }

    /// <summary>
    /// An operator wants another node to lead. The operator repeats the request, and gets the answer from the new leader. If an attempt
    /// has just failed, it is refused: during another one, clients could not write again.
    /// </summary>
    private void OnLeadMember(NodeContext context, NodeId client, long sequence, NodeId successor)
    {
        var hasFailed = successor == _failedSuccessor && context.Clock.GetElapsedTime(_handingOverSince) < 3 * _settings.ElectionTimeout;
        var answer = hasFailed
            ? new MembersRefused(MemberRefusal.CannotLead, successor)
            : _checks.CheckSuccessor(context, successor);
        _failedSuccessor = default;
        if (answer is null) OnTransferRequest(context, successor);
        context.Send(client, answer is null ? new Redirect(sequence, default) : new MembersReply(sequence, answer));
    }

    /// <summary>Another node is to lead.</summary>
    public void OnTransferRequest(NodeContext context, NodeId successor)
    {
        if (successor == context.Self || !_members.IsVoter(successor)) return;
        _successor = successor;
        _handedOver = false;
        _handingOverSince = context.Clock.GetTimestamp();
        HandOver(context);
    }

    /// <summary>Cancels the leader's timers when its ballot is over.</summary>
    public static void Stop(NodeContext context)
    {
        context.CancelTimer(HeartbeatTimer);
        context.CancelTimer(GatherTimer);
    }

    /// <summary>
    /// Ends the leadership after a change of the members: tells the old and the new ones, and lets the waiting clients ask again.
    /// </summary>
    /// <returns>The most up-to-date voter other than this node.</returns>
    public NodeId End(NodeContext context)
    {
        var last = new Heartbeat(Ballot, Confirmation.SentRound, _log.CommitIndex);
        foreach (var (node, _, _) in _members.List.Members)
            if (node != context.Self)
                context.Send(node, last);
        foreach (var command in _queue) context.Send(command.Client, new Redirect(command.Sequence, default));
        Reads.End(context);
        return _followers.Furthest(_members.Voters.Where(node => node != context.Self));
    }

    /// <summary>Proposes queued operations. The bytes in flight are limited too, because the next leader has to be told all of
    /// them.</summary>
    /// <remarks>
    /// A change of the members is proposed when everything before it is chosen, and nothing behind it: who chooses the next slot
    /// is known only when the change is.
    /// </remarks>
    private void ProposeQueued(NodeContext context)
    {
        // A follower's commit index is heard of a round later: with a whole flow window in flight it would seem to lag.
        var window = Math.Max(1, _settings.FlowWindow / 3);
        while (!IsHeldUp && _inherited.Count > 0 && _inFlight.Count < window && _bytesInFlight < MessageBounds.Together)
            Propose(context, _inherited.Dequeue());
        if (IsHeldUp || _inherited.Count > 0) return;
        if (_change is not null)
        {
            if (_inFlight.Count == 0) Propose(context, [_change]);
            return;
        }

        if (_gathersFor is not null) return;
        while (_queue.Count > 0 && _nextSlot - _log.CommitIndex <= _settings.MaxPipeline && _bytesInFlight < MessageBounds.Together)
            Propose(context, NextBatch());
    }

    /// <summary>Takes the commands from the queue that go together in the next slot.</summary>
    private SessionCommand[] NextBatch()
    {
        Invariant.Holds(_nextSlot > _openingSlot, $"new commands follow all inherited values: slot {_nextSlot} of {_openingSlot}");
        var (count, bytes) = (0, 0L);
        foreach (var command in _queue)
        {
            if (count == _settings.MaxBatch || !MessageBounds.HaveRoom(bytes, command.Bytes)) break;
            bytes += command.Bytes;
            count++;
        }

        var batch = new SessionCommand[count];
        for (var i = 0; i < count; i++) batch[i] = _queue.Dequeue();
        _bytesQueued -= bytes;
        return batch;
    }

    /// <summary>
    /// Batching: where slots follow one another, commands wait for others that arrive at the same time, and for those of the clients that
    /// were just answered. Otherwise the clients would take turns, half of them in each slot.
    /// </summary>
    private void Gather(NodeContext context, TimeSpan time)
    {
        if (_settings.MaxPipeline > 1 || _gathersFor == time) return;
        _gathersFor = time;
        context.SetTimer(GatherTimer, time);
    }

    /// <summary>Whether nothing may be proposed, because a change of the members is in progress or complete.</summary>
    private bool IsHeldUp => IsOver || (_changeSlot > _log.CommitIndex && _settings.Mistake != Mistake.ManyChanges);

    private void Propose(NodeContext context, SessionCommand[] batch)
    {
        if (_settings.Mistake == Mistake.SkippedGaps && batch == Phase1.Gap)
        {
            _nextSlot++;
            return;
        }

        Invariant.Holds(_nextSlot > _log.CommitIndex, $"a chosen slot gets no proposal: slot {_nextSlot} of {_log.CommitIndex}");
        Invariant.Holds(!IsHeldUp, $"nothing is proposed behind a change of the members: slot {_nextSlot} after {_changeSlot}");
        var proposal = new Proposal(_nextSlot++, batch, context.Clock.GetTimestamp());
        _inFlight.Add(proposal.Slot, proposal);
        _bytesInFlight += proposal.Bytes;
        Send(context, proposal, again: false);
        if (batch is not [{ Operation: SetMembers change }]) return;
        _changeSlot = proposal.Slot;
        if (_settings.Mistake == Mistake.EarlyMembers) _members.Set(_changeSlot, change.Members);
    }

    private void Send(NodeContext context, Proposal proposal, bool again)
    {
        var accept = new Accept(Ballot, proposal.Slot, proposal.Batch, _log.CommitIndex);
        var isThrifty = _settings.Thrifty && !again;
        var others = isThrifty ? _members.Quorums.Phase2 - 1 : _members.All.Count - 1;

        // Thrifty leaders begin with the node after themselves, so that not all ask the same few.
        for (var i = 0; i < _members.All.Count; i++)
        {
            var place = (_place + i) % _members.All.Count;
            var node = _members.All[place];
            if (proposal.AcceptedBy.Contains(node) || (isThrifty && place >= _members.Voters.Count)) continue;

            // Proposals that it received wait for its disk. The others are sent when the disk works again.
            if (again && IsOfDisk(_followers.ShortageOf(node))) continue;
            if (node != context.Self)
            {
                // A follower that lags further will ask for what it lacks.
                if (others == 0 || !_followers.CanFollow(node, proposal.Slot)) continue;
                others--;
            }

            context.Send(node, accept);
        }
    }

    private void SendAgain(NodeContext context)
    {
        foreach (var proposal in _inFlight.Values)
        {
            if (context.Clock.GetElapsedTime(proposal.SentAt) < SendAgainAfter) continue;
            proposal.SentAt = context.Clock.GetTimestamp();
            Send(context, proposal, again: true);
        }
    }

    private void CommitChosen(NodeContext context)
    {
        while (_inFlight.TryGetValue(_log.CommitIndex + 1, out var proposal)
            && proposal.AcceptedBy.Count >= _members.Quorums.Phase2)
        {
            // The value is chosen; it can be applied once this node's own acceptor has it too.
            if (_log.Find(proposal.Slot)?.Accepted.Ballot != Ballot) break;
            _inFlight.Remove(proposal.Slot);
            _bytesInFlight -= proposal.Bytes;
            Invariant.Holds(_bytesInFlight >= 0, $"bytes in flight are the sum of the proposals: {_bytesInFlight}");
            _learner.Commit(context);
            if (proposal.Batch.Length > 0) Gather(context, Return);
            if (proposal.Slot == _changeSlot) OnMembersChanged(context);
        }

        Reads.Answer(context);
    }

    /// <summary>Applies a change of members. The operator repeats the request and gets the answer when enough new members know the
    /// change.</summary>
    private void OnMembersChanged(NodeContext context)
    {
        Invariant.Holds(
            _inFlight.Count == 0 || _settings.Mistake == Mistake.ManyChanges,
            $"former members choose nothing behind their change: {_inFlight.Count} slots follow {_changeSlot}");
        if (_change is { } change) context.Send(change.Client, new Redirect(change.Sequence, default));
        _change = null;
        IsOver = _settings.Mistake is not (Mistake.EarlyMembers or Mistake.ManyChanges);
    }

    /// <summary>
    /// The shortage of so many voters that the rest is no quorum: commands would have to wait for a disk, or end nodes that lack memory.
    /// </summary>
    /// <param name="takesRoom">Whether it is a command that adds to the state, which takes memory.</param>
    public Shortage ShortageOfQuorum(bool takesRoom)
    {
        var (able, first) = (0, Shortage.None);
        foreach (var node in _members.Voters)
        {
            var shortage = _followers.ShortageOf(node);
            if (shortage == Shortage.None || (!takesRoom && !IsOfDisk(shortage))) able++;
            else if (first == Shortage.None || shortage < first) first = shortage;
        }

        return able >= _members.Quorums.Phase2 ? Shortage.None : first;
    }

    /// <summary>
    /// Hands over to the most up-to-date other voter if this node's disk has failed, or its memory has been short, for an election timeout,
    /// and enough others are able to elect another leader and to choose values under it. If they are not, a leader that can only read is
    /// better than none.
    /// </summary>
    private void TransferIfDegraded(NodeContext context)
    {
        if (_followers.ShortageOf(context.Self) == Shortage.None)
        {
            _hadEnoughAt = context.Clock.GetTimestamp();
            return;
        }

        if (!_successor.IsNone || context.Clock.GetElapsedTime(_hadEnoughAt) < _settings.ElectionTimeout) return;
        NodeId[] able = [.. _members.Voters.Where(node => _followers.ShortageOf(node) == Shortage.None)];
        if (able.Length >= _members.Quorums.Rejoin) OnTransferRequest(context, _followers.Furthest(able));
    }

    private static bool IsOfDisk(Shortage shortage) => shortage is Shortage.DiskFull or Shortage.DiskFailing;

    /// <summary>Hands over once the successor has everything: first it gives its lease up, then it sends the word.</summary>
    private void HandOver(NodeContext context)
    {
        if (_successor.IsNone || _handedOver || IsHeldUp || _inFlight.Count + _inherited.Count + _queue.Count > 0) return;
        if (_change is not null || !_followers.Knows(_successor, _log.CommitIndex)) return;
        Invariant.Holds(
            _log.CommitIndex >= _openingSlot,
            $"a leader hands over only what it knows: ballot {Ballot} has not reached its opening slot {_openingSlot}");
        _handedOver = true;
        if (_settings.Mistake != Mistake.KeptLease) Confirmation.GiveLeaseUp();
        context.Send(_successor, new TimeoutNow(Ballot));
    }

    private sealed class Proposal(long slot, SessionCommand[] batch, long sentAt)
    {
        public long Slot { get; } = slot;

        public SessionCommand[] Batch { get; } = batch;

        public long Bytes { get; } = SessionCommand.BytesOf(batch);

        public long SentAt { get; set; } = sentAt;

        public List<NodeId> AcceptedBy { get; } = [];
    }
}
