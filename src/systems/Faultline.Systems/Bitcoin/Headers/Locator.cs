using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Headers;

/// <summary>Creates and evaluates block locators, which describe a chain by a few hashes.</summary>
public static class Locator
{
    /// <summary>The maximum number of hashes in a locator (Bitcoin Core, MAX_LOCATOR_SZ).</summary>
    public const int MaxHashes = 101;

    /// <inheritdoc cref="MaxHashes"/>
    [Obsolete("Use MaxHashes.")]
    public const int MostHashes = MaxHashes;

    /// <summary>The maximum number of headers in a response (Bitcoin Core, MAX_HEADERS_RESULTS).</summary>
    public const int MaxHeaders = 2000;

    /// <inheritdoc cref="MaxHeaders"/>
    [Obsolete("Use MaxHeaders.")]
    public const int MostHeaders = MaxHeaders;

    private const int SingleSteps = 10;

    /// <summary>Creates a locator: the last ten hashes, and then hashes at doubling distances back to the genesis block.</summary>
    /// <param name="tip">The last block of the chain.</param>
    /// <returns>The hashes, newest first; about 10 + log2 n for a chain of n blocks.</returns>
    public static Hash256[] Of(HeaderEntry tip)
    {
        var hashes = new List<Hash256>();
        var step = 1;
        for (var height = tip.Height; height > 0; height -= step)
        {
            hashes.Add(tip.Ancestor(height).Hash);
            if (hashes.Count >= SingleSteps) step = Math.Min(2 * step, tip.Height);
        }

        return [.. hashes, tip.Ancestor(0).Hash];
    }

    /// <summary>Finds the newest block of a chain that a locator contains.</summary>
    /// <param name="tree">The known blocks.</param>
    /// <param name="tip">The last block of the chain.</param>
    /// <param name="locator">Hashes from a peer, of any number and content.</param>
    /// <returns>The block; the genesis block if no hash is known.</returns>
    public static HeaderEntry FindFork(BlockTree tree, HeaderEntry tip, IReadOnlyList<Hash256> locator)
    {
        foreach (var hash in locator)
        {
            if (tree.Find(hash) is not { } entry) continue;
            if (entry.IsAncestorOf(tip)) return entry;
            if (tip.IsAncestorOf(entry)) return tip;
        }

        return tree.Genesis;
    }

    /// <summary>Gets the blocks of a chain after a given one.</summary>
    /// <param name="tip">The last block of the chain.</param>
    /// <param name="after">A block of the chain.</param>
    /// <param name="stop">The hash of the last block to return; zero for as many as possible.</param>
    /// <param name="most">The maximum number of blocks.</param>
    /// <returns>The blocks, oldest first.</returns>
    public static IReadOnlyList<HeaderEntry> Following(HeaderEntry tip, HeaderEntry after, Hash256 stop, int most = MaxHeaders)
    {
        var blocks = new HeaderEntry[Math.Min(tip.Height - after.Height, most)];
        var at = tip.Ancestor(after.Height + blocks.Length);
        for (var i = blocks.Length - 1; i >= 0; i--)
        {
            blocks[i] = at;
            at = at.Parent!;
        }

        var last = stop == Hash256.Zero ? -1 : Array.FindIndex(blocks, block => block.Hash == stop);
        return last < 0 ? blocks : blocks[..(last + 1)];
    }
}
