using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Pbft;

/// <summary>The purpose of a signature. Its number is signed too, so that no signature can be used for another purpose.</summary>
public enum StatementKind : byte
{
    /// <summary>A client requests an operation.</summary>
    Request = 1,

    /// <summary>A replica replies to a client.</summary>
    Reply,

    /// <summary>The primary gives a batch its sequence number in a view.</summary>
    PrePrepare,

    /// <summary>A replica accepts this sequence number.</summary>
    Prepare,

    /// <summary>A replica knows that a quorum has accepted the sequence number.</summary>
    Commit,

    /// <summary>A replica reports its state after a sequence number.</summary>
    Checkpoint,

    /// <summary>A replica leaves for a later view.</summary>
    ViewChange,

    /// <summary>A primary begins its view.</summary>
    NewView,

    /// <summary>A replica reports its progress.</summary>
    Status,

    /// <summary>Proof of a stable checkpoint.</summary>
    CheckpointProof,

    /// <summary>A replica requests a part of a state.</summary>
    FetchState,

    /// <summary>A part of a state.</summary>
    StateChunk,

    /// <summary>A replica requests a batch by its digest.</summary>
    FetchBatch,

    /// <summary>The requested batch.</summary>
    BatchBody,

    /// <summary>A replica has lost its disk, and asks the others for their progress.</summary>
    RejoinRequest,

    /// <summary>The reply to a replica that has lost its disk.</summary>
    RejoinReply,

    /// <summary>A part of a message that is too long to be sent in one piece.</summary>
    MessagePart,

    /// <summary>A replica wants to leave its view.</summary>
    Complaint,
}

/// <summary>The digests that replicas sign: the kind, the cluster, the author and the content, in canonical bytes.</summary>
internal static class Statement
{
    /// <summary>The beginning of every statement: the protocol and the version of its canonical encoding.</summary>
    public static ReadOnlySpan<byte> Domain => "faultline/pbft/1"u8;

    private const int FixedLength = 16 + Hash256.Size + 1 + sizeof(int) + sizeof(long) + sizeof(long) + Hash256.Size;

    /// <summary>Gets the digest of a statement about a sequence number in a view, which is all that agreement needs.</summary>
    /// <param name="cluster">The cluster's identifier.</param>
    /// <param name="kind">The kind of statement.</param>
    /// <param name="author">The author.</param>
    /// <param name="view">The view; zero if there is none.</param>
    /// <param name="sequence">The sequence number; zero if there is none.</param>
    /// <param name="digest">The digest that the statement is about.</param>
    public static Hash256 About(in Hash256 cluster, StatementKind kind, NodeId author, long view, long sequence, in Hash256 digest)
    {
        var writer = Begin(stackalloc byte[FixedLength], cluster, kind, author);
        writer.Int64(view);
        writer.Int64(sequence);
        writer.Hash(digest);
        return writer.Digest();
    }

    /// <summary>Creates a writer on a buffer, and writes the common beginning of all statements.</summary>
    public static CanonicalWriter Begin(Span<byte> buffer, scoped in Hash256 cluster, StatementKind kind, NodeId author)
    {
        var writer = new CanonicalWriter(buffer);
        foreach (var octet in Domain) writer.Byte(octet);
        writer.Hash(cluster);
        writer.Byte((byte)kind);
        writer.Name(author);
        return writer;
    }
}
