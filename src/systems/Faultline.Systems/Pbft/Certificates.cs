using Faultline.Systems.BlockChain;
using MemoryPack;

namespace Faultline.Systems.Pbft;

/// <summary>One replica's signature in a certificate.</summary>
/// <param name="Replica">The replica.</param>
/// <param name="Signature">Its signature.</param>
[MemoryPackable]
public sealed partial record Endorsement(NodeId Replica, byte[] Signature)
{
    /// <summary>The maximum encoded length, in bytes.</summary>
    internal const int MaxBytes = 96;
}

/// <summary>A batch, or the null request, that a new view proposes again for a sequence number.</summary>
/// <param name="Sequence">The sequence number.</param>
/// <param name="Digest">The batch's digest.</param>
/// <param name="Signature">The new primary's signature over the pre-prepare.</param>
[MemoryPackable]
public sealed partial record Proposal(long Sequence, Hash256 Digest, byte[] Signature)
{
    /// <summary>The maximum encoded length, in bytes.</summary>
    internal const int MaxBytes = 128;
}

/// <summary>The signatures of a quorum, which anyone can verify. The object remembers a successful verification.</summary>
public abstract record Certificate
{
    private Membership? _verifiedFor;

    /// <summary>Creates an empty certificate.</summary>
    protected Certificate()
    {
    }

    /// <summary>Copies a certificate. The copy may be changed, so it has to be verified again.</summary>
    /// <param name="original">The original.</param>
    protected Certificate(Certificate original) => ArgumentNullException.ThrowIfNull(original);

    /// <summary>
    /// Whether there is anything to verify. All runs in a process share the object that needs no proof, so it must not
    /// remember a cluster: that would become a part of each node's state.
    /// </summary>
    private protected virtual bool NeedsProof => true;

    /// <summary>Whether a quorum of distinct replicas has signed the certificate, which must be well-formed.</summary>
    internal bool IsValid(Membership members)
    {
        if (!NeedsProof || ReferenceEquals(_verifiedFor, members)) return true;
        if (!Verify(members)) return false;
        _verifiedFor = members;
        return true;
    }

    private protected abstract bool Verify(Membership members);

    /// <summary>Whether all signers are distinct: endorsements have to be sorted by replica.</summary>
    private protected static bool AreDistinct(Membership members, Endorsement[]? endorsements)
    {
        if (endorsements is null || endorsements.Length > members.Count) return false;
        var last = -1;
        foreach (var endorsement in endorsements)
        {
            if (endorsement is not { Signature: not null } || members.PlaceOf(endorsement.Replica) <= last) return false;
            last = members.PlaceOf(endorsement.Replica);
        }

        return true;
    }
}

/// <summary>Proof that a batch has prepared: the primary's pre-prepare, and the prepares of enough backups for a quorum.</summary>
/// <param name="View">The view.</param>
/// <param name="Sequence">The sequence number.</param>
/// <param name="Digest">The batch's digest.</param>
/// <param name="PrePrepare">The signature of the view's primary over the pre-prepare.</param>
/// <param name="Prepares">The signatures of the backups over their prepares, in the order of the replicas.</param>
[MemoryPackable]
public sealed partial record PreparedCertificate(
    long View, long Sequence, Hash256 Digest, byte[] PrePrepare, Endorsement[] Prepares) : Certificate
{
    /// <summary>The maximum encoded length of a certificate with a number of prepares, in bytes.</summary>
    internal static long BytesWith(int prepares) => Proposal.MaxBytes + 16 + ((long)prepares * Endorsement.MaxBytes);

    internal bool IsWellFormed(Membership members) =>
        PbftSettings.IsNumber(View) && PbftSettings.IsNumber(Sequence, 1) && PrePrepare is not null && AreDistinct(members, Prepares);

    internal void Write(ref CanonicalWriter writer)
    {
        writer.Int64(View);
        writer.Int64(Sequence);
        writer.Hash(Digest);
        writer.Bytes(PrePrepare);
        writer.Int32(Prepares.Length);
        foreach (var prepare in Prepares)
        {
            writer.Name(prepare.Replica);
            writer.Bytes(prepare.Signature);
        }
    }

    private protected override bool Verify(Membership members)
    {
        var primary = members.Primary(View);
        if (1 + Prepares.Length < members.Quorum) return false;
        if (!members.HasSigned(primary, StatementKind.PrePrepare, View, Sequence, Digest, PrePrepare)) return false;
        foreach (var (replica, signature) in Prepares)
        {
            if (replica == primary) return false;
            if (!members.HasSigned(replica, StatementKind.Prepare, View, Sequence, Digest, signature)) return false;
        }

        return true;
    }
}

/// <summary>Proof that a checkpoint is stable: a quorum has this state. All earlier messages can be discarded.</summary>
/// <param name="Sequence">The sequence number; zero for the beginning, which needs no proof.</param>
/// <param name="StateDigest">The state's digest.</param>
/// <param name="Endorsements">The signatures over the checkpoint messages, in the order of the replicas.</param>
[MemoryPackable]
public sealed partial record CheckpointCertificate(long Sequence, Hash256 StateDigest, Endorsement[] Endorsements) : Certificate
{
    /// <summary>The checkpoint of the initial state.</summary>
    internal static CheckpointCertificate Beginning { get; } = new(0, default, []);

    private protected override bool NeedsProof => Sequence != 0;

    internal bool IsWellFormed(Membership members) =>
        PbftSettings.IsNumber(Sequence) && AreDistinct(members, Endorsements);

    internal void Write(ref CanonicalWriter writer)
    {
        writer.Int64(Sequence);
        writer.Hash(StateDigest);
        writer.Int32(Endorsements.Length);
        foreach (var endorsement in Endorsements)
        {
            writer.Name(endorsement.Replica);
            writer.Bytes(endorsement.Signature);
        }
    }

    private protected override bool Verify(Membership members)
    {
        if (Endorsements.Length < members.Quorum) return false;
        foreach (var (replica, signature) in Endorsements)
            if (!members.HasSigned(replica, StatementKind.Checkpoint, view: 0, Sequence, StateDigest, signature))
                return false;
        return true;
    }
}
