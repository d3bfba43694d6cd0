using Faultline.Simulation.Disks;

namespace Faultline.Programs.Disks;

/// <summary>Finds what programs write to a file through shared maps, by comparing it with a copy.</summary>
internal sealed class MappedPages
{
    private const int PageBytes = PageCache.PageBytes;
    private const int PagesAtOnce = 64;

    private static readonly ReadOnlyMemory<byte> Zeros = new byte[PageBytes];

    private readonly RealFile _file;

    /// <summary>The pages that had more than zeros at the last look, by number.</summary>
    private readonly SortedDictionary<long, byte[]> _pages = [];

    public MappedPages(RealFile file)
    {
        _file = file;
        Compare(0, long.MaxValue);
    }

    /// <summary>Takes over what a call has changed in a range, which is no write through a map.</summary>
    public void Refresh(long start, long end, bool hasRemoved)
    {
        if (hasRemoved)
        {
            foreach (var page in _pages.Keys.Where(page => page >= start / PageBytes && page <= (end - 1) / PageBytes)
                .ToList())
                _pages.Remove(page);
        }

        Compare(start, end);
    }

    /// <summary>Gets what has changed in the pages of a range since the last look.</summary>
    /// <returns>For each changed page, what the changed bytes were.</returns>
    public List<Overwritten> Compare(long start, long end)
    {
        var (changes, length) = (new List<Overwritten>(), _file.Length);
        end = Math.Min(length, (Math.Min(end, length) + PageBytes - 1) / PageBytes * PageBytes);
        var buffer = new byte[Math.Clamp(end - start + PageBytes, 0, PagesAtOnce * PageBytes) / PageBytes * PageBytes
            + PageBytes];
        foreach (var part in _file.DataIn(start / PageBytes * PageBytes, end))
        {
            for (var offset = part.Start / PageBytes * PageBytes; offset < part.End; offset += buffer.Length)
            {
                var read = buffer.AsSpan(0, (int)Math.Min(buffer.Length, part.End - offset));
                _file.Read(offset, read);
                for (var place = 0; place < read.Length; place += PageBytes)
                {
                    if (Compare(offset + place, read[place..Math.Min(place + PageBytes, read.Length)],
                        length) is { } change)
                        changes.Add(change);
                }
            }
        }

        return changes;
    }

    private Overwritten? Compare(long offset, ReadOnlySpan<byte> now, long length)
    {
        var before = _pages.TryGetValue(offset / PageBytes, out var known) ? known : Zeros;
        var (first, end) = (now.CommonPrefixLength(before.Span), now.Length);
        if (first == end) return null;
        while (now[end - 1] == before.Span[end - 1]) end--;
        now.CopyTo(_pages[offset / PageBytes] = new byte[PageBytes]);
        return new Overwritten(offset + first, before[first..end].ToArray(), length);
    }
}
