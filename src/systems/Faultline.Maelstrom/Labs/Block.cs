using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Faultline.Maelstrom.Labs;

/// <summary>A block as a miner submits it, valid or not.</summary>
/// <param name="Parent">The hash of the block before it.</param>
/// <param name="Bits">The number of zero bits with which its hash must begin.</param>
/// <param name="Coin">The coin that its one payment spends.</param>
/// <param name="Nonce">The number that the miner has searched for.</param>
/// <param name="Hash">The hash that it claims to have.</param>
internal sealed record Block(string Parent, int Bits, string Coin, int Nonce, string Hash)
{
    /// <summary>The parent of the first block.</summary>
    public const string Genesis = "genesis";

    private const int HashLength = 64, NameLength = 6;

    /// <summary>Finds a nonce with which the hash begins with exactly so many zero bits.</summary>
    public static Block Mine(string parent, int bits, string coin, int zeros)
    {
        var block = new Block(parent, bits, coin, Nonce: 0, Hash: "");
        while (block.Zeros() != zeros) block = block with { Nonce = block.Nonce + 1 };
        return block with { Hash = Convert.ToHexStringLower(block.Digest()) };
    }

    /// <summary>Gets the end of a hash, because all hashes begin alike.</summary>
    public static string NameOf(string hash) =>
        hash.Length == HashLength ? $"..{hash[^NameLength..]}" : Problem.Shorten(hash);

    /// <summary>Returns why the block is invalid on any chain; null if it is not.</summary>
    public string? Flaw()
    {
        if (Hash != Convert.ToHexStringLower(Digest())) return "its hash is not that of its content";
        return Zeros() < Bits ? $"its hash begins with {Zeros()} zero bits instead of {Bits}" : null;
    }

    private byte[] Digest() => SHA256.HashData(Encoding.UTF8.GetBytes($"{Parent} {Bits} {Coin} {Nonce}"));

    private int Zeros() => int.LeadingZeroCount(BinaryPrimitives.ReadInt32BigEndian(Digest()));
}
