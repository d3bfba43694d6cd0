using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Pbft;

/// <summary>The normal case: pre-prepare, prepare and commit (section 4.2 of the paper).</summary>
internal sealed class Ordering(ReplicaState state, Outbox outbox, Requests requests, EvidenceBook evidence, Rejections rejections)
{
    private long _lastProposed;

    /// <summary>
    /// Assigns sequence numbers to the waiting requests, as far as the pipeline and the watermarks allow. For the primary.
    /// </summary>
    public void Propose(NodeContext context)
    {
        if (!state.IsPrimary || !state.MayVote) return;
        _lastProposed = Math.Max(_lastProposed, state.Executed);
        while (_lastProposed - state.Executed < state.Settings.Pipeline && state.Log.IsInWindow(_lastProposed + 1))
        {
            var batch = requests.TakeBatch();
            if (batch.Length == 0) return;
            var message = state.Sign(new PrePrepare(state.Self, state.View, ++_lastProposed, batch, []));
            var proposal = new Proposal(message.Sequence, message.BatchDigest(state.Members), message.Signature);
            var slot = state.Log.At(message.Sequence);
            Invariant.Holds(
                slot.Proposal is null, $"a primary proposes one batch for a number: {message.Sequence} in view {state.View} has one");
            Invariant.Holds(
                state.Beginning is not { Proposals: [.., var last] } || slot.Sequence > last.Sequence
                    || state.Settings.Mistake == Mistake.ForgetsNewView,
                $"new requests follow all that a view has inherited: not {slot.Sequence} in view {state.View}");
            slot.Propose(proposal, batch);
            outbox.Send(context, new ProposalRecord(state.View, proposal, batch), message);
            TryPrepare(context, slot);
        }
    }

    /// <summary>Sets the primary's next sequence number after the beginning of a view or a restart.</summary>
    /// <param name="behind">
    /// The last sequence number that the new view decides on, even if this replica has not reached it yet: the primary has signed a
    /// pre-prepare for it.
    /// </param>
    public void BeginView(long behind)
    {
        _lastProposed = Math.Max(state.Executed, behind);
        foreach (var slot in state.Log.Slots())
            if (slot.Proposal is not null)
                _lastProposed = Math.Max(_lastProposed, slot.Sequence);
    }

    /// <summary>After a restart: restores which sequence numbers are prepared or committed, from the messages known.</summary>
    public void Resume(NodeContext context)
    {
        foreach (var slot in state.Log.Slots())
        {
            TryPrepare(context, slot);
            TryCommit(slot);
        }
    }

    /// <summary>Notes that the replica's own proposal is durable and has been sent.</summary>
    public void OnTold(PrePrepare message)
    {
        if (message.View == state.View && state.Log.Find(message.Sequence) is { } slot) slot.IsTold = true;
    }

    public void OnPrePrepare(NodeContext context, PrePrepare message)
    {
        if (message.Author != state.Members.Primary(message.View))
        {
            rejections.Count(context, message, "a pre-prepare by another than the primary");
            return;
        }

        if (message.View != state.View || !state.MayVote || !state.Log.IsInWindow(message.Sequence)) return;
        var digest = message.BatchDigest(state.Members);
        var slot = state.Log.At(message.Sequence);
        if (slot.Proposal is { } known)
        {
            // Section 4.2: "it has not accepted a pre-prepare message for view v and sequence number n containing a different digest".
            if (known.Digest == digest) Fill(context, slot, digest, message.Batch);
            else evidence.Add(context, StatementKind.PrePrepare, message.Author, message.View, message.Sequence,
                (known.Digest, known.Signature), (digest, message.Signature));
            return;
        }

        if (message.Author == state.Self) return;
        if (!AreFit(message.Batch)) rejections.Count(context, message, "a batch with a request that its client has not signed");
        else Accept(context, slot, new Proposal(message.Sequence, digest, message.Signature), message.Batch);
    }

    /// <summary>Accepts a proposal of the current view as a backup, which accepts no other for this sequence number.</summary>
    public void Accept(NodeContext context, Slot slot, Proposal proposal, Request[]? batch)
    {
        Invariant.Holds(state.MayVote, $"a replica that has left its view or lost its votes accepts nothing: {slot.Sequence}");
        Invariant.Holds(slot.Proposal is null, $"a replica accepts one batch for a number: {slot.Sequence} in view {state.View} has one");

        // A batch that was proposed in an earlier view is already in the journal.
        var isNew = slot.BatchOf(proposal.Digest) is null;
        slot.Propose(proposal, batch);
        var record = new ProposalRecord(state.View, proposal, isNew ? slot.Batch : null);
        if (state.IsPrimary) state.Journal.Append(context, record);
        else outbox.Send(
            context, record, state.Sign(new Prepare(state.Self, state.View, slot.Sequence, proposal.Digest, [])));
        TryPrepare(context, slot);
    }

    /// <summary>Handles a missing batch that a new view refers to by digest.</summary>
    /// <returns>Whether it was missing.</returns>
    public bool OnBatch(NodeContext context, BatchBody message)
    {
        if (state.Log.Find(message.Sequence) is not { Proposal: { } proposal, Batch: null } slot
            || proposal.Digest != message.BatchDigest(state.Members) || !AreFit(message.Batch))
            return false;
        Fill(context, slot, proposal.Digest, message.Batch);
        return true;
    }

    public void OnPrepare(NodeContext context, Prepare message)
    {
        if (message.Author == state.Members.Primary(message.View))
        {
            rejections.Count(context, message, "a prepare by the primary");
            return;
        }

        if (message.View < state.View || !state.Log.IsInWindow(message.Sequence)) return;
        var slot = state.Log.At(message.Sequence);
        ref var kept = ref slot.Prepares[state.Members.PlaceOf(message.Author)];
        if (kept?.View == message.View) slot.RepeatedPrepares++;
        if (TryRecord(context, StatementKind.Prepare, ref kept, message)) TryPrepare(context, slot);
    }

    public void OnCommit(NodeContext context, Commit message)
    {
        if (message.View < state.View || !state.Log.IsInWindow(message.Sequence)) return;
        var slot = state.Log.At(message.Sequence);
        ref var kept = ref slot.Commits[state.Members.PlaceOf(message.Author)];
        if (kept?.View == message.View) slot.RepeatedCommits++;
        if (TryRecord(context, StatementKind.Commit, ref kept, message)) TryCommit(slot);
    }

    /// <summary>Keeps the first vote of a replica's newest view; false for a vote that is older or contradicts it.</summary>
    private bool TryRecord<TVote>(NodeContext context, StatementKind kind, ref TVote? kept, TVote vote)
        where TVote : PbftMessage, IVote
    {
        if (kept is null || kept.View < vote.View) kept = vote;
        if (kept.View > vote.View) return false;
        if (kept.Digest == vote.Digest) return true;
        evidence.Add(context, kind, vote.Author, vote.View, vote.Sequence, (kept.Digest, kept.Signature), (vote.Digest, vote.Signature));
        return false;
    }

    private void Fill(NodeContext context, Slot slot, in Hash256 digest, Request[] batch)
    {
        if (slot.Batch is not null) return;
        slot.Know(digest, batch);
        if (slot.Proposal is { } proposal) state.Journal.Append(context, new ProposalRecord(state.View, proposal, batch));
        TryPrepare(context, slot);
    }

    private void TryPrepare(NodeContext context, Slot slot)
    {
        if (slot.HasPrepared || slot.Proposal is not { } proposal || slot.Batch is null || !state.MayVote) return;
        var count = 1;
        foreach (var prepare in slot.Prepares)
            if (prepare is not null && prepare.View == state.View && prepare.Digest == proposal.Digest)
                count++;
        if (state.Settings.Mistake == Mistake.CountsVotes) count += slot.RepeatedPrepares;
        if (count < state.Settings.Quorum) return;

        var certificate = new PreparedCertificate(state.View, slot.Sequence, proposal.Digest, proposal.Signature, Endorse(slot, proposal));
        Invariant.Holds(
            1 + certificate.Prepares.Length >= state.Settings.Quorum || state.Settings.Mistake == Mistake.CountsVotes,
            $"a replica commits only what it can prove as prepared: {slot.Sequence} has {certificate.Prepares.Length} prepares");
        slot.Prepare(certificate, inThisView: true);
        var commit = state.Sign(new Commit(state.Self, state.View, slot.Sequence, proposal.Digest, []));
        outbox.Send(context, new PreparedRecord(certificate), commit);
        TryCommit(slot);
    }

    private void TryCommit(Slot slot)
    {
        // The quorum must include the replica's own commit, so that all batches that it executes are in its journal as prepared.
        if (!slot.HasPrepared || slot.HasCommitted || slot.Proposal is not { } proposal) return;
        Invariant.Holds(slot.Prepared?.View == state.View, $"a batch commits in the view in which it prepared: not {slot.Sequence}");
        if (slot.Commits[state.Place] is not { } own || own.View != state.View || own.Digest != proposal.Digest) return;
        var count = 0;
        foreach (var commit in slot.Commits)
            if (commit is not null && commit.View == state.View && commit.Digest == proposal.Digest)
                count++;
        if (state.Settings.Mistake == Mistake.CountsVotes) count += slot.RepeatedCommits;
        if (count >= state.Settings.Quorum) slot.HasCommitted = true;
    }

    private Endorsement[] Endorse(Slot slot, Proposal proposal)
    {
        var endorsements = new List<Endorsement>(state.Members.Quorum);
        foreach (var prepare in slot.Prepares)
        {
            if (endorsements.Count == state.Members.Quorum - 1) break;
            if (prepare is not null && prepare.View == state.View && prepare.Digest == proposal.Digest)
                endorsements.Add(new Endorsement(prepare.Author, prepare.Signature));
        }

        return [.. endorsements];
    }

    /// <summary>Whether a batch may be ordered: each request is signed by its client, and none is read-only.</summary>
    private bool AreFit(Request[] batch)
    {
        foreach (var request in batch)
            if (request.IsReadOnly || !request.IsAuthentic(state.Members)) return false;
        return true;
    }
}
