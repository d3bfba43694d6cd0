namespace Faultline.Simulation.Disks;

/// <summary>
/// The changes of a host's files that may not be on its disk yet, and the rules by which they get there.
/// </summary>
/// <remarks>
/// <para>
/// The owner of the files reports each change after it has made it. What has not been made durable here is left to
/// <see cref="PowerFailure"/>. The manual has the same rules as a table, with their sources.
/// </para>
/// <list type="number">
/// <item>A sync makes durable, when it ends, what was written before it began, and the length of the file.</item>
/// <item>Names and lengths go through a journal. On ext4 and XFS it reaches the disk in order.</item>
/// <item>On ext4 a sync commits the whole journal if metadata of its own file waits, and on XFS up to the last change
/// of its file. POSIX needs a sync of the folder for a name.</item>
/// <item>On ext4, a rename that replaces a file begins the write-back of its data, and so does the close of a file that
/// was emptied (<c>auto_da_alloc</c>). A commit after the end of that write-back makes the data durable.</item>
/// <item>Linux writes back old changes by itself, and all of them if they take too much memory.</item>
/// <item>A failed sync marks its pages clean: readers still see them, and later syncs leave them out.</item>
/// </list>
/// </remarks>
/// <param name="model">The file system.</param>
internal sealed class PageCache(DiskModel model)
{
    public const int PageBytes = 4096;

    /// <summary>The most memory for what changes have replaced, in bytes.</summary>
    public const long MaxBytes = 128 << 20;

    /// <summary>
    /// The memory that a write counts for by itself, and a file or entry, which may keep real files open.
    /// </summary>
    private const int WriteBytes = 64, EntryBytes = 32 << 10;

    /// <summary>The default of <c>dirty_expire_centisecs</c>, and of XFS's <c>xfssyncd_centisecs</c>.</summary>
    private const long WriteBackAge = 30 * TimeSpan.TicksPerSecond;

    /// <summary>The default of ext4's mount option <c>commit</c>.</summary>
    private const long CommitAge = 5 * TimeSpan.TicksPerSecond;

    /// <summary>The time that a write-back may take on a busy disk.</summary>
    private const long WriteBackTime = 100 * TimeSpan.TicksPerMillisecond;

    private readonly List<CachedFile> _written = [];
    private readonly List<CachedFile> _emptied = [];

    /// <summary>The write-backs that have begun by themselves, and whose end no commit has recorded.</summary>
    private readonly List<CacheSync> _begun = [];

    private readonly List<JournalEntry> _journal = [];
    private long _nextWriteBack;

    /// <summary>The number of the newest change.</summary>
    public long Issued { get; private set; }

    /// <summary>The memory for all changes in bytes, at most. It is counted anew at each write-back.</summary>
    public long Bytes { get; private set; }

    /// <summary>The files whose write-back begins when they are closed.</summary>
    public IReadOnlyList<CachedFile> AwaitingClose => _emptied;

    /// <summary>Whether a power loss could take something back at a time in ticks.</summary>
    public bool HasChanges(long now)
    {
        WriteBackIfDue(now);
        return _journal.Count > 0 || _written.Exists(static file => file.Writes.Count > 0);
    }

    /// <summary>Bytes have been written.</summary>
    /// <param name="file">The file.</param>
    /// <param name="before">Where, and what was there.</param>
    /// <param name="count">The number of bytes.</param>
    /// <param name="now">The time in ticks.</param>
    public void Wrote(CachedFile file, Overwritten before, long count, long now)
    {
        if (file.IsClean) file.DurableLength = before.Length;
        if (!file.IsListed) _written.Add(file);
        Bytes += before.Bytes.Length + (file.IsListed ? 0 : EntryBytes);
        file.IsListed = true;
        Issued++;
        for (long done = 0, part; done < count; done += part)
        {
            var offset = before.Offset + done;
            part = Math.Min(count - done, PageBytes - (offset % PageBytes));
            var old = before.Bytes[(int)Math.Min(done, before.Bytes.Length)..];
            old = old[..(int)Math.Min(part, old.Length)];
            file.Writes.Add(new PageWrite(Issued, now, offset, (int)part, old)
            {
                FillsHole = !before.IsAllocated && !old.Span.ContainsAnyExcept((byte)0),
            });
            Bytes += WriteBytes;
        }

        WriteBackIfDue(now);
    }

    /// <summary>A name or a length has changed.</summary>
    public void Changed(JournalEntry entry, long now)
    {
        foreach (var file in entry.Files)
        {
            if (file.IsClean) file.DurableLength = entry is LengthChange change ? change.Before.Length : file.Length;
            file.Entries++;
        }

        _journal.Add(entry with { Number = ++Issued, Time = now });
        Bytes += BytesOf(entry);
        if (BeginsWriteBack(entry)) _begun.Add(new CacheSync(entry.File, Issued) { Time = now });
        WriteBackIfDue(now);
    }

    /// <summary>A file that existed has been cut to no bytes.</summary>
    public void Emptied(CachedFile file)
    {
        if (model == DiskModel.Ext4 && !_emptied.Contains(file)) _emptied.Add(file);
    }

    /// <summary>A program has closed a file.</summary>
    public void Closed(CachedFile file, long now)
    {
        if (_emptied.Remove(file) && file.Writes.Count > 0) Changed(new Allocation(file), now);
    }

    /// <summary>A sync has ended well.</summary>
    public void Complete(CacheSync sync)
    {
        if (sync.File is not { } file)
        {
            Commit(entry => entry.Number <= sync.UpTo);
            foreach (var written in _written) Settle(written, sync);
            return;
        }

        // The blocks for new data are chosen only now, which is the newest entry of the journal.
        var needsBlocks = file.Writes.Exists(write =>
            sync.Covers(write) && (write.FillsHole || write.End > file.DurableLength));
        if (model == DiskModel.Ext4 ? needsBlocks || HasWaitingMetadata(sync) : model == DiskModel.Xfs && needsBlocks)
        {
            Commit(entry => entry.Number <= sync.UpTo);

            // The disk writes the data of this sync after what it has been given before.
            var hasData = file.Writes.Exists(sync.Covers);
            EndWriteBacks(begun => begun.UpTo <= sync.UpTo && (hasData || begun.Time <= sync.Time - WriteBackTime));
        }
        else if (file.Entries > 0 && (model == DiskModel.Posix || HasWaitingMetadata(sync)))
        {
            Commit(entry => entry.Number <= sync.UpTo && IsSyncedWith(entry, file));
        }

        Settle(file, sync);
    }

    /// <summary>Makes all changes of names and lengths durable, as a file system may at any time.</summary>
    public void CommitJournal() => Commit(static _ => true);

    /// <summary>A sync of a file has failed: some of its pages, or all, have not reached the disk.</summary>
    public static void Fail(CacheSync sync, Prng random)
    {
        var (file, seed, failsAll) = (sync.File!, random.NextUInt64(), random.Below(2) == 0);
        for (var i = 0; i < file.Writes.Count; i++)
        {
            var write = file.Writes[i];
            if (sync.Covers(write) && (failsAll || StableHash.Mix(seed, (ulong)write.Page) >> 63 == 0))
                file.Writes[i] = write with { HasFailed = true };
        }
    }

    /// <summary>Takes back a part of the changes, and forgets all.</summary>
    /// <param name="keeps">What stays; null for the choice of the seed.</param>
    /// <param name="random">Makes the choices.</param>
    /// <param name="now">The time in ticks.</param>
    public PowerFailure LosePower(Survivors? keeps, Prng random, long now)
    {
        WriteBack(now);
        var failure = new PowerFailure(model, keeps, random.NextUInt64());
        Commit(failure.Keeps(_journal));
        failure.TakeBack(_journal, _written);
        Forget();
        return failure;
    }

    /// <summary>Forgets all changes, and leaves the files as they are.</summary>
    public void Forget()
    {
        foreach (var file in _written.Concat(_journal.SelectMany(static entry => entry.Files)))
        {
            file.Writes.Clear();
            (file.Entries, file.IsListed) = (0, false);
        }

        _written.Clear();
        _journal.Clear();
        _emptied.Clear();
        _begun.Clear();
        Bytes = 0;
    }

    /// <summary>A removed file is kept for a power loss, and so takes memory too.</summary>
    private static long BytesOf(JournalEntry entry) => EntryBytes + entry switch
    {
        LengthChange change => change.Before.Bytes.Length,
        NameChange { To: null } removal => removal.File.DurableLength,
        _ => (entry as NameChange)?.Replaced?.DurableLength ?? 0,
    };

    /// <summary>
    /// Makes writes durable. A page is written as a whole, with what an earlier sync has failed to write.
    /// </summary>
    private static void Settle(CachedFile file, CacheSync sync)
    {
        var writes = file.Writes;
        var pages = writes.Exists(static write => write.HasFailed)
            ? writes.Where(write => !write.HasFailed && sync.Covers(write)).Select(static write => write.Page)
                .ToHashSet()
            : null;
        writes.RemoveAll(write =>
        {
            if (!sync.Covers(write) || pages?.Contains(write.Page) == false) return false;
            file.DurableLength = Math.Max(file.DurableLength, write.End);
            return true;
        });
    }

    private bool BeginsWriteBack(JournalEntry entry) =>
        model == DiskModel.Ext4 && entry is Allocation or NameChange { Replaced: not null };

    /// <summary>
    /// Gets whether a sync has to commit the journal. Each write changes the time of a file, and so does each change of
    /// its names. A sync of data alone leaves those out, but not the creation of the file.
    /// </summary>
    private bool HasWaitingMetadata(CacheSync sync) => sync.File is { } file && (file.IsFolder || (sync.IsDataOnly
        ? file.Entries > 0 && _journal.Exists(entry =>
            entry.File == file && entry is not NameChange or NameChange { From: null, IsLink: false })
        : !file.IsClean));

    private void EndWriteBacks(Predicate<CacheSync> haveEnded)
    {
        foreach (var begun in _begun.FindAll(haveEnded)) Settle(begun.File!, begun);
        _begun.RemoveAll(haveEnded);
    }

    private bool IsSyncedWith(JournalEntry entry, CachedFile file) =>
        model == DiskModel.Posix ? entry.Changes.Contains(file) : entry.Files.Contains(file);

    private void WriteBackIfDue(long now)
    {
        if (now >= _nextWriteBack || Bytes > MaxBytes) WriteBack(now);
    }

    private void WriteBack(long now)
    {
        _nextWriteBack = now + TimeSpan.TicksPerSecond;
        if (model != DiskModel.Posix)
        {
            Commit(entry => entry.Time <= now - (model == DiskModel.Ext4 ? CommitAge : WriteBackAge));
            EndWriteBacks(begun => begun.Time <= now - CommitAge);
            foreach (var file in _written)
            {
                var old = file.Writes.TakeWhile(write => write.Time <= now - WriteBackAge).LastOrDefault();
                if (old.Number > 0) Settle(file, new CacheSync(file, old.Number));
            }
        }

        if (CountBytes() > MaxBytes / 4 * 3) Complete(new CacheSync(null, Issued));
        foreach (var file in _written) file.IsListed = file.Writes.Count > 0;
        _written.RemoveAll(static file => !file.IsListed);
        Bytes = CountBytes();
    }

    /// <summary>Failed writes are left out: no write-back frees them.</summary>
    private long CountBytes() => _journal.Sum(BytesOf) + _written.Sum(static file => file.Writes.Count == 0 ? 0
        : EntryBytes + file.Writes.Sum(static write => write.HasFailed ? 0L : WriteBytes + write.Before.Length));

    /// <summary>Makes entries of the journal durable, with the earlier ones that they need.</summary>
    private void Commit(Func<JournalEntry, bool> isWanted)
    {
        if (_journal.Count == 0) return;
        var isDurable = new bool[_journal.Count];
        var (needed, needsAll) = (new HashSet<object>(), false);
        for (var i = _journal.Count - 1; i >= 0; i--)
        {
            var entry = _journal[i];
            isDurable[i] = needsAll || isWanted(entry) || (needed.Count > 0 && entry.Changes.Any(needed.Contains));
            if (isDurable[i] && model == DiskModel.Posix) needed.UnionWith(entry.Needs);
            else needsAll = isDurable[i];
        }

        var left = 0;
        for (var i = 0; i < isDurable.Length; i++)
        {
            if (isDurable[i]) Apply(_journal[i]);
            else _journal[left++] = _journal[i];
        }

        _journal.RemoveRange(left, _journal.Count - left);
    }

    private void Apply(JournalEntry entry)
    {
        foreach (var named in entry.Files) named.Entries--;
        var file = entry.File;
        if (entry is LengthChange change)
        {
            file.DurableLength = change.Length;
            for (var i = 0; i < file.Writes.Count && file.Writes[i].Number < change.Number; i++)
                file.Writes[i] = file.Writes[i].Until(change.Length);
            file.Writes.RemoveAll(static write => write.Count == 0);
        }
        else if (BeginsWriteBack(entry))
        {
            foreach (var write in file.Writes.TakeWhile(write => write.Number < entry.Number))
                file.DurableLength = Math.Max(file.DurableLength, write.End);
        }
    }
}

/// <summary>A sync that has begun.</summary>
/// <param name="File">The file or folder; null for all.</param>
/// <param name="UpTo">The number of the newest change at its beginning.</param>
/// <param name="Start">The first byte that it is for.</param>
/// <param name="End">The byte after the last one.</param>
internal sealed record CacheSync(CachedFile? File, long UpTo, long Start = 0, long End = long.MaxValue)
{
    /// <summary>When it began, in ticks.</summary>
    public long Time { get; init; }

    /// <summary>Whether it is for no metadata but what a reader of the data needs, as <c>fdatasync</c> is.</summary>
    public bool IsDataOnly { get; init; }

    /// <summary>Whether it writes the page of a write.</summary>
    public bool Covers(PageWrite write) => write.Number <= UpTo
        && write.Page >= Start / PageCache.PageBytes && write.Page <= (End - 1) / PageCache.PageBytes;
}
