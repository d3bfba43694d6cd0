using Faultline.Systems.Journals;
using Faultline.Systems.Paxos;
using Faultline.Systems.Sessions;

namespace Faultline.Systems.MultiPaxos;

/// <summary>The acceptor's state: the promises and accepted values of this node, which are durable before they are sent.</summary>
/// <remarks>Lamport, "Paxos Made Simple" (2001), section 2.2, P1a: an acceptor accepts unless it has promised a higher ballot.</remarks>
internal sealed class Acceptor(ReplicaSettings settings, Members members, Journal<JournalRecord> journal, ReplicaLog log)
{
    private readonly PerNode<Ballot> _lives = new(members.HighestNumber);
    private readonly PerNode<long> _attempts = new(members.HighestNumber);
    private Ballot _promisedBefore;
    private Ballot _leaseBallot;
    private long _leaseEnds;

    /// <summary>The end of the leases that were granted to other leaders before.</summary>
    private long _earlierLeasesEnd = long.MinValue;

    /// <summary>No ballot below this one is accepted any more.</summary>
    public Ballot Promised { get; private set; }

    /// <summary>Whether the node has lost something that it had made durable, and has not regained it: it must not vote.</summary>
    public bool IsRejoining { get; private set; }

    /// <summary>Whether new promises and acceptances will become durable, as far as the disk has shown.</summary>
    public bool CanWrite => journal.Shortage == Shortage.None;

    /// <summary>
    /// The commit index that others may rely on: it includes a change of the members only if this node would still know after a power loss
    /// that the change was chosen.
    /// </summary>
    public long KnownIndex => journal.Durable >= members.RecordedAt ? log.CommitIndex : members.ChangedAt - 1;

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants()
    {
        Invariant.Holds(Promised >= _promisedBefore, $"a promise never falls: ballot {Promised} after {_promisedBefore}");
        _promisedBefore = Promised;
    }

    /// <summary>Restores the state from the journal.</summary>
    /// <returns>
    /// The slot up to which every value was known to be chosen; zero if the journal is damaged, or was and may lack a chosen value.
    /// </returns>
    public long Recover(NodeContext context, Recovered<JournalRecord> recovered)
    {
        var chosen = 0L;
        foreach (var record in recovered.Records)
        {
            switch (record)
            {
                case Promised promise:
                    Promised = Ballot.Max(Promised, promise.Ballot);
                    break;
                case AcceptedRecord { Entry: var entry } when settings.Mistake != Mistake.ForgottenAccepted:
                    Recover(entry);
                    break;
                case AcceptanceRecord { Entry: var entry } acceptance when settings.Mistake != Mistake.ForgottenAccepted:
                    Recover(entry);
                    chosen = Math.Max(chosen, acceptance.CommitIndex);
                    break;
                case MembersRecord known:
                    chosen = Math.Max(chosen, known.Index);
                    break;
                case RejoinedRecord rejoined:
                    BeginLife(rejoined.Node, rejoined.Ballot);
                    break;
                case RejoiningRecord:
                    Forget();
                    break;
            }
        }

        if (recovered.Damage is not null && settings.Mistake != Mistake.Amnesia) Forget();

        // A lease granted before the crash is still binding, but its holder is forgotten: wait until it must have ended.
        if (settings.Reads == ReadMode.Lease) _leaseEnds = context.Clock.GetTimestamp() + settings.Lease.Ticks;
        return recovered.Damage is null && !IsRejoining ? chosen : 0;
    }

    /// <summary>Whether a promise of this ballot would be given now, and could be kept.</summary>
    public bool WouldPromise(NodeContext context, Ballot ballot, Ballot transferredFrom = default) =>
        ballot > Promised && CanWrite && !IsLeased(context, ballot, transferredFrom);

    /// <summary>Phase 1b. Does not answer if a lease forbids the promise, or if the candidate has to catch up first.</summary>
    /// <returns>Whether the answer is only a part, so that the candidate needs more time.</returns>
    public bool OnPrepare(NodeContext context, NodeId from, Prepare prepare)
    {
        Invariant.Holds(!IsRejoining, $"a node that has forgotten its votes promises nothing: ballot {prepare.Ballot}");
        if (prepare.Ballot < Promised)
        {
            context.Send(from, new Nack(prepare.Ballot, Promised));
            return false;
        }

        if (!log.CanTell(prepare.FromSlot) || IsLeased(context, prepare.Ballot, prepare.TransferredFrom)) return false;
        Promise(context, prepare.Ballot);

        // From here on nothing below the ballot is accepted, so what is reported stays true until the message leaves.
        var accepted = log.From(prepare.FromSlot, settings.LongestMessage);
        var isPart = accepted is [.., var last] && last.Slot < log.LastSlot;
        PaxosMessage reply = isPart
            ? new PromisePart(prepare.Ballot, accepted, [.. _lives.Values])
            : new PromiseReply(prepare.Ballot, accepted, [.. _lives.Values]);
        var position = settings.Mistake == Mistake.UnsyncedPromise ? 0 : journal.Appended;
        journal.SendWhenDurable(context, position, from, reply, Event(NodeEventKind.Promised, prepare.Ballot));
        return isPart;
    }

    /// <summary>
    /// Phase 1b for a node that has lost its memory. It is not elected by it, so no lease forbids it; and a ballot begins one life only, so
    /// the same one is promised again only to the same attempt.
    /// </summary>
    public void OnRejoin(NodeContext context, NodeId from, Rejoin rejoin)
    {
        Invariant.Holds(!IsRejoining, $"a node that has forgotten its votes helps no other to recover: {from} asks");
        ref var attempt = ref _attempts[from];
        var isAskedAgain = rejoin.Ballot == Promised && rejoin.Attempt == attempt;
        if (rejoin.Ballot <= Promised && !isAskedAgain)
        {
            context.Send(from, new Nack(rejoin.Ballot, Promised));
            return;
        }

        // There are more undecided slots than fit into one message. The others can elect a leader that decides them, which leaves fewer.
        var accepted = log.From(log.CommitIndex + 1, settings.LongestMessage);
        if (accepted is [.., var last] && last.Slot < log.LastSlot) return;
        attempt = rejoin.Attempt;
        if (!isAskedAgain)
        {
            Promise(context, rejoin.Ballot);
            BeginLife(from, rejoin.Ballot);
            journal.Append(context, new RejoinedRecord(from, rejoin.Ballot));
        }

        var reply = new RejoinReply(rejoin.Ballot, rejoin.Attempt, log.CommitIndex, accepted, [.. _lives.Values]);
        journal.SendWhenDurable(context, journal.Appended, from, reply, Event(NodeEventKind.Promised, rejoin.Ballot));
    }

    /// <summary>Whether others know of a later life of this node: its votes do not count, and it has to begin another.</summary>
    public bool IsOutlived(NodeId self, Ballot[] lives) => Lives.Of(lives, self) > _lives[self];

    /// <summary>Marks the node as one that has lost its memory.</summary>
    public void Forget() => IsRejoining = true;

    /// <summary>Restores the promises and values that the node may have forgotten, from the answers to its <see cref="Rejoin"/>.</summary>
    public void Regain(NodeId self, Ballot ballot, IEnumerable<RejoinReply> replies)
    {
        Invariant.Holds(IsRejoining, $"only a node that has forgotten its votes adopts those of others: ballot {ballot}");
        Invariant.Holds(ballot > Promised, $"a new life begins above all earlier promises: ballot {ballot} after {Promised}");
        Promised = ballot;
        foreach (var reply in replies)
        {
            foreach (var entry in reply.Accepted) TakeOver(entry);
            for (var number = 1; number <= reply.Lives.Length; number++) BeginLife(NodeId.Node(number), reply.Lives[number - 1]);
        }

        BeginLife(self, ballot);
        IsRejoining = false;
    }

    /// <summary>Phase 2b.</summary>
    public void OnAccept(NodeContext context, NodeId from, Accept accept)
    {
        Invariant.Holds(!IsRejoining, $"a node that has forgotten its votes accepts nothing: slot {accept.Slot}");
        if (accept.Slot > log.CommitIndex + ReplicaLog.MaxAhead) return;
        if (accept.Ballot < Promised)
        {
            context.Send(from, new Nack(accept.Ballot, Promised));
            return;
        }

        Promised = accept.Ballot;
        var position = 0L;
        if (accept.Slot > log.CommitIndex)
        {
            var known = log.Find(accept.Slot);
            if (known is null || known.Accepted.Ballot < accept.Ballot)
            {
                var entry = new AcceptedEntry(accept.Slot, accept.Ballot, accept.Batch);
                position = journal.Append(context, new AcceptanceRecord(entry, log.CommitIndex));
                log.Accept(entry, position);
                context.Emit(Event(NodeEventKind.Accepted, accept.Ballot));
            }
            else
            {
                position = known.Position;
            }
        }

        // A slot up to the commit index is chosen, and the leader proposes just its value: it needs no second record.
        var reply = new Accepted(accept.Ballot, accept.Slot, KnownIndex);
        journal.SendWhenDurable(context, settings.Mistake == Mistake.UnsyncedAccept ? 0 : position, from, reply);
    }

    /// <summary>Grants the leader of a ballot a lease, after a message from it.</summary>
    /// <remarks>
    /// An earlier leader's lease stays binding. That leader may still hold it: a node that has missed a change of the members is elected by
    /// the former ones.
    /// </remarks>
    public void GrantLease(NodeContext context, Ballot ballot)
    {
        if (settings.Reads != ReadMode.Lease) return;
        Invariant.Holds(ballot >= Promised, $"only the leader of the highest ballot gets a lease: {ballot}, after {Promised} was promised");
        Invariant.Holds(!IsRejoining, $"a node that has forgotten its promises grants no lease: ballot {ballot}");
        if (ballot.Node != _leaseBallot.Node) _earlierLeasesEnd = Math.Max(_earlierLeasesEnd, _leaseEnds);
        _leaseBallot = ballot;
        _leaseEnds = context.Clock.GetTimestamp() + settings.Lease.Ticks;
    }

    /// <summary>The time for which the last lease that was granted still lasts; not positive if there is none.</summary>
    public TimeSpan LeaseLeft(LocalClock clock) => -clock.GetElapsedTime(_leaseEnds);

    /// <summary>The records that a rewritten journal needs in addition to a snapshot up to a slot.</summary>
    public IEnumerable<JournalRecord> Records(long afterSlot)
    {
        if (IsRejoining) yield return new RejoiningRecord();
        var lives = _lives.Values.ToArray();
        for (var number = 1; number <= lives.Length; number++)
            if (lives[number - 1] != Ballot.None)
                yield return new RejoinedRecord(NodeId.Node(number), lives[number - 1]);
        yield return members.Record;
        if (settings.Mistake != Mistake.ForgottenPromise) yield return new Promised(Promised);
        foreach (var entry in log.From(afterSlot + 1)) yield return new AcceptanceRecord(entry, log.CommitIndex);
    }

    private void Promise(NodeContext context, Ballot ballot)
    {
        if (ballot == Promised) return;
        Promised = ballot;
        journal.Append(context, new Promised(ballot));
    }

    private void Recover(AcceptedEntry entry)
    {
        Promised = Ballot.Max(Promised, entry.Ballot);
        TakeOver(entry);
    }

    private void BeginLife(NodeId node, Ballot ballot) => _lives[node] = Ballot.Max(_lives[node], ballot);

    private void TakeOver(AcceptedEntry entry)
    {
        if (entry.Slot <= log.CommitIndex || log.Find(entry.Slot)?.Accepted.Ballot >= entry.Ballot) return;
        log.Accept(entry, journal.Appended);
    }

    private bool IsLeased(NodeContext context, Ballot ballot, Ballot transferredFrom)
    {
        if (settings.Reads != ReadMode.Lease) return false;
        var now = context.Clock.GetTimestamp();
        if (now < _earlierLeasesEnd) return true;
        if (now >= _leaseEnds) return false;
        var holderAgrees = _leaseBallot != Ballot.None && (ballot.Node == _leaseBallot.Node || transferredFrom == _leaseBallot);
        return !holderAgrees;
    }

    /// <summary>All slots share one promise, so for observers they are one instance.</summary>
    private static NodeEvent Event(NodeEventKind kind, Ballot ballot) => new(kind, Index: 0, (ulong)ballot.Number);
}
