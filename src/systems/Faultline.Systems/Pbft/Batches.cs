using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Pbft;

/// <summary>Batches of requests. All requests of a batch share one sequence number.</summary>
internal static class Batches
{
    /// <summary>The null request, which has no effect. A new view proposes it for sequence numbers without a prepared batch.</summary>
    public static Request[] Null { get; } = [];

    /// <summary>Computes the digest of a batch: its requests in order, each by the content that its client has signed.</summary>
    public static Hash256 DigestOf(Membership members, Request[] batch)
    {
        var writer = new CanonicalWriter(stackalloc byte[1_024]);
        foreach (var octet in Statement.Domain) writer.Byte(octet);
        writer.Hash(members.ClusterId);
        writer.Int32(batch.Length);
        foreach (var request in batch) writer.Hash(request.SignedDigest(members));
        return writer.Digest();
    }

    /// <summary>
    /// The maximum total size of the requests in a batch, by <see cref="Request.Bytes"/>. The encoded batch is at most one and a half times
    /// as long, so it fits into one message.
    /// </summary>
    public const long MaxBytes = 1 << 20;

    /// <summary>Whether every request is well-formed and there are not too many.</summary>
    public static bool AreWellFormed(Membership members, Request[]? batch)
    {
        if (batch is null || batch.Length > PbftSettings.MaxRequests) return false;
        var bytes = 0L;
        foreach (var request in batch)
        {
            if (request is null || !request.IsWellFormed(members)) return false;
            bytes += request.Bytes;
        }

        return bytes <= MaxBytes;
    }
}
