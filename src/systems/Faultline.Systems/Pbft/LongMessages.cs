using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using Faultline.Systems.BlockChain;
using Faultline.Systems.Journals;
using MemoryPack;

namespace Faultline.Systems.Pbft;

/// <summary>Sends long view changes and new views in parts: their length grows with the window and the number of replicas.</summary>
/// <remarks>
/// A few parts are sent at once. The next ones follow each time that the receiver reports its progress, in rotation, so that all of them
/// arrive although some are lost. All other messages between replicas have bounds that fit into one message.
/// </remarks>
internal sealed class LongMessages(ReplicaState state)
{
    /// <summary>The length of a part, and the maximum length of a message that is sent in one piece, in bytes.</summary>
    public const int PartBytes = 1 << 20;

    private const int PartsAtOnce = 4;

    /// <summary>The maximum size of a message without its lists, in bytes, including the signature.</summary>
    private const int HeadBytes = 256;

    private readonly int[] _next = new int[state.Members.Count];
    private readonly Incoming?[] _incoming = new Incoming?[state.Members.Count];
    private PbftMessage? _message;
    private byte[] _bytes = [];

    /// <summary>The memory used by parts from other replicas, in bytes.</summary>
    public long Bytes => _incoming.Sum(static incoming => (long)(incoming?.Bytes ?? 0));

    /// <summary>Sends a message to all other replicas.</summary>
    public void Broadcast(NodeContext context, PbftMessage message)
    {
        if (MaxBytesOf(message) <= PartBytes) context.Broadcast(state.Members.Nodes, message);
        else
            foreach (var node in state.Members.Nodes)
                if (node != state.Self)
                    Send(context, node, message);
    }

    /// <summary>Sends a message, or the next parts of it.</summary>
    public void Send(NodeContext context, NodeId to, PbftMessage message)
    {
        if (MaxBytesOf(message) <= PartBytes)
        {
            context.Send(to, message);
            return;
        }

        if (!ReferenceEquals(_message, message))
        {
            (_message, _bytes) = (message, MemoryPackSerializer.Serialize(message));
            Array.Clear(_next);
        }

        var count = CountOf(_bytes.Length);
        var whole = Hash256.Sha256(_bytes);
        ref var next = ref _next[state.Members.PlaceOf(to)];
        for (var i = 0; i < Math.Min(count, PartsAtOnce); i++, next = (next + 1) % count)
        {
            var from = next * PartBytes;
            var bytes = _bytes[from..Math.Min(_bytes.Length, from + PartBytes)];
            context.Send(to, state.Sign(new MessagePart(state.Self, whole, _bytes.Length, next, bytes, [])));
        }
    }

    /// <summary>Processes a part. Only the latest message of each replica is assembled.</summary>
    /// <param name="part">The part, whose signature has been verified.</param>
    /// <param name="message">The message, if it is complete. It has not been validated yet.</param>
    /// <returns>Whether the message is complete.</returns>
    public bool TryJoin(MessagePart part, [NotNullWhen(true)] out PbftMessage? message)
    {
        message = null;
        if (part.Length > LongestOf(state.Members, state.Settings.Window)) return false;
        ref var incoming = ref _incoming[state.Members.PlaceOf(part.Author)];
        if (incoming?.Whole != part.Whole || incoming.Length != part.Length) incoming = new Incoming(part.Whole, part.Length);
        if (!incoming.Take(part) || incoming.Bytes < incoming.Length) return false;
        var bytes = BytesInParts.Of(incoming.Parts).ToArray();
        incoming = null;
        return Hash256.Sha256(bytes) == part.Whole && StrangeBytes.TryRead(bytes, out message);
    }

    /// <summary>Gets the number of parts of a message with the given length.</summary>
    public static int CountOf(int length) => (length + PartBytes - 1) / PartBytes;

    /// <summary>
    /// The maximum length of a new view, in bytes: a quorum of view changes with a certificate for each number of the window.
    /// </summary>
    public static long LongestOf(Membership members, int window) =>
        members.Count * (HeadBytes + ((window + 1) * PreparedCertificate.BytesWith(members.Count)))
        + (2L * window * Proposal.MaxBytes) + HeadBytes;

    /// <summary>The maximum encoded length of a message in bytes, for those that grow with the cluster; zero for the others.</summary>
    private static long MaxBytesOf(PbftMessage message) => message switch
    {
        ViewChange change => HeadBytes + PreparedCertificate.BytesWith(change.Stable.Endorsements.Length)
            + change.Prepared.Sum(static certificate => PreparedCertificate.BytesWith(certificate.Prepares.Length)),
        NewView newView => HeadBytes + newView.ViewChanges.Sum(MaxBytesOf) + ((long)newView.Proposals.Length * Proposal.MaxBytes),
        _ => 0,
    };

    private sealed class Incoming(Hash256 whole, int length)
    {
        public Hash256 Whole { get; } = whole;

        public int Length { get; } = length;

        public ReadOnlyMemory<byte>[] Parts { get; } = new ReadOnlyMemory<byte>[CountOf(length)];

        public int Bytes { get; private set; }

        /// <summary>Stores a part.</summary>
        /// <returns>Whether the part is new.</returns>
        public bool Take(MessagePart part)
        {
            if (part.Index >= Parts.Length || !Parts[part.Index].IsEmpty) return false;
            if (part.Bytes.Length != Math.Min(PartBytes, Length - (part.Index * PartBytes))) return false;
            Parts[part.Index] = part.Bytes;
            Bytes += part.Bytes.Length;
            return true;
        }
    }
}
