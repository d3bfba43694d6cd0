using System.Buffers;
using Faultline.Systems.Journals;

namespace Faultline.Systems.Pbft;

/// <summary>Restores a replica's state from its journal.</summary>
internal static class Recovery
{
    /// <summary>Replays the journal's records in order.</summary>
    /// <returns>A short description of the error; null if all records are consistent.</returns>
    public static string? Replay(ReplicaState state, Recovered<JournalRecord> recovered)
    {
        if (!TryLoadSaved(state, recovered.Records)) return "the saved state cannot be read";
        foreach (var record in recovered.Records)
        {
            switch (record)
            {
                // If records are missing, it is unknown which batches were executed, so the state has to come from the others.
                case CheckpointRecord { Certificate: var stable } when stable.Sequence > state.Stable.Sequence && recovered.Damage is null:
                    if (TryExecuteUpTo(state, stable) || state.Settings.Mistake == Mistake.ForgetsVotes) break;
                    return $"a batch before checkpoint {stable.Sequence} is missing";
                case ViewChangeRecord change:
                    state.Leave(change.Message);
                    break;
                // Both files of a journal begin with the view of their time. To enter it twice would forget the votes in the first file.
                case NewViewRecord { Message.View: var view } beginning when view > state.View || (view == state.View && state.IsChanging):
                    state.Enter(view, beginning.Message);
                    break;
                case ProposalRecord proposal when state.Log.IsInWindow(proposal.Proposal.Sequence):
                    RestoreProposal(state, proposal);
                    break;
                case PreparedRecord { Certificate: var prepared } when state.Log.IsInWindow(prepared.Sequence):
                    var slot = state.Log.At(prepared.Sequence);
                    if (prepared.View < slot.Prepared?.View) break;
                    slot.Prepare(prepared, state.View == prepared.View && slot.Proposal?.Digest == prepared.Digest);
                    break;
                case RejoiningRecord rejoining:
                    (state.IsRejoining, state.ReadsFrom) = (true, rejoining.Until);
                    break;
                case RejoinedRecord:
                    state.IsRejoining = false;
                    break;
            }
        }

        return recovered.Damage;
    }

    /// <summary>
    /// Repeats the votes that follow from the durable state. Signatures are deterministic, so the votes are identical to the original ones.
    /// </summary>
    public static void VoteAgain(ReplicaState state)
    {
        state.IsBeginningTold = true;
        foreach (var slot in state.Log.Slots())
        {
            if (slot.Prepared is { } certificate && !state.IsRejoining) state.ReadsFrom = Math.Max(state.ReadsFrom, certificate.Sequence);
            if (slot.Proposal is not { } proposal || !state.MayVote) continue;
            if (state.IsPrimary) slot.IsTold = true;
            else
                slot.Prepares[state.Place] = state.Sign(new Prepare(state.Self, state.View, slot.Sequence, proposal.Digest, []));
            if (slot.HasPrepared)
                slot.Commits[state.Place] = state.Sign(new Commit(state.Self, state.View, slot.Sequence, proposal.Digest, []));
        }
    }

    /// <summary>Loads the newest complete state, if any.</summary>
    private static bool TryLoadSaved(ReplicaState state, IReadOnlyList<JournalRecord> records)
    {
        var parts = new SnapshotParts();
        StableRecord? released = null;
        (CheckpointCertificate Certificate, ReadOnlySequence<byte> Bytes)? newest = null;
        foreach (var record in records)
        {
            if (record is StatePartRecord part) parts.Add(part.Sequence, part.Offset, part.Bytes);
            else if (record is StableRecord stable) released = stable;
            else if (record is StateEndRecord end && parts.End(end.Certificate.Sequence, end.Length) is { } all)
                newest = (end.Certificate, BytesInParts.Of(all));
        }

        if (newest is { } saved)
        {
            if (StateImage.TryRead(saved.Bytes) is not { } sections || !state.Store.TryLoad(sections)) return false;
            Begin(state, saved.Certificate, saved.Bytes.Length);
        }
        else if (released is not null)
        {
            if (!state.Store.TryLoadReleased(released.State)) return false;
            Begin(state, released.Certificate, released.State.Length);
        }

        return true;
    }

    private static void Begin(ReplicaState state, CheckpointCertificate certificate, long length)
    {
        state.Executed = certificate.Sequence;
        state.Need.Recover(new WrittenSnapshot(certificate.Sequence, length), state.Store.Bytes);
        state.MakeStable(certificate);
    }

    /// <summary>Executes again the batches after the saved state: for each sequence number, the one that has prepared.</summary>
    private static bool TryExecuteUpTo(ReplicaState state, CheckpointCertificate stable)
    {
        while (state.Executed < stable.Sequence)
        {
            if (state.Log.Find(state.Executed + 1) is not { Prepared: { } prepared } slot) return false;
            if (slot.BatchOf(prepared.Digest) is not { } batch) return false;
            state.Executed++;
            state.Need.Add(slot.Bytes);
            foreach (var request in batch) state.Store.Execute(request, state.Executed);
        }

        state.MakeStable(stable);
        return true;
    }

    private static void RestoreProposal(ReplicaState state, ProposalRecord record)
    {
        var slot = state.Log.At(record.Proposal.Sequence);
        if (record.View == state.View && !state.IsChanging) slot.Propose(record.Proposal, record.Batch);
        else if (record.Batch is not null) slot.Know(record.Proposal.Digest, record.Batch);
    }
}
