namespace Faultline.Systems.BlockChain;

/// <summary>Proves that a transaction is in a block, to a verifier that has only the header.</summary>
/// <remarks>
/// <para>
/// Each index in a list of given length has exactly one proof. The last node of an odd row needs no sibling, because it is its own.
/// </para>
/// <para>
/// The root proves neither the length of the list nor that the proven hash is that of a transaction. An inner node is the hash of 64 bytes
/// (two hashes), so a transaction of exactly 64 bytes could serve to prove another one that is not in the block, and half a tree could pass
/// as one transaction. <see cref="VerifyTransaction"/> therefore rejects 64 bytes, as Bitcoin's relay policy does, but not its consensus
/// rules. <see cref="Verify"/> sees only hashes, so it cannot.
/// </para>
/// </remarks>
/// <param name="Index">The index of the transaction in the block.</param>
/// <param name="Count">The number of transactions in the block.</param>
/// <param name="Siblings">The sibling hashes along the path, from the leaf up.</param>
public sealed record MerkleProof(int Index, int Count, IReadOnlyList<Hash256> Siblings)
{
    /// <summary>The maximum number of transactions.</summary>
    public const int MaxLeaves = 1 << 17;

    /// <inheritdoc cref="MaxLeaves"/>
    [Obsolete("Use MaxLeaves.")]
    public const int MostLeaves = MaxLeaves;

    /// <summary>The maximum number of siblings: one for each row above <see cref="MaxLeaves"/> leaves.</summary>
    private const int MaxSiblings = 17;

    /// <summary>The index is out of range, or the list is empty or too long.</summary>
    public static readonly Rejection BadPlace = new("proof-bad-place", RejectionKind.Malformed);

    /// <summary>The number of siblings does not match the index.</summary>
    public static readonly Rejection BadLength = new("proof-bad-length", RejectionKind.Malformed);

    /// <summary>A node equals its sibling: the list would be mutated (CVE-2012-2459), and the index need not exist.</summary>
    public static readonly Rejection Repeated = new("proof-repeated-node", RejectionKind.Mutated);

    /// <summary>The path leads to a different root.</summary>
    public static readonly Rejection BadRoot = new("proof-bad-root", RejectionKind.Invalid);

    /// <summary>64 bytes could be an inner node.</summary>
    public static readonly Rejection AmbiguousSize = new("proof-64-byte-transaction", RejectionKind.Invalid);

    /// <inheritdoc cref="Create"/>
    [Obsolete("Use Create.")]
    public static MerkleProof Of(ReadOnlySpan<Hash256> leaves, int index) => Create(leaves, index);

    /// <summary>Creates the proof for one transaction.</summary>
    /// <param name="leaves">The ids of all transactions, in order.</param>
    /// <param name="index">The index of the transaction.</param>
    /// <returns>The proof.</returns>
    public static MerkleProof Create(ReadOnlySpan<Hash256> leaves, int index)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(index);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(index, leaves.Length);
        var siblings = new List<Hash256>();
        Hash256[] row = [.. leaves];
        for (var (place, length) = (index, row.Length); length > 1; (place, length) = (place / 2, (length + 1) / 2))
        {
            if ((place ^ 1) < length) siblings.Add(row[place ^ 1]);
            for (var i = 0; i < length; i += 2) row[i / 2] = MerkleTree.Parent(row[i], row[Math.Min(i + 1, length - 1)]);
        }

        return new MerkleProof(index, leaves.Length, siblings);
    }

    /// <summary>Verifies that a hash is at the proof's index under a root.</summary>
    /// <param name="root">The Merkle root from a validated header.</param>
    /// <param name="leaf">The hash.</param>
    /// <returns>Null if the proof is valid, else the reason why not.</returns>
    public Rejection? Verify(Hash256 root, Hash256 leaf)
    {
        if (Count is < 1 or > MaxLeaves || Index < 0 || Index >= Count) return BadPlace;
        var (node, used) = (leaf, 0);
        for (var (place, length) = (Index, Count); length > 1; (place, length) = (place / 2, (length + 1) / 2))
        {
            var sibling = node;
            if ((place ^ 1) < length)
            {
                if (used == Siblings.Count) return BadLength;
                sibling = Siblings[used++];
                if (sibling == node) return Repeated;
            }

            node = place % 2 == 0 ? MerkleTree.Parent(node, sibling) : MerkleTree.Parent(sibling, node);
        }

        if (used != Siblings.Count) return BadLength;
        return node == root ? null : BadRoot;
    }

    /// <summary>Verifies that a transaction is in the block with a root.</summary>
    /// <param name="root">The Merkle root from a validated header.</param>
    /// <param name="transaction">The serialized transaction.</param>
    /// <returns>Null if the proof is valid, else the reason why not.</returns>
    public Rejection? VerifyTransaction(Hash256 root, ReadOnlySpan<byte> transaction) =>
        transaction.Length == 2 * Hash256.Size ? AmbiguousSize : Verify(root, Hash256.DoubleSha256(transaction));

    /// <summary>Writes the proof.</summary>
    /// <param name="output">The writer.</param>
    public void Write(WireWriter output)
    {
        output.WriteCompactSize(Index);
        output.WriteCompactSize(Count);
        output.WriteCompactSize(Siblings.Count);
        foreach (var sibling in Siblings) output.WriteHash(sibling);
    }

    /// <summary>Parses a proof.</summary>
    /// <param name="bytes">The bytes of one proof.</param>
    /// <param name="proof">The proof, if the bytes are valid.</param>
    /// <returns>Null if the bytes are valid, else the reason why not.</returns>
    public static Rejection? TryRead(ReadOnlySpan<byte> bytes, out MerkleProof? proof)
    {
        proof = null;
        var input = new WireReader(bytes);
        var (index, count) = ((int)input.ReadCompactSize(MaxLeaves), (int)input.ReadCompactSize(MaxLeaves));
        var siblings = new Hash256[input.ReadCount(Hash256.Size, MaxSiblings)];
        foreach (ref var sibling in siblings.AsSpan()) sibling = input.ReadHash();
        if (input.End() is { } why) return why;
        if (index >= count) return BadPlace;
        if (siblings.Length != Needed(index, count)) return BadLength;
        proof = new MerkleProof(index, count, siblings);
        return null;
    }

    private static int Needed(int index, int count)
    {
        var needed = 0;
        for (var (place, length) = (index, count); length > 1; (place, length) = (place / 2, (length + 1) / 2))
            if ((place ^ 1) < length) needed++;
        return needed;
    }
}
