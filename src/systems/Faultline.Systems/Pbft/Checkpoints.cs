using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Pbft;

/// <summary>Checkpoints, and the proof by which they become stable (section 4.3 of the paper).</summary>
/// <remarks>
/// A large state is hashed in steps while the replica continues, so a checkpoint may be signed some time after it is reached. Several can
/// be pending, as many as the window has.
/// </remarks>
internal sealed class Checkpoints(ReplicaState state, StateWriter writer, EvidenceBook evidence)
{
    /// <summary>The number of bytes hashed in one step, which takes a few milliseconds.</summary>
    private const long StepBytes = 1 << 20;

    /// <summary>The number of recent checkpoint messages kept per replica.</summary>
    private const int MaxVotes = 4;

    private static readonly TimerKind Next = new("next part of a checkpoint");

    private readonly Queue<StateImage> _toMeasure = new();
    private readonly List<StateImage> _images = [];
    private readonly List<Checkpoint>[] _votes = [.. Enumerable.Range(0, state.Members.Count).Select(static _ => new List<Checkpoint>())];

    /// <summary>The last sequence number for which this replica has signed a checkpoint.</summary>
    private long _signed;

    /// <summary>A proof of a checkpoint that this replica has not reached; null for none.</summary>
    public CheckpointCertificate? Ahead { get; private set; }

    /// <summary>This replica's votes for checkpoints that are not stable yet.</summary>
    public IReadOnlyList<Checkpoint> OwnVotes => _votes[state.Place];

    /// <summary>Whether this replica's state has differed from that of a quorum at the same sequence number.</summary>
    public bool HasDiverged { get; private set; }

    /// <summary>Whether a timer belongs to this class. When it fires, call <see cref="Continue"/>.</summary>
    public static bool Owns(TimerKey timer) => timer.Kind == Next;

    /// <summary>After the execution of a sequence number: takes a checkpoint at every K-th, and sends its digest.</summary>
    public void TakeIfDue(NodeContext context)
    {
        if (state.Executed % state.Settings.CheckpointEvery != 0 || state.IsRejoining) return;
        writer.OnReached(context);
        Measure(context, state.Hold());
    }

    /// <summary>Queues a state for hashing, which may take a while.</summary>
    public void Measure(NodeContext context, StateImage image)
    {
        if (_toMeasure.Contains(image)) return;
        _toMeasure.Enqueue(image);
        if (_toMeasure.Count == 1) Continue(context);
    }

    /// <summary>Hashes the next part of the first queued state.</summary>
    public void Continue(NodeContext context)
    {
        if (!_toMeasure.TryPeek(out var image)) return;
        if (image.Measure(StepBytes))
        {
            _toMeasure.Dequeue();
            if (image.Sequence > state.Stable.Sequence) Sign(context, image);
        }

        if (_toMeasure.Count > 0) context.SetTimer(Next, TimeSpan.Zero);
    }

    public void OnCheckpoint(NodeContext context, Checkpoint message)
    {
        if (message.Sequence <= state.Stable.Sequence) return;
        var votes = _votes[state.Members.PlaceOf(message.Author)];
        if (votes.Find(vote => vote.Sequence == message.Sequence) is { } known)
        {
            if (known.StateDigest != message.StateDigest)
            {
                evidence.Add(context, StatementKind.Checkpoint, message.Author, 0, message.Sequence,
                    (known.StateDigest, known.Signature), (message.StateDigest, message.Signature));
            }

            return;
        }

        if (votes.Count == MaxVotes) votes.RemoveAt(votes.FindIndex(vote => vote.Sequence == votes.Min(static v => v.Sequence)));
        votes.Add(message);
        if (Certify(message.Sequence, message.StateDigest) is { } certificate) OnCertificate(context, certificate);
    }

    /// <summary>
    /// Handles the proof of a checkpoint: marks the checkpoint as stable if this replica has the same state; otherwise the replica has to
    /// catch up.
    /// </summary>
    /// <returns>Whether the checkpoint became stable.</returns>
    public bool OnCertificate(NodeContext context, CheckpointCertificate certificate)
    {
        if (certificate.Sequence <= state.Stable.Sequence) return false;
        if (_images.Find(image => image.Sequence == certificate.Sequence && image.Digest == certificate.StateDigest) is { } image)
        {
            MakeStable(certificate, image);
            state.Journal.Append(context, new CheckpointRecord(certificate));
            writer.OnStable(context);
            context.Emit(new NodeEvent(NodeEventKind.SnapshotTaken, certificate.Sequence));
            return true;
        }

        if (!HasDiverged && _images.Exists(image => image.Sequence == certificate.Sequence))
        {
            HasDiverged = true;
            context.Emit(new NodeEvent(
                NodeEventKind.Note, certificate.Sequence, Text: "its own state is not the one that a quorum has: it takes that one"));
        }

        if (!(Ahead?.Sequence >= certificate.Sequence)) Ahead = certificate;
        return false;
    }

    /// <summary>Installs a state from other replicas that belongs to a proved checkpoint.</summary>
    public void Install(NodeContext context, CheckpointCertificate certificate, StateImage image)
    {
        _images.Clear();
        _toMeasure.Clear();
        MakeStable(certificate, image);
        writer.Rewrite(context);
        context.Emit(new NodeEvent(NodeEventKind.SnapshotInstalled, certificate.Sequence));
    }

    private void Sign(NodeContext context, StateImage image)
    {
        Invariant.Holds(
            image.Sequence <= state.Executed, $"a replica signs only states it has reached: {image.Sequence} of {state.Executed}");
        _images.Add(image);

        // After its state was replaced by an earlier one, it repeats checkpoints that it has signed already, perhaps with another result.
        if (image.Sequence > _signed)
        {
            _signed = image.Sequence;
            var message = state.Sign(new Checkpoint(state.Self, image.Sequence, image.Digest, []));
            context.Broadcast(state.Members.Nodes, message);
            OnCheckpoint(context, message);
        }

        if (Ahead is { } ahead) OnCertificate(context, ahead);
    }

    private void MakeStable(CheckpointCertificate certificate, StateImage image)
    {
        Invariant.Holds(
            image.Sequence == certificate.Sequence,
            $"a checkpoint has the state of its number: {image.Sequence} for {certificate.Sequence}");
        state.MakeStable(certificate, image);
        HasDiverged = false;
        _images.RemoveAll(old => old.Sequence <= certificate.Sequence);
        foreach (var votes in _votes) votes.RemoveAll(vote => vote.Sequence <= certificate.Sequence);
        if (Ahead?.Sequence <= certificate.Sequence) Ahead = null;
    }

    private CheckpointCertificate? Certify(long sequence, in Hash256 digest)
    {
        var endorsements = new List<Endorsement>(state.Members.Count);
        foreach (var votes in _votes)
            foreach (var vote in votes)
                if (vote.Sequence == sequence && vote.StateDigest == digest)
                    endorsements.Add(new Endorsement(vote.Author, vote.Signature));
        return endorsements.Count >= state.Settings.Quorum ? new CheckpointCertificate(sequence, digest, [.. endorsements]) : null;
    }
}
