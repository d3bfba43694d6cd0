using System.Text;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.BlockChain;

namespace Faultline.Workbench.Mining;

/// <summary>A block as others see it after the past was changed.</summary>
/// <param name="Header">The header, which may differ from the original.</param>
/// <param name="Hash">Its hash.</param>
/// <param name="IsLinked">Whether it names an existing block as the previous one, and so do all blocks before it.</param>
/// <param name="Problem">Why nodes refuse it; null if they accept it.</param>
public sealed record CheckedBlock(BlockHeader Header, Hash256 Hash, bool IsLinked, string? Problem);

/// <summary>A forged change to the content of a block. The forger may mine the block and some of those after it again.</summary>
/// <param name="Edited">The place of the block in <see cref="BlockHistory.Blocks"/>.</param>
/// <param name="Text">The new content.</param>
/// <param name="Mined">The number of blocks that are mined again, from the edited one on.</param>
public sealed record Forgery(int Edited, string Text, int Mined)
{
    /// <summary>The number of hashes that this has taken so far.</summary>
    public long Hashes { get; private set; }

    /// <summary>Checks all blocks as a node does.</summary>
    /// <param name="history">The blocks.</param>
    /// <returns>The checked blocks, in the same order.</returns>
    public IReadOnlyList<CheckedBlock> Check(BlockHistory history)
    {
        ArgumentNullException.ThrowIfNull(history);
        var edited = history.Blocks[Edited].Entry;
        var found = new Dictionary<HeaderEntry, CheckedBlock>();
        Hashes = 0;
        foreach (var (entry, _, _) in history.Blocks)
        {
            var parent = found.GetValueOrDefault(entry.Parent!);
            var previous = parent?.Hash ?? entry.Parent!.Hash;
            var header = entry.Header;
            if (entry == edited) header = header with { MerkleRoot = Hash256.Sha256(Encoding.UTF8.GetBytes(Text)) };
            if (IsMined(entry, edited, history.Tip!)) header = Mine(header with { Previous = previous });
            var hash = header.Hash();
            var problem = !Target.IsMet(hash, header.Bits, UInt256.MaxValue) ? "Its hash proves no work."
                : header.Previous != previous ? "It names a previous block that does not exist."
                : parent?.Problem is not null ? "It builds on a block that is refused."
                : null;
            found.Add(entry, new CheckedBlock(header, hash, header.Previous == previous && parent?.Problem is null, problem));
        }

        return [.. history.Blocks.Select(block => found[block.Entry])];
    }

    private bool IsMined(HeaderEntry entry, HeaderEntry edited, HeaderEntry tip) =>
        entry.Height - edited.Height < Mined && edited.IsAncestorOf(entry) && (entry == edited || entry.IsAncestorOf(tip));

    private BlockHeader Mine(BlockHeader header)
    {
        for (header = header with { Nonce = 0 }; ; header = header with { Nonce = header.Nonce + 1 })
        {
            Hashes++;
            if (Target.IsMet(header.Hash(), header.Bits, UInt256.MaxValue)) return header;
        }
    }
}
