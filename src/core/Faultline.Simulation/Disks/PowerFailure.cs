using static System.FormattableString;

namespace Faultline.Simulation.Disks;

/// <summary>
/// One power loss: chooses what the disk has of the unsynced changes, takes back the rest, and says so.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>Each sector has the content that it had at some moment since it was last made durable.</item>
/// <item>A file has a length that it had since then, or one that ends with a page. Data that is missing before the end
/// reads as zeros; with POSIX it can be garbage.</item>
/// <item>On ext4 and XFS no file grows by a write that came after a lost entry of the journal.</item>
/// </list>
/// </remarks>
internal sealed class PowerFailure
{
    private const int SectorBytes = DiskFile.SectorBytes;
    private const int SectorsOfPage = PageCache.PageBytes / SectorBytes;
    private const long All = long.MaxValue;

    private readonly DiskModel _model;
    private readonly Survivors _keeps;
    private readonly Prng _names;
    private readonly Prng _data;
    private readonly List<(long Number, CachedFile? File, string Words)> _losses = [];
    private long _newestWrite;

    /// <param name="model">The file system.</param>
    /// <param name="keeps">What stays; null for the choice of the seed.</param>
    /// <param name="seed">Makes the choices.</param>
    public PowerFailure(DiskModel model, Survivors? keeps, ulong seed)
    {
        (_model, _names, _data) = (model, Prng.Stream(seed, "names"), Prng.Stream(seed, "data"));
        var drawn = _names.Below(3) == 0 ? Survivors.Random : (Survivors)_names.Below((int)Survivors.Random);
        _keeps = keeps ?? drawn;
    }

    /// <summary>The number of written bytes that are lost.</summary>
    public long BytesLost { get; private set; }

    /// <summary>A sentence for each file and name that has lost something, the latest change first.</summary>
    public IEnumerable<string> Sentences => _losses.OrderByDescending(static loss => loss.Number)
        .Select(static loss => loss.File is null ? loss.Words
            : loss.File.Name is { } name ? $"`{name}`: {loss.Words}"
            : null)
        .OfType<string>();

    /// <summary>Gets a time in ticks as the sentences have it.</summary>
    public static string At(long ticks) => Invariant($"at {ticks / (decimal)TimeSpan.TicksPerSecond:0.###} s");

    /// <summary>Chooses the entries of the journal that have reached the disk, besides those that these need.</summary>
    public Func<JournalEntry, bool> Keeps(List<JournalEntry> journal)
    {
        var kept = (_keeps switch
        {
            Survivors.Nothing => [],
            Survivors.Data when _model == DiskModel.Posix => journal.OfType<LengthChange>(),
            Survivors.Data => journal.TakeWhile(static entry => entry is LengthChange),
            Survivors.Newest => journal.TakeLast(1),
            Survivors.Random when _model == DiskModel.Posix => journal.Where(_ => _names.Below(2) == 0),
            Survivors.Random => journal.Take(_names.Below(journal.Count + 1)),
            _ => journal,
        }).Select(static entry => entry.Number).ToHashSet();
        return entry => kept.Contains(entry.Number);
    }

    /// <summary>Changes the files to what the disk has.</summary>
    /// <param name="lost">The entries of the journal that have not reached the disk.</param>
    /// <param name="written">The files that may have unsynced writes.</param>
    public void TakeBack(List<JournalEntry> lost, List<CachedFile> written)
    {
        _newestWrite = written.SelectMany(static file => file.Writes.TakeLast(1)).Select(static write => write.Number)
            .DefaultIfEmpty().Max();
        var growsUntil = _model == DiskModel.Posix || lost.Count == 0 ? All : lost[0].Number;
        var lengths = lost.OfType<LengthChange>().ToLookup(static change => change.File);
        foreach (var file in written.Concat(lost.OfType<LengthChange>().Select(static change => change.File))
            .Distinct())
            TakeBack(file, [.. lengths[file]], growsUntil);
        foreach (var change in lost.OfType<NameChange>().Reverse())
        {
            _losses.Add((change.Number, null, $"{change} {At(change.Time)} was not synced, and was taken back"));
            change.Undo();
        }
    }

    private void TakeBack(CachedFile file, List<LengthChange> lengths, long growsUntil)
    {
        if (file.Writes.Count == 0 && lengths.Count == 0) return;
        var loss = new FileLoss(file.Length);
        var writes = new List<PageWrite>(file.Writes);

        // What was written after a lost change of the length went to blocks that the file never got.
        foreach (var change in Enumerable.Reverse(lengths))
        {
            for (; writes is [.., var last] && last.Number > change.Number; writes.RemoveAt(writes.Count - 1))
            {
                if (!last.Before.IsEmpty) file.Write(last.Offset, last.Before.Span);
                loss.Lose(last, last.Offset, last.End);
            }

            change.Undo();
        }

        var (choose, isInOrder) = ChooserFor(writes);
        var pages = writes.GroupBy(static write => write.Page).Select(page => new Page([.. page], choose([.. page])))
            .ToList();
        var ends = (isInOrder ? pages.SelectMany(static page => page.Whole) : writes)
            .Where(write => write.Number < growsUntil && write.End > file.DurableLength).ToList();
        var length = Math.Min(file.Length, LengthOf(file, ends));
        var hasGarbage = _model == DiskModel.Posix && _data.Below(2) == 0;
        foreach (var page in pages) TakeBack(file, page, length, hasGarbage ? file.DurableLength : All, loss);
        if (length < file.Length) file.Resize(length);
        BytesLost += loss.Bytes;
        if (loss.Words(length, lengths.FirstOrDefault()) is { } words)
            _losses.Add((Math.Max(loss.Newest, lengths.LastOrDefault()?.Number ?? 0), file, words));
    }

    private void TakeBack(CachedFile file, Page page, long length, long garbageFrom, FileLoss loss)
    {
        Span<byte> bytes = stackalloc byte[PageCache.PageBytes];
        foreach (var write in Enumerable.Reverse(page.Writes))
        {
            for (long start = write.Offset, end; start < write.End; start = end)
            {
                var isKept = start < length && page.Has(write, start);
                end = start;
                while (end < write.End && (end < length && page.Has(write, end)) == isKept)
                    end = Math.Min(Math.Min(write.End, end < length ? length : All),
                        ((end / SectorBytes) + 1) * SectorBytes);
                if (isKept) loss.Keep(write);
                else loss.Lose(write, start, end);
                if (isKept || start >= length) continue;
                var old = bytes[..(int)(Math.Min(end, length) - start)];
                for (var i = 0; i < old.Length; i++)
                {
                    var place = (int)(start - write.Offset) + i;
                    old[i] = place < write.Before.Length ? write.Before.Span[place]
                        : start + i >= garbageFrom ? (byte)_data.Below(256)
                        : (byte)0;
                }

                if (write.Before.IsEmpty) loss.Filling = start >= garbageFrom ? "garbage" : "zeros";
                file.Write(start, old);
            }
        }
    }

    /// <summary>Chooses the length of a file from the ends of the writes that can have made it longer.</summary>
    private long LengthOf(CachedFile file, List<PageWrite> ends)
    {
        IEnumerable<PageWrite> kept = _keeps switch
        {
            Survivors.Nothing or Survivors.Names => [],
            Survivors.Newest => ends.Where(write => write.Number == _newestWrite),
            Survivors.Random when _data.Below(3) == 0 => ends.Take(_data.Below(ends.Count + 1)),
            _ => ends,
        };
        return kept.Select(static write => write.End).Append(file.DurableLength).Max();
    }

    /// <summary>
    /// Gets what chooses, for each sector of a page, the number of the newest write that it has. In order, a file ends
    /// where its data does.
    /// </summary>
    private (Func<PageWrite[], long[]> Choose, bool IsInOrder) ChooserFor(List<PageWrite> writes)
    {
        static long[] Each(long number) => [.. Enumerable.Repeat(number, SectorsOfPage)];
        long AnyOf(IReadOnlyList<PageWrite> some) =>
            _data.Below(some.Count + 1) is var n and > 0 ? some[n - 1].Number : 0;
        switch (_keeps)
        {
            case Survivors.Nothing or Survivors.Metadata or Survivors.Names:
                return (static _ => Each(0), false);
            case Survivors.Newest:
                return (page => Each(page[^1].Number == _newestWrite ? All : 0), false);
            case Survivors.Torn when writes.FindAll(write => write.Number == _newestWrite) is [var first, ..] torn:
                var (from, to) = (first.Offset / SectorBytes, (torn[^1].End - 1) / SectorBytes);
                var (tear, keepsStart) = (to - _data.Below(Math.Max(1, to - from)), from == to || _data.Below(4) > 0);
                return (page =>
                [
                    .. Enumerable.Range(0, SectorsOfPage).Select(sector =>
                        (page[0].Page * SectorsOfPage) + sector < tear == keepsStart ? All : _newestWrite - 1),
                ], false);
            case Survivors.Random when _data.Below(3) == 0:
                var newest = AnyOf(writes);
                return (_ => Each(newest), true);
            case Survivors.Random:
                return (page =>
                {
                    long[] versions = _data.Below(4) == 0 ? [AnyOf(page), AnyOf(page)] : [AnyOf(page)];
                    return [.. Enumerable.Range(0, SectorsOfPage).Select(_ => _data.Pick(versions))];
                }, false);
            default:
                return (static _ => Each(All), false);
        }
    }

    /// <summary>A page with unsynced writes.</summary>
    /// <param name="Writes">The writes, oldest first.</param>
    /// <param name="Newest">For each sector, the number of the newest write that has reached the disk.</param>
    private sealed record Page(PageWrite[] Writes, long[] Newest)
    {
        /// <summary>A failed write reaches the disk only with a later one.</summary>
        private readonly long _firstDirty = Writes.Where(static write => !write.HasFailed)
            .Select(static write => (long?)write.Number).FirstOrDefault() ?? -1;

        /// <summary>The writes whose end has reached the disk.</summary>
        public IEnumerable<PageWrite> Whole => Writes.Where(write => Has(write, write.End - 1));

        public bool Has(PageWrite write, long offset) =>
            _firstDirty >= 0 && Math.Max(write.Number, _firstDirty) <= Newest[offset / SectorBytes % SectorsOfPage];
    }
}
