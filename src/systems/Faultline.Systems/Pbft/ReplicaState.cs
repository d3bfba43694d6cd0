using Faultline.Systems.Journals;

namespace Faultline.Systems.Pbft;

/// <summary>The shared state of a replica's parts: its view, log, state and journal.</summary>
internal sealed class ReplicaState
{
    public static readonly StorageFile JournalFile = new("journal");

    private static readonly StorageFile SecondJournalFile = new("journal-2");

    private long _viewBefore;

    public ReplicaState(Cluster cluster, NodeId self)
    {
        Settings = new PbftSettings(cluster);
        Members = Settings.Members;
        Self = self;
        Place = Members.PlaceOf(self);
        Signer = new Signer(Members, self);
        Log = new MessageLog(Settings.Window, Members.Count);
        Store = new Store(Settings.StateGroups);
        StableImage = Hold();
        Need = new SnapshotNeed(() => Journal.BytesRecorded);
    }

    public PbftSettings Settings { get; }

    public Membership Members { get; }

    public NodeId Self { get; }

    /// <summary>The index among the replicas, from 0.</summary>
    public int Place { get; }

    public Signer Signer { get; }

    public Journal<JournalRecord> Journal { get; } = new(JournalFile, SecondJournalFile, StatePartRecord.TryRead);

    public MessageLog Log { get; }

    public Store Store { get; }

    /// <summary>The current view, or the later view for which the replica has left.</summary>
    public long View { get; private set; }

    /// <summary>Whether the replica has left for <see cref="View"/> and waits until it begins. Until then it does not vote.</summary>
    public bool IsChanging { get; private set; }

    /// <summary>The message that began the view; null for view 0.</summary>
    public NewView? Beginning { get; private set; }

    /// <summary>
    /// Whether others may get <see cref="Beginning"/>. As the primary, the replica has signed its proposals, and must not forget them in a
    /// power loss.
    /// </summary>
    public bool IsBeginningTold { get; set; }

    /// <summary>The view change message that the replica sent for its view; null once the view has begun.</summary>
    public ViewChange? Leaving { get; private set; }

    /// <summary>The last executed sequence number.</summary>
    public long Executed { get; set; }

    /// <summary>The proof of the stable checkpoint.</summary>
    public CheckpointCertificate Stable { get; private set; } = CheckpointCertificate.Beginning;

    /// <summary>The state of the stable checkpoint.</summary>
    public StateImage StableImage { get; private set; }

    /// <summary>
    /// The latest state in the journal, which is that of the stable checkpoint or of an earlier one, and whether a newer one is needed.
    /// </summary>
    public SnapshotNeed Need { get; }

    /// <summary>
    /// The last sequence number that the replica may have executed before a restart. It answers read-only requests only after it has
    /// reached this number again; otherwise it could contradict its earlier replies.
    /// </summary>
    public long ReadsFrom { get; set; }

    /// <summary>Whether the replica has lost earlier votes, and therefore must not vote.</summary>
    public bool IsRejoining { get; set; }

    public bool IsPrimary => !IsChanging && Members.Primary(View) == Self;

    /// <summary>Whether the replica takes part in its view.</summary>
    public bool MayVote => !IsChanging && !IsRejoining;

    public NodeId Primary => Members.Primary(View);

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants()
    {
        Invariant.Holds(View >= _viewBefore, $"a view never falls: {View} after {_viewBefore}");
        _viewBefore = View;
        Invariant.Holds(
            Stable.Sequence == Log.Low && Executed >= Log.Low,
            $"only what a stable checkpoint has is discarded: {Log.Low}, with a checkpoint of {Stable.Sequence} and {Executed} executed");
        Invariant.Holds(Executed <= Log.High, $"a replica executes only within the watermarks: {Executed} of {Log.High}");
    }

    public T Sign<T>(T message) where T : PbftMessage => Signer.Sign(message);

    /// <summary>
    /// Leaves for a later view, and no longer votes in earlier ones; prepared batches are kept, and those only proposed are not.
    /// </summary>
    public void Leave(ViewChange message)
    {
        (View, IsChanging, Leaving) = (message.View, true, message);
        Log.BeginView();
    }

    public void Enter(long view, NewView? beginning)
    {
        (View, IsChanging, Beginning, Leaving) = (view, false, beginning, null);
        IsBeginningTold = beginning?.Author != Self;
        Log.BeginView();
    }

    /// <summary>Marks a checkpoint as stable, once this replica has its state.</summary>
    /// <param name="certificate">The proof of the checkpoint.</param>
    /// <param name="image">The state; null for the present one.</param>
    public void MakeStable(CheckpointCertificate certificate, StateImage? image = null)
    {
        (Stable, StableImage) = (certificate, image ?? Hold());
        Log.Advance(certificate.Sequence);
    }

    /// <summary>Gets a snapshot of the present state.</summary>
    public StateImage Hold() => new(Executed, Store.Hold(), Settings.StateChunk);

    /// <summary>Gets all records that the replica needs besides a saved state.</summary>
    /// <param name="behind">The last sequence number that the state includes.</param>
    public IReadOnlyList<JournalRecord> Records(long behind)
    {
        var records = new List<JournalRecord>();
        if (IsRejoining) records.Add(new RejoiningRecord(ReadsFrom));
        if (Stable.Sequence > 0) records.Add(new CheckpointRecord(Stable));

        // The new-view message precedes its proposals. Batches of earlier views are kept, because a later view may refer to them by digest.
        if (Beginning is { } beginning) records.Add(new NewViewRecord(beginning));
        foreach (var slot in Log.Slots())
        {
            if (slot.Sequence <= behind) continue;
            foreach (var (digest, batch) in slot.Batches)
                if (digest != slot.Proposal?.Digest)
                    records.Add(new ProposalRecord(ProposalRecord.NoView, new Proposal(slot.Sequence, digest, []), batch));
            if (slot.Proposal is { } proposal) records.Add(new ProposalRecord(View, proposal, slot.Batch));
            if (slot.Prepared is { } certificate) records.Add(new PreparedRecord(certificate));
        }

        if (Leaving is { } leaving) records.Add(new ViewChangeRecord(leaving));
        return records;
    }
}
