namespace Faultline.Model.Randomness;

/// <summary>Hash functions with the same result in every process and on every machine, unlike <c>GetHashCode</c>.</summary>
public static class StableHash
{
    /// <summary>The initial value for a chain of <see cref="Mix"/> calls.</summary>
    public const ulong Start = 0x9E3779B97F4A7C15;

    /// <summary>Adds a number to a running hash. The order of the numbers matters.</summary>
    /// <param name="hash">The hash so far.</param>
    /// <param name="value">The number.</param>
    /// <returns>The new hash.</returns>
    public static ulong Mix(ulong hash, ulong value)
    {
        // One round of wyhash: the halves of a 128-bit product, folded.
        // The low half is multiplied again, because BigMul hands it over through memory, which is slower.
        var (left, right) = (hash ^ 0xA0761D6478BD642F, value ^ 0xE7037ED1A0B428DB);
        return unchecked(Math.BigMul(left, right, out _) ^ (left * right) ^ (hash * 0x9FB21C651E98DF25));
    }

    /// <summary>Computes the hash of bytes (XXH3, 64 bits).</summary>
    /// <param name="bytes">The bytes.</param>
    /// <returns>The hash.</returns>
    public static ulong Of(ReadOnlySpan<byte> bytes) => System.IO.Hashing.XxHash3.HashToUInt64(bytes);

    /// <summary>Computes the hash of a string, over its UTF-16 code units.</summary>
    /// <param name="text">The string.</param>
    /// <returns>The hash.</returns>
    public static ulong Of(string text)
    {
        var hash = Start;
        foreach (var unit in text) hash = Mix(hash, unit);
        return Mix(hash, (ulong)text.Length);
    }
}
