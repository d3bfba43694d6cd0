namespace Faultline.Exploring.Storage;

/// <summary>Hashes in a temporary file, in ascending order. Finding one takes one read.</summary>
/// <remarks>Several threads may search it while none merges.</remarks>
internal sealed class SortedHashes : IDisposable
{
    private const int BlockLength = 64;
    private const int BufferLength = 1 << 12;

    /// <summary>The first hash of each block.</summary>
    private readonly List<UInt128> _firsts = [];
    private Spool<UInt128> _all = NewSpool();

    public bool Contains(UInt128 hash)
    {
        var block = _firsts.BinarySearch(hash);
        return block >= 0
            || (~block > 0 && _all.Read((long)(~block - 1) * BlockLength, stackalloc UInt128[BlockLength]).BinarySearch(hash) >= 0);
    }

    /// <summary>Adds hashes that are in ascending order and new.</summary>
    public void Merge(ReadOnlySpan<UInt128> added)
    {
        using var before = _all;
        _all = NewSpool();
        _firsts.Clear();
        var buffer = new UInt128[BufferLength];
        var next = 0;
        for (var start = 0L; start < before.Count; start += buffer.Length)
        {
            foreach (var hash in before.Read(start, buffer))
            {
                while (next < added.Length && added[next] < hash) Append(added[next++]);
                Append(hash);
            }
        }

        foreach (var hash in added[next..]) Append(hash);
    }

    public void Dispose() => _all.Dispose();

    private static Spool<UInt128> NewSpool() => new(memory: 1 << 16);

    private void Append(UInt128 hash)
    {
        if (_all.Count % BlockLength == 0) _firsts.Add(hash);
        _all.Add(hash);
    }
}
