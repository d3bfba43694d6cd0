using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Moments;
using Microsoft.Win32.SafeHandles;
using static System.FormattableString;

namespace Faultline.Programs.Disks;

/// <summary>
/// The disk of a host that faults can strike: it tells a <see cref="PageCache"/> what programs change.
/// </summary>
/// <remarks>
/// The kernel's files are always what programs see. A fault changes them to what the disk would have.
/// </remarks>
internal sealed class HostDisk : IRenumbered, IDisposable
{
    /// <summary>So many files that need nothing stay open, because most of them are written again.</summary>
    private const int MaxIdle = 128;

    /// <summary>How often shared maps are compared, so that old changes in them are written back.</summary>
    private const long MapInterval = 5 * Machine.Second;

    private readonly Machine _machine;
    private readonly ProgramHost _host;
    private readonly PageCache _cache;
    private readonly Prng _random;
    private readonly ChangedPaths _paths;
    private readonly OrderedDictionary<FileNumber, RealFile> _files = [];
    private readonly List<CacheSync> _syncs = [];
    private readonly List<CacheSync> _failing = [];
    private readonly List<(TimeSpan Time, List<(string, SavedFile?)> Files)> _images = [];
    private int _maxFiles = MaxIdle;
    private bool _watchesMaps;

    /// <summary>The last time at which it went on comparing maps, and the first at which it did not.</summary>
    private (long Last, long Over) _watched = (-1, long.MaxValue);

    /// <summary>
    /// The step for which a fault has waited, in words; null if there was none, or another one since.
    /// </summary>
    private string? _awaited;

    public HostDisk(Machine machine, ProgramHost host)
    {
        (_machine, _host, _paths) = (machine, host, new ChangedPaths(host));
        _cache = new PageCache(Device.Model);
        _random = machine.World.Random($"power loss {host.Host.Id}");
        foreach (var fault in machine.World.Plan.Faults.OfType<DiskLossFault>()
            .Where(fault => fault.Nodes.Contains(host.Host.Id)))
        {
            if (fault.Start - fault.Age is { Ticks: > 0 } time)
                machine.At(time.Ticks * Machine.Tick, () => Guard(() => _images.Add((time, _paths.Save()))));
        }
    }

    /// <summary>Gets whether a power loss could destroy anything now.</summary>
    public bool IsDirty => _cache.HasChanges(Ticks);

    private SimulatedDisk Device => _host.Host.Disk;

    private SandboxFiles Files => _host.Sandbox.Files;

    private long Ticks => _machine.Now / Machine.Tick;

    /// <summary>Gets whether a planned fault can strike the disk of a host, or waits for it.</summary>
    public static bool IsNeeded(FaultPlan plan, NodeId host) => plan.Faults.Any(fault =>
        (fault is PowerLossFault or DiskFault or DiskCorruptionFault or DiskLossFault
            && ((HostFault)fault).MayStrike(host))
        || (fault.When is { Event: Moment.Sync or Moment.Disk } moment && (moment.Node ?? host) == host));

    /// <summary>Gets whether a planned fault lets reads of a host fail.</summary>
    public static bool MayFailReads(FaultPlan plan, NodeId host) => plan.Faults.OfType<IoErrorFault>()
        .Any(fault => fault.Nodes.Contains(host) && fault.Operations?.Contains(DiskOperation.Read) == true);

    /// <summary>Gets whether it would have compared maps at the same times so far under another plan.</summary>
    public bool AgreesWith(FaultPlan plan) =>
        plan.HealedAt.Ticks > _watched.Last && plan.HealedAt.Ticks <= _watched.Over;

    /// <inheritdoc cref="Prng.Reseed"/>
    public void Reseed(ulong seed) => _random.Reseed(seed);

    public void Renumber(Relocation moves)
    {
        var files = _files.Values.ToList();
        _files.Clear();
        foreach (var file in files) _files.TryAdd(file.State.Id, file);
    }

    /// <summary>Finds the file or folder behind a descriptor; null if it is not on this disk.</summary>
    public RealFile? Find(ProgramThread thread, int descriptor)
    {
        if (thread.Process.Files[descriptor] is not null) return null;
        Sweep();
        var link = thread.Tracee.DescriptorLink(descriptor);
        if (SandboxFiles.StateOf(link, follows: true) is not { } state || !(state.IsFile || state.IsFolder))
            return null;
        return _files.GetValueOrDefault(state.Id) ?? Find(SandboxFiles.OpenLink(link, O_PATH))

            // An emulated sandbox may have copied a folder since the program opened it.
            ?? (state.IsFolder ? Find(Files.OpenChanged(SandboxFiles.LinkTarget(link)!)) : null);
    }

    /// <summary>Takes over what was opened with <c>O_PATH</c>; null if it is not on this disk.</summary>
    public RealFile? Find(SafeFileHandle? place)
    {
        if (place is null) return null;
        if (!_host.IsOnDisk(SandboxFiles.PathOf(place)))
        {
            place.Dispose();
            return null;
        }

        var id = SandboxFiles.StateOf(place)!.Value.Id;
        if (_files.TryGetValue(id, out var file)) file.Become(place);
        else _files.Add(id, file = new RealFile(_host, place));
        return file;
    }

    /// <summary>
    /// Closes the files that need nothing, if there are many. Call it only before a call has found any.
    /// </summary>
    public void Sweep()
    {
        if (_files.Count <= _maxFiles) return;
        foreach (var (id, file) in _files.ToList())
        {
            var isNeeded = (_cache.AwaitingClose.Contains(file) || file.Map is not null || file.Reserved.Count > 0
                || file.Uninformed.Count > 0) && file.Path is not null;
            if (isNeeded || !file.IsClean || _syncs.Exists(sync => sync.File == file)) continue;
            _cache.Closed(file, Ticks);
            file.Dispose();
            _files.Remove(id);
        }

        _maxFiles = MaxIdle + (2 * _files.Count);
    }

    /// <summary>Gets whether a fault lets a request fail.</summary>
    public bool Fails(DiskOperation operation, RealFile? file)
    {
        if (!Device.IsImpaired || (operation == DiskOperation.Read && !_paths.Has(file?.Path))) return false;
        if (Device.Fails(operation) is not { } fault) return false;
        NoteFailure(fault, operation, file);
        return true;
    }

    /// <summary>Lets the sync fail that has just begun. One of all files cannot.</summary>
    public void FailSync(FaultEffect fault)
    {
        if (_syncs is not [.., { File: RealFile file } sync]) return;
        _failing.Add(sync);
        fault.Add(EffectUnit.RequestsFailed, 1);
        NoteFailure(fault, DiskOperation.Sync, file);
    }

    /// <summary>Gets whether a full disk has no room for a range of a file.</summary>
    public bool IsFull(RealFile file, long start, long end)
    {
        if (!Device.IsImpaired || Device.Refuses(file.RoomFor(start, end)) is not { } fault) return false;
        _host.DiskError = fault;
        return true;
    }

    /// <summary>Copies what a call is about to replace.</summary>
    public Overwritten Before(RealFile file, long offset, long count)
    {
        Compare(file, offset, offset + Math.Min(count, long.MaxValue - offset));
        return file.Before(offset, count);
    }

    /// <summary>Lets a write happen, unless a fault refuses it.</summary>
    /// <param name="range">The most that it writes.</param>
    /// <param name="writer">The descriptor through which it writes.</param>
    /// <param name="write">Writes, and returns the number of bytes or an error.</param>
    /// <returns>The number of bytes, or an error.</returns>
    public long Write(FileRange range, (ProgramProcess Process, int Descriptor) writer, Func<long> write)
    {
        var file = range.File!;
        if (Fails(DiskOperation.Write, file)) return -EIO;
        if (IsFull(file, range.Start, range.End)) return -ENOSPC;
        var before = Before(file, range.Start, range.End - range.Start);
        var written = write();
        if (written <= 0) return written;
        Wrote(file, before, written);
        file.Writers.Add(writer);
        return written;
    }

    /// <summary>A program has written bytes, or has made them zeros.</summary>
    public void Wrote(RealFile file, Overwritten before, long count, bool hasRemoved = false)
    {
        if (file.LastWrite is null) _paths.Add(file.Path);
        file.LastWrite = (before, count);
        _cache.Wrote(file, before, count, Ticks);
        file.Map?.Refresh(before.Offset, before.Offset + count, hasRemoved);
        file.SetDate(_host.Clock.Date);
        if (Tell(file, isSync: false))
            _awaited = Invariant(
                $"right after the write of bytes {before.Offset:N0} to {before.Offset + count:N0} of `{file.Name}`");
    }

    /// <summary>A program has changed the length of a file.</summary>
    /// <param name="file">The file.</param>
    /// <param name="before">The new length, what was cut off, and the former length.</param>
    public void Resized(RealFile file, Overwritten before)
    {
        if (before.Offset == 0)
        {
            _cache.Emptied(file);
            file.Writers.Clear();
        }

        if (before.Offset == before.Length) return;
        _paths.Add(file.Path);
        var change = new LengthChange(file, before);
        _cache.Changed(change, Ticks);
        var cut = before.Length - change.Length;
        if (cut > 0)
        {
            // What was too much to copy cannot come back.
            if (cut > before.Bytes.Length) _cache.Complete(new CacheSync(file, _cache.Issued));
            file.Map?.Refresh(change.Length, long.MaxValue, hasRemoved: true);
            file.Reserve(change.Length, long.MaxValue, isReserved: false);
            Free(cut);
        }

        if (Tell(file, isSync: false))
            _awaited = Invariant($"right after `{file.Name}` got a length of {change.Length:N0} bytes");
    }

    /// <summary>A program has created, renamed or removed something.</summary>
    public void Named(NameChange change)
    {
        Compare((RealFile)change.File, 0, long.MaxValue);
        foreach (var entry in new[] { change.From, change.To }.OfType<FolderEntry>())
            _paths.Add($"{((RealFile)entry.Folder).Path?.TrimEnd('/')}/{entry.Name}");
        if (change.To is null) Free(change.File.Length);
        else if (!change.Exchanges) Free(change.Replaced?.Length ?? 0);
        _cache.Changed(change, Ticks);
        if (Tell(change.File, isSync: false)) _awaited = $"right after {change}";
    }

    /// <summary>A thread of its host has had a turn, in which it may have closed a file.</summary>
    public void AfterTurn()
    {
        for (var i = _cache.AwaitingClose.Count - 1; i >= 0; i--)
            if (_cache.AwaitingClose[i] is RealFile { IsClosedByWriters: true } file)
                _cache.Closed(file, Ticks);
    }

    /// <summary>A program can write to a file through a shared map from now on.</summary>
    public void Mapped(RealFile file)
    {
        file.Map ??= new MappedPages(file);
        _paths.Add(file.Path);
        if (!_watchesMaps) WatchMaps();
    }

    /// <summary>Begins a sync, and decides whether it will fail. One of all files reports no failure.</summary>
    public (CacheSync Sync, bool Fails) BeginSync(FileRange range)
    {
        var (file, start, end) = range;
        AfterTurn();
        if (file is null) CompareAll();
        else Compare(file, start, end);
        _syncs.Add(new CacheSync(file, _cache.Issued, start, end) { Time = Ticks, IsDataOnly = range.IsDataOnly });
        if (Tell(file, isSync: true)) _awaited = $"during {WordsOf(DiskOperation.Sync, file)}";
        return (_syncs[^1], file is not null && Fails(DiskOperation.Sync, file));
    }

    /// <summary>Ends a sync, unless the power has failed meanwhile.</summary>
    /// <returns>Whether it reports a failure to the descriptor that has asked for it.</returns>
    public bool EndSync(CacheSync sync, bool hasFailed, (ProgramProcess Process, int Descriptor) asker)
    {
        hasFailed |= _failing.Remove(sync);
        if (!_syncs.Remove(sync)) return false;
        if (hasFailed) PageCache.Fail(sync, _random);
        else _cache.Complete(sync);
        return sync.File is RealFile file && file.Reports(hasFailed, asker);
    }

    /// <inheritdoc cref="IRealFiles.LosePower"/>
    public void LosePower(PowerLossFault fault, FaultEffect effect) => Guard(() =>
    {
        if (_awaited is not null && effect.Struck is not null)
            effect.Describe($"{_host.Host.Id}: the power failed {_awaited}");
        CompareAll();
        var sizeBefore = Device.Room is null ? 0 : SizeOfFiles();
        var failure = _cache.LosePower(fault.Keeps, _random, Ticks);

        // Lost data needs no room any more, and data whose removal was lost needs it again.
        if (Device.Room is { } room) Free(Math.Max(-room, sizeBefore - SizeOfFiles()));
        effect.Add(EffectUnit.BytesLost, failure.BytesLost);
        foreach (var sentence in failure.Sentences) effect.Describe($"{_host.Host.Id}: {sentence}");
        Dispose();
        _host.Clock.Boot();
    });

    /// <inheritdoc cref="IRealFiles.Damage"/>
    public void Damage(DiskCorruptionFault fault, FaultEffect effect) => Guard(() =>
    {
        var paths = new List<string?>();
        if (fault.Damage == SectorDamage.LostWrite)
            paths.AddRange(_files.Values.Where(static file => file.LastWrite is not null)
                .Select(static file => file.Path));
        else
            _paths.Visit((path, file) => paths.Add(file is { Length: > 0 } ? path : null));
        paths.RemoveAll(path => path is null
            || (fault.File is { } name && !path.EndsWith("/" + name.TrimStart('/'), StringComparison.Ordinal)));
        if (paths.Count == 0 || Find(Files.OpenOwn(_random.Pick(paths)!)) is not { } file) return;

        // Only what is on the disk can be damaged there.
        Compare(file, 0, long.MaxValue);
        _cache.Complete(new CacheSync(file, _cache.Issued));
        var (sectors, words) = FileDamage.Strike(file, fault, _random);
        file.EndChanges();
        file.Map?.Refresh(0, long.MaxValue, hasRemoved: true);
        effect.Add(EffectUnit.SectorsDamaged, sectors);
        if (sectors > 0) effect.Describe($"{_host.Host.Id}: `{file.Name}`: {words}");
    });

    /// <inheritdoc cref="IRealFiles.Lose"/>
    public void Lose(DiskLossFault fault, FaultEffect effect) => Guard(() =>
    {
        var (time, files) = _images.FindLast(image => image.Time <= fault.Start - fault.Age);
        Dispose();
        _host.ReplaceSandbox();
        _host.Clock.Boot();
        _paths.Restore(files ?? []);
        var when = files is null ? "before the run" : PowerFailure.At(time.Ticks);
        effect.Describe($"{_host.Host.Id}: the disk came back as it was {when}");
    });

    /// <summary>Forgets all changes, and closes all files.</summary>
    public void Dispose()
    {
        _cache.Forget();
        _syncs.Clear();
        foreach (var file in _files.Values) file.Dispose();
        _files.Clear();
        (_maxFiles, _awaited) = (MaxIdle, null);
    }

    private void NoteFailure(FaultEffect fault, DiskOperation operation, RealFile? file)
    {
        _host.NoteDiskError(fault, WordsOf(operation, file));
        if (operation == DiskOperation.Sync && file is { State.IsFolder: true })
        {
            fault.Describe($"{_host.Host.Id}: this assumes that the file system stays writable. After a failed sync "
                + "of a directory, real ext4 can stay read-only");
        }
    }

    private static string WordsOf(DiskOperation operation, RealFile? file) =>
        $"a {new DiskOperationConverter().WordOf(operation)} of {(file?.Name is { } name ? $"`{name}`" : "the disk")}";

    /// <summary>Tells the faults that wait for something on the disk.</summary>
    /// <returns>Whether one of them has waited for this.</returns>
    private bool Tell(CachedFile? file, bool isSync)
    {
        _awaited = null;
        return _machine.World.TellOfProgram(_host.Host.Id, new DiskStep(file, isSync));
    }

    private void Free(long bytes) => Device.Refuses(-bytes);

    private long SizeOfFiles()
    {
        var size = 0L;
        _paths.Visit((_, file) => size += file is { State.IsFolder: false } ? file.Length : 0);
        return size;
    }

    /// <summary>Notes what programs have written through maps, which counts as written now.</summary>
    private void Compare(RealFile file, long start, long end)
    {
        if (file.Map?.Compare(start, end) is not { Count: > 0 } changes) return;
        foreach (var before in changes) _cache.Wrote(file, before, before.Bytes.Length, Ticks);
        file.SetDate(_host.Clock.Date);
    }

    private void CompareAll()
    {
        foreach (var file in _files.Values) Compare(file, 0, long.MaxValue);
    }

    /// <summary>Ends with the last fault: a timer would hide a deadlock.</summary>
    private void WatchMaps()
    {
        var isAnyPlan = _machine is { WatchedDisks: not null, World.HaveFaultsBegun: false };
        _watchesMaps = isAnyPlan || Ticks < _machine.World.Plan.HealedAt.Ticks;
        if (!isAnyPlan)
            _watched = _watchesMaps ? (Ticks, _watched.Over) : (_watched.Last, Math.Min(Ticks, _watched.Over));
        if (!_watchesMaps) return;
        _machine.After(MapInterval, () =>
        {
            CompareAll();
            WatchMaps();
        });
    }

    private void Guard(Action strike)
    {
        try
        {
            strike();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new ProgramException($"a fault cannot change the files of {_host.Host.Id}: {error.Message}", error);
        }
    }
}

/// <summary>A part of a file.</summary>
/// <param name="File">The file; null for all files.</param>
/// <param name="Start">The first byte.</param>
/// <param name="End">The byte after the last one.</param>
internal readonly record struct FileRange(RealFile? File, long Start = 0, long End = long.MaxValue)
{
    /// <summary>Gets whether its sync leaves out the times and the names of the file.</summary>
    public bool IsDataOnly { get; init; }
}
