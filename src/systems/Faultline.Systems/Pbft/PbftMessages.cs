using Faultline.Model.Operations;
using Faultline.Systems.BlockChain;
using MemoryPack;

namespace Faultline.Systems.Pbft;

/// <summary>A client asks for an operation. A retry is the same message.</summary>
/// <param name="Author">The client.</param>
/// <param name="Timestamp">The timestamp, which is greater than those of all earlier requests of this client.</param>
/// <param name="IsReadOnly">Whether replicas answer at once from their state instead of ordering it.</param>
/// <param name="Operation">The requested operation.</param>
/// <param name="Signature">The client's signature.</param>
[MemoryPackable]
public sealed partial record Request(NodeId Author, long Timestamp, bool IsReadOnly, KvOperation Operation, byte[] Signature)
    : PbftMessage(Author, Signature)
{
    /// <summary>The maximum length of a key or value, in UTF-16 code units.</summary>
    internal const int MaxTextLength = 1 << 16;

    /// <summary>The approximate memory used, in bytes.</summary>
    [MemoryPackIgnore]
    internal long Bytes => 256 + (2 * (Operation.Key.Length + (Operation switch
    {
        KvPut put => put.Value.Length,
        KvCas cas => cas.Value.Length + (cas.Expected?.Length ?? 0),
        _ => 0,
    })));

    internal override bool IsWellFormed(Membership members)
    {
        if (!Author.IsClient || Signature is null || Timestamp <= 0) return false;
        if (Operation is not { Key: { Length: <= MaxTextLength } }) return false;
        return Operation switch
        {
            KvGet => true,
            KvPut put => put.Value is { Length: <= MaxTextLength } && !IsReadOnly,
            KvCas cas => cas.Value is { Length: <= MaxTextLength } && cas.Expected is not { Length: > MaxTextLength } && !IsReadOnly,
            KvDelete => !IsReadOnly,
            _ => false,
        };
    }

    private protected override Hash256 ComputeDigest(Membership members)
    {
        var writer = Statement.Begin(stackalloc byte[256], members.ClusterId, StatementKind.Request, Author);
        writer.Int64(Timestamp);
        writer.Byte(IsReadOnly ? (byte)1 : (byte)0);
        writer.Operation(Operation);
        return writer.Digest();
    }
}

/// <summary>A replica answers a client.</summary>
/// <param name="Author">The replica.</param>
/// <param name="View">The replica's view, as in the paper. Clients do not use it, because they send requests to all replicas.</param>
/// <param name="Client">The client.</param>
/// <param name="Timestamp">The timestamp of the request.</param>
/// <param name="Result">The result of the operation.</param>
/// <param name="Version">
/// For a read-only request, the version of the value, so that equal replies refer to the same write; otherwise -1.
/// </param>
/// <param name="Signature">The replica's signature.</param>
[MemoryPackable]
public sealed partial record Reply(
    NodeId Author, long View, NodeId Client, long Timestamp, KvResult Result, long Version, byte[] Signature)
    : PbftMessage(Author, Signature)
{
    /// <summary>The version in a reply to an ordered request.</summary>
    internal const long Ordered = -1;

    internal override bool IsWellFormed(Membership members) =>
        IsByReplica(members) && Result is not null && IsNumber(View) && Client.IsClient;

    private protected override Hash256 ComputeDigest(Membership members)
    {
        var writer = Statement.Begin(stackalloc byte[256], members.ClusterId, StatementKind.Reply, Author);
        writer.Int64(View);
        writer.Name(Client);
        writer.Int64(Timestamp);
        writer.Result(Result);
        writer.Int64(Version);
        return writer.Digest();
    }
}

/// <summary>
/// The primary assigns a sequence number to a batch. The signature covers the digest; the batch is attached (section 4.2 of the paper).
/// </summary>
/// <param name="Author">The primary.</param>
/// <param name="View">Its view.</param>
/// <param name="Sequence">The sequence number, from 1.</param>
/// <param name="Batch">The requests.</param>
/// <param name="Signature">The primary's signature.</param>
[MemoryPackable]
public sealed partial record PrePrepare(NodeId Author, long View, long Sequence, Request[] Batch, byte[] Signature)
    : PbftMessage(Author, Signature)
{
    internal Hash256 BatchDigest(Membership members) => BatchDigestOf(members, Batch);

    internal override bool IsWellFormed(Membership members) =>
        IsByReplica(members) && IsNumber(View) && IsNumber(Sequence, 1) && Batches.AreWellFormed(members, Batch);

    private protected override Hash256 ComputeDigest(Membership members) =>
        About(members, StatementKind.PrePrepare, View, Sequence, BatchDigest(members));
}

/// <summary>A backup agrees to a sequence number.</summary>
/// <param name="Author">The backup.</param>
/// <param name="View">The view.</param>
/// <param name="Sequence">The sequence number.</param>
/// <param name="Digest">The batch's digest.</param>
/// <param name="Signature">The backup's signature.</param>
[MemoryPackable]
public sealed partial record Prepare(NodeId Author, long View, long Sequence, Hash256 Digest, byte[] Signature)
    : PbftMessage(Author, Signature), IVote
{
    internal override bool IsWellFormed(Membership members) => IsByReplica(members) && IsNumber(View) && IsNumber(Sequence, 1);

    private protected override Hash256 ComputeDigest(Membership members) =>
        About(members, StatementKind.Prepare, View, Sequence, Digest);
}

/// <summary>A replica has a prepared certificate for a sequence number.</summary>
/// <param name="Author">The replica.</param>
/// <param name="View">The view.</param>
/// <param name="Sequence">The sequence number.</param>
/// <param name="Digest">The batch's digest.</param>
/// <param name="Signature">The replica's signature.</param>
[MemoryPackable]
public sealed partial record Commit(NodeId Author, long View, long Sequence, Hash256 Digest, byte[] Signature)
    : PbftMessage(Author, Signature), IVote
{
    internal override bool IsWellFormed(Membership members) => IsByReplica(members) && IsNumber(View) && IsNumber(Sequence, 1);

    private protected override Hash256 ComputeDigest(Membership members) =>
        About(members, StatementKind.Commit, View, Sequence, Digest);
}

/// <summary>A replica has executed all batches up to a sequence number, and reports the digest of its state.</summary>
/// <param name="Author">The replica.</param>
/// <param name="Sequence">The sequence number.</param>
/// <param name="StateDigest">The state's digest.</param>
/// <param name="Signature">The replica's signature.</param>
[MemoryPackable]
public sealed partial record Checkpoint(NodeId Author, long Sequence, Hash256 StateDigest, byte[] Signature)
    : PbftMessage(Author, Signature)
{
    internal override bool IsWellFormed(Membership members) => IsByReplica(members) && IsNumber(Sequence, 1);

    private protected override Hash256 ComputeDigest(Membership members) =>
        About(members, StatementKind.Checkpoint, view: 0, Sequence, StateDigest);
}

/// <summary>A replica leaves for a later view, and no longer takes part in earlier ones.</summary>
/// <param name="Author">The replica.</param>
/// <param name="View">The later view.</param>
/// <param name="Stable">Its stable checkpoint, with proof: C.</param>
/// <param name="Prepared">The requests that prepared after that checkpoint, in sequence order (P in the paper).</param>
/// <param name="Signature">The replica's signature.</param>
[MemoryPackable]
public sealed partial record ViewChange(
    NodeId Author, long View, CheckpointCertificate Stable, PreparedCertificate[] Prepared, byte[] Signature)
    : PbftMessage(Author, Signature)
{
    internal override bool IsWellFormed(Membership members)
    {
        if (!IsByReplica(members) || !IsNumber(View, 1) || Stable?.IsWellFormed(members) != true || Prepared is null) return false;
        if (Prepared.Length > PbftSettings.MaxWindow) return false;
        var last = Stable.Sequence;
        foreach (var certificate in Prepared)
        {
            if (certificate?.IsWellFormed(members) != true) return false;
            if (certificate.Sequence <= last || certificate.View >= View) return false;
            last = certificate.Sequence;
        }

        return last - Stable.Sequence <= PbftSettings.MaxWindow;
    }

    private protected override Hash256 ComputeDigest(Membership members)
    {
        var writer = Statement.Begin(new byte[4_096], members.ClusterId, StatementKind.ViewChange, Author);
        writer.Int64(View);
        Stable.Write(ref writer);
        writer.Int32(Prepared.Length);
        foreach (var certificate in Prepared) certificate.Write(ref writer);
        return writer.Digest();
    }
}

/// <summary>The primary of a view begins it.</summary>
/// <param name="Author">The primary.</param>
/// <param name="View">Its view.</param>
/// <param name="ViewChanges">A quorum of view changes: V.</param>
/// <param name="Proposals">The pre-prepares that follow from them: O.</param>
/// <param name="Signature">The primary's signature.</param>
[MemoryPackable]
public sealed partial record NewView(NodeId Author, long View, ViewChange[] ViewChanges, Proposal[] Proposals, byte[] Signature)
    : PbftMessage(Author, Signature)
{
    /// <summary>
    /// The last sequence number that the new view decides on: max-s, or the latest stable checkpoint if nothing has prepared after it.
    /// </summary>
    [MemoryPackIgnore]
    internal long Last => Proposals.Length > 0 ? Proposals[^1].Sequence : ViewChanges.Max(static change => change.Stable.Sequence);

    internal override bool IsWellFormed(Membership members)
    {
        if (!IsByReplica(members) || !IsNumber(View, 1) || ViewChanges is null || Proposals is null) return false;
        if (ViewChanges.Length > members.Count || Proposals.Length > 2 * PbftSettings.MaxWindow) return false;
        return Array.TrueForAll(ViewChanges, change => change?.IsWellFormed(members) == true)
            && Array.TrueForAll(Proposals, static proposal => proposal is { Signature: not null } && IsNumber(proposal.Sequence, 1));
    }

    private protected override Hash256 ComputeDigest(Membership members)
    {
        var writer = Statement.Begin(new byte[4_096], members.ClusterId, StatementKind.NewView, Author);
        writer.Int64(View);
        writer.Int32(ViewChanges.Length);
        foreach (var change in ViewChanges)
        {
            writer.Hash(change.SignedDigest(members));
            writer.Bytes(change.Signature);
        }

        writer.Int32(Proposals.Length);
        foreach (var proposal in Proposals)
        {
            writer.Int64(proposal.Sequence);
            writer.Hash(proposal.Digest);
            writer.Bytes(proposal.Signature);
        }

        return writer.Digest();
    }
}

/// <summary>The progress of a replica. The others reply with the messages that it lacks.</summary>
/// <param name="Author">The replica.</param>
/// <param name="View">Its view.</param>
/// <param name="IsChanging">Whether it still waits for that view to begin.</param>
/// <param name="Stable">Its stable checkpoint.</param>
/// <param name="Executed">The last sequence number that it has executed.</param>
/// <param name="Signature">The replica's signature.</param>
[MemoryPackable]
public sealed partial record Status(NodeId Author, long View, bool IsChanging, long Stable, long Executed, byte[] Signature)
    : PbftMessage(Author, Signature)
{
    internal override bool IsWellFormed(Membership members) =>
        IsByReplica(members) && IsNumber(View) && IsNumber(Stable) && IsNumber(Executed, Stable);

    private protected override Hash256 ComputeDigest(Membership members)
    {
        var writer = Statement.Begin(stackalloc byte[128], members.ClusterId, StatementKind.Status, Author);
        writer.Int64(View);
        writer.Byte(IsChanging ? (byte)1 : (byte)0);
        writer.Int64(Stable);
        writer.Int64(Executed);
        return writer.Digest();
    }
}

/// <summary>Proof that a checkpoint is stable, for a replica that has missed it.</summary>
/// <param name="Author">The replica that sends it.</param>
/// <param name="Certificate">The proof.</param>
/// <param name="Signature">The sender's signature.</param>
[MemoryPackable]
public sealed partial record CheckpointProof(NodeId Author, CheckpointCertificate Certificate, byte[] Signature)
    : PbftMessage(Author, Signature)
{
    internal override bool IsWellFormed(Membership members) => IsByReplica(members) && Certificate?.IsWellFormed(members) == true;

    private protected override Hash256 ComputeDigest(Membership members)
    {
        var writer = Statement.Begin(stackalloc byte[512], members.ClusterId, StatementKind.CheckpointProof, Author);
        Certificate.Write(ref writer);
        return writer.Digest();
    }
}

/// <summary>A replica asks for a part of the state of a checkpoint.</summary>
/// <param name="Author">The replica.</param>
/// <param name="Sequence">The checkpoint.</param>
/// <param name="Index">The index of the part, from 0.</param>
/// <param name="Signature">The replica's signature.</param>
[MemoryPackable]
public sealed partial record FetchState(NodeId Author, long Sequence, int Index, byte[] Signature) : PbftMessage(Author, Signature)
{
    internal override bool IsWellFormed(Membership members) => IsByReplica(members) && IsNumber(Sequence, 1) && Index >= 0;

    private protected override Hash256 ComputeDigest(Membership members) =>
        About(members, StatementKind.FetchState, Index, Sequence, default);
}

/// <summary>
/// A part of the state of a checkpoint, with its Merkle path to the root of its section. Part 0 is the summary of all sections.
/// </summary>
/// <param name="Author">The replica that sends it.</param>
/// <param name="Sequence">The checkpoint.</param>
/// <param name="Index">The index of the part, from 0.</param>
/// <param name="Length">The length of the part's section in bytes.</param>
/// <param name="Bytes">The part.</param>
/// <param name="Path">The sibling hashes on the path to the root of the Merkle tree, from the leaf up.</param>
/// <param name="Signature">The sender's signature.</param>
[MemoryPackable]
public sealed partial record StateChunk(
    NodeId Author, long Sequence, int Index, int Length, byte[] Bytes, Hash256[] Path, byte[] Signature)
    : PbftMessage(Author, Signature)
{
    internal override bool IsWellFormed(Membership members) =>
        IsByReplica(members) && IsNumber(Sequence, 1) && Index >= 0 && Length >= 1 && Bytes is not null
        && Path is { Length: <= 32 };

    private protected override Hash256 ComputeDigest(Membership members)
    {
        var writer = Statement.Begin(new byte[512 + Bytes.Length], members.ClusterId, StatementKind.StateChunk, Author);
        writer.Int64(Sequence);
        writer.Int32(Index);
        writer.Int32(Length);
        writer.Bytes(Bytes);
        writer.Int32(Path.Length);
        foreach (var sister in Path) writer.Hash(sister);
        return writer.Digest();
    }
}

/// <summary>A replica requests a batch of which a new view contains only the digest.</summary>
/// <param name="Author">The replica.</param>
/// <param name="Sequence">The sequence number.</param>
/// <param name="Digest">The batch's digest.</param>
/// <param name="Signature">The replica's signature.</param>
[MemoryPackable]
public sealed partial record FetchBatch(NodeId Author, long Sequence, Hash256 Digest, byte[] Signature) : PbftMessage(Author, Signature)
{
    internal override bool IsWellFormed(Membership members) => IsByReplica(members) && IsNumber(Sequence, 1);

    private protected override Hash256 ComputeDigest(Membership members) =>
        About(members, StatementKind.FetchBatch, view: 0, Sequence, Digest);
}

/// <summary>The reply to <see cref="FetchBatch"/>. The receiver verifies the batch by its digest.</summary>
/// <param name="Author">The replica that sends it.</param>
/// <param name="Sequence">The sequence number.</param>
/// <param name="Batch">The requests.</param>
/// <param name="Signature">The sender's signature.</param>
[MemoryPackable]
public sealed partial record BatchBody(NodeId Author, long Sequence, Request[] Batch, byte[] Signature) : PbftMessage(Author, Signature)
{
    internal Hash256 BatchDigest(Membership members) => BatchDigestOf(members, Batch);

    internal override bool IsWellFormed(Membership members) =>
        IsByReplica(members) && IsNumber(Sequence, 1) && Batches.AreWellFormed(members, Batch);

    private protected override Hash256 ComputeDigest(Membership members) =>
        About(members, StatementKind.BatchBody, view: 0, Sequence, BatchDigest(members));
}

/// <summary>
/// A replica suspects its primary and wants to leave for a later view. It continues in its current view until enough others want to leave
/// as well.
/// </summary>
/// <param name="Author">The replica.</param>
/// <param name="View">The view for which it wants to leave.</param>
/// <param name="Signature">The replica's signature.</param>
[MemoryPackable]
public sealed partial record Complaint(NodeId Author, long View, byte[] Signature) : PbftMessage(Author, Signature)
{
    internal override bool IsWellFormed(Membership members) => IsByReplica(members) && IsNumber(View, 1);

    private protected override Hash256 ComputeDigest(Membership members) =>
        About(members, StatementKind.Complaint, View, sequence: 0, default);
}

/// <summary>A replica has lost its disk, and asks the others for their progress.</summary>
/// <param name="Author">The replica.</param>
/// <param name="Attempt">A random number, which the replies repeat.</param>
/// <param name="Signature">The replica's signature.</param>
[MemoryPackable]
public sealed partial record RejoinRequest(NodeId Author, long Attempt, byte[] Signature) : PbftMessage(Author, Signature)
{
    internal override bool IsWellFormed(Membership members) => IsByReplica(members);

    private protected override Hash256 ComputeDigest(Membership members) =>
        About(members, StatementKind.RejoinRequest, Attempt, sequence: 0, default);
}

/// <summary>The reply to <see cref="RejoinRequest"/>.</summary>
/// <param name="Author">The replying replica.</param>
/// <param name="Attempt">The number from the request.</param>
/// <param name="View">The view of the replying replica.</param>
/// <param name="Stable">Its stable checkpoint, with proof.</param>
/// <param name="Signature">Its signature.</param>
[MemoryPackable]
public sealed partial record RejoinReply(NodeId Author, long Attempt, long View, CheckpointCertificate Stable, byte[] Signature)
    : PbftMessage(Author, Signature)
{
    internal override bool IsWellFormed(Membership members) =>
        IsByReplica(members) && IsNumber(View) && Stable?.IsWellFormed(members) == true;

    private protected override Hash256 ComputeDigest(Membership members)
    {
        var writer = Statement.Begin(stackalloc byte[512], members.ClusterId, StatementKind.RejoinReply, Author);
        writer.Int64(Attempt);
        writer.Int64(View);
        Stable.Write(ref writer);
        return writer.Digest();
    }
}

/// <summary>A part of a message that is too long to be sent in one piece.</summary>
/// <param name="Author">The sender of this part. The whole message may have another author.</param>
/// <param name="Whole">The digest of the whole encoded message.</param>
/// <param name="Length">The length of the whole message in bytes.</param>
/// <param name="Index">The index of the part, from 0.</param>
/// <param name="Bytes">The part.</param>
/// <param name="Signature">The sender's signature.</param>
[MemoryPackable]
public sealed partial record MessagePart(NodeId Author, Hash256 Whole, int Length, int Index, byte[] Bytes, byte[] Signature)
    : PbftMessage(Author, Signature)
{
    internal override bool IsWellFormed(Membership members) =>
        IsByReplica(members) && Length >= 1 && Index >= 0 && Bytes is { Length: <= LongMessages.PartBytes };

    private protected override Hash256 ComputeDigest(Membership members)
    {
        var writer = Statement.Begin(new byte[512 + Bytes.Length], members.ClusterId, StatementKind.MessagePart, Author);
        writer.Hash(Whole);
        writer.Int32(Length);
        writer.Int32(Index);
        writer.Bytes(Bytes);
        return writer.Digest();
    }
}

/// <summary>A prepare or a commit.</summary>
internal interface IVote
{
    long View { get; }

    long Sequence { get; }

    Hash256 Digest { get; }
}
