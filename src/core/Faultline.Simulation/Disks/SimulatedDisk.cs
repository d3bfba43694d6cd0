using Faultline.Simulation.Faults;
using Faultline.Simulation.Networks;

namespace Faultline.Simulation.Disks;

/// <summary>One host's disk: files, and a queue of requests that it serves one after another.</summary>
/// <param name="latency">The latency of requests.</param>
/// <param name="random">The random numbers for latencies, and for what survives a crash or a power loss.</param>
/// <param name="faults">The random numbers for the disk's own faults, so that these do not change the others.</param>
public sealed class SimulatedDisk(DiskLatency latency, Prng random, Prng faults)
{
    private readonly SortedDictionary<string, DiskFile> _files = new(StringComparer.Ordinal);
    private long _foreign;
    private long _busyUntil;
    private OpenedFiles? _opened;
    private int _powerCycle;

    /// <summary>The file system, whose rules hold for open files and for programs.</summary>
    internal DiskModel Model { get; init; }

    /// <summary>Gets the time in ticks, for the write-back of old changes.</summary>
    internal Func<long> Clock { get; init; } = static () => 0;

    /// <summary>
    /// The files of the host's Linux programs; null if it has none, or if no fault is planned for them.
    /// </summary>
    internal IRealFiles? RealFiles { get; set; }

    /// <summary>The effects of all current faults.</summary>
    internal List<DiskImpairment> Impairments { get; } = [];

    /// <summary>The total number of bytes written.</summary>
    public long Written { get; private set; }

    /// <summary>The total size of all files in bytes, as readers see them.</summary>
    public long Used => _foreign + _files.Values.Distinct().Sum(static file => file.Length);

    /// <summary>The number of bytes that the files may have together; <see cref="long.MaxValue"/> for any.</summary>
    public long Capacity => Impairments.Select(static one => one.Capacity).DefaultIfEmpty(long.MaxValue).Min();

    /// <summary>The names of all files, in their order.</summary>
    public IEnumerable<string> Names => _files.Where(static file => file.Value.Exists).Select(static file => file.Key);

    /// <summary>Whether a power loss could take something back.</summary>
    public bool HasUnsyncedWrites =>
        _opened?.Cache.HasChanges(Clock()) == true || _files.Values.Any(static file => file.HasUnsyncedWrites);

    private OpenedFiles Opened => _opened ??= new OpenedFiles(_files, Model, Clock);

    /// <summary>Puts a file there before anything has happened.</summary>
    public void Format(in InitialFile file)
    {
        var opened = Open(file.File);
        opened.Replace(file.Bytes);
        opened.Sync(opened.Issued);
    }

    /// <summary>Writes to a file, if there is room.</summary>
    public void Write(StorageFile file, long offset, ReadOnlyMemory<byte> bytes)
    {
        var opened = Open(file);
        Written += bytes.Length;
        if (HasRoom(opened, offset + bytes.Length)) opened.Write(offset, bytes);
    }

    /// <summary>Finds a file for a program that has it open, and reads and writes at any offset; null if there is none.</summary>
    public DiskFile? Find(string name)
    {
        if (_files.GetValueOrDefault(name) is not { Exists: true } file) return null;
        Opened.Of(file);
        return file;
    }

    /// <summary>Creates an empty file if there is none.</summary>
    /// <remarks>The disk's model says whether a power loss takes back this and the other changes of names.</remarks>
    public DiskFile Create(string name)
    {
        if (Find(name) is { } known) return known;
        var file = Open(name);
        file.Cut(0);
        Opened.Named(file, from: null, name);
        return file;
    }

    /// <summary>Deletes a file. Programs that have it open keep it.</summary>
    /// <returns>Whether there was one.</returns>
    public bool Delete(string name)
    {
        if (!_files.Remove(name, out var file) || !file.Exists) return false;
        Opened.Named(file, name, to: null);
        return true;
    }

    /// <summary>Gives a file another name. A file that had it is replaced.</summary>
    /// <param name="from">The name of a file.</param>
    /// <param name="to">Its new name.</param>
    public void Rename(string from, string to)
    {
        var replaced = _files.GetValueOrDefault(to);
        if (Find(from) is not { } file || file == replaced) return;
        _files.Remove(from);
        _files[to] = file;
        Opened.Named(file, from, to, replaced);
    }

    /// <summary>Gives a file a further name.</summary>
    /// <param name="name">The name of a file.</param>
    /// <param name="other">A name that no file has.</param>
    public void Link(string name, string other)
    {
        if (Find(name) is { } file && Find(other) is null) Opened.Named(_files[other] = file, from: null, other);
    }

    /// <summary>Makes the changes of names in the folder of a file durable, at once.</summary>
    /// <param name="name">The name of the file, which need not exist.</param>
    public void SyncFolderOf(string name) =>
        Opened.Cache.Complete(((OpenedFiles.OpenedFile)Opened.EntryOf(name).Folder).BeginSync());

    /// <summary>Makes all changes of names and lengths durable, at once. Call it when a folder comes or goes.</summary>
    public void CommitJournal() => _opened?.Cache.CommitJournal();

    /// <summary>Whether an open file can grow to a length; if not, the program is told at once.</summary>
    public bool CanGrow(DiskFile file, long length)
    {
        if (ShortageOf(length - file.Length) is not { } by) return true;
        by.Add(EffectUnit.WritesRefused, 1);
        return false;
    }

    /// <summary>Takes a request; call <see cref="Finish"/> at its time.</summary>
    internal DiskRequest Begin(in Effect effect, long now)
    {
        var file = Open(effect.File);
        var kind = effect.Kind switch
        {
            EffectKind.Sync => StorageRequest.Sync,
            EffectKind.Read => StorageRequest.Read,
            _ => StorageRequest.Replace,
        };
        if (kind == StorageRequest.Replace) Written += effect.Bytes.Length;
        if (kind == StorageRequest.Replace && HasRoom(file, effect.Bytes.Length)) file.Replace(effect.Bytes);
        var range = kind == StorageRequest.Read ? latency.Read : latency.Sync;
        return new DiskRequest(
            kind, effect.File, effect.Number, file.Issued, file.Failures, _powerCycle, Work(range, now))
        {
            Opened = _opened?.Of(file).BeginSync(),
        };
    }

    /// <summary>Gets whether a fault affects the disk.</summary>
    internal bool IsImpaired => Impairments.Count > 0;

    /// <summary>Gets the bytes that still fit while a fault limits them; null otherwise.</summary>
    internal long? Room => Impairments.Where(static one => one.Capacity < long.MaxValue)
        .Min(one => (long?)Math.Max(0, one.Capacity - Used));

    /// <summary>Adds bytes to files that the simulation does not keep.</summary>
    /// <returns>The fault that leaves no room for them; null if they were added.</returns>
    internal FaultEffect? Refuses(long bytes)
    {
        var fault = ShortageOf(bytes);
        if (fault is null) _foreign += bytes;
        else fault.Add(EffectUnit.RequestsFailed, 1);
        return fault;
    }

    /// <summary>Syncs a file that the simulation does not keep.</summary>
    /// <returns>The time at which it is done.</returns>
    internal long Sync(long now) => Work(latency.Sync, now);

    /// <summary>Does one thing after the other.</summary>
    private long Work(LatencyRange time, long now)
    {
        foreach (var impairment in Impairments) now = Math.Max(now, impairment.StallsUntil);
        return _busyUntil = Math.Max(_busyUntil, now) + Slowed(random.Between(time.Least, time.Most).Ticks);
    }

    /// <summary>Completes a request, successfully or not. A request from before a power loss has no effect.</summary>
    internal StorageCompletion Finish(DiskRequest request)
    {
        byte[]? bytes = null;
        var status = request.PowerCycle != _powerCycle ? StorageStatus.Failed
            : request.Kind == StorageRequest.Read ? Read(request, out bytes)
            : MakeDurable(request);
        return new StorageCompletion(request.Kind, request.File, request.Token, status, bytes);
    }

    /// <summary>The process that used the disk dies; see <see cref="DiskFile.Crash"/>.</summary>
    public void Crash()
    {
        foreach (var file in _files.Values) file.Crash(random);
    }

    /// <summary>Handles a power loss; see <see cref="DiskFile.LosePower"/>.</summary>
    /// <returns>The number of lost bytes of unsynced writes.</returns>
    public long LosePower(bool keepsNothing = false) =>
        LosePower(keepsNothing ? Survivors.Nothing : null, static _ => { });

    /// <summary>Handles a power loss.</summary>
    /// <param name="keeps">What stays; null for the choice of the seed. Writes of nodes obey only "nothing".</param>
    /// <param name="describe">Takes a sentence for each open file and name that has lost something.</param>
    /// <returns>The number of lost bytes of unsynced writes.</returns>
    internal long LosePower(Survivors? keeps, Action<string> describe)
    {
        _powerCycle++;
        _busyUntil = 0;
        var failure = _opened?.Cache.LosePower(keeps, random, Clock());
        foreach (var sentence in failure?.Sentences ?? []) describe(sentence);
        var lost = failure?.BytesLost ?? 0;
        foreach (var file in _files.Values) lost += file.LosePower(random, keeps == Survivors.Nothing);
        return lost;
    }

    /// <summary>The files as they are, in the order of their names.</summary>
    public IReadOnlyList<DiskFileView> View() => [.. _files.Select(static file => file.Value.View(file.Key))];

    /// <summary>Damages random sectors of the durable content.</summary>
    /// <param name="sectors">The maximum number of sectors.</param>
    /// <param name="damage">The kind of damage.</param>
    /// <param name="only">The name of the only file to damage; null for any.</param>
    /// <returns>The number of sectors that have changed.</returns>
    public int Damage(int sectors, SectorDamage damage, string? only)
    {
        var all = _files.SelectMany(static file =>
            Enumerable.Range(0, file.Value.Sectors).Select(sector => (Name: file.Key, File: file.Value, Sector: sector))).ToArray();
        var targets = Array.FindAll(all, place => only is null || place.Name == only);
        faults.Shuffle(targets.AsSpan());
        var damaged = 0;
        foreach (var target in targets.Take(sectors))
        {
            var (_, file, sector) = faults.Pick(all);
            var bytes = target.File.Sector(target.Sector);
            var before = bytes.ToArray();
            Damage(bytes, damage, file.Sector(sector), faults);
            if (!bytes.SequenceEqual(before)) damaged++;
        }

        return damaged;
    }

    /// <summary>Gets whether the device was replaced.</summary>
    public bool WasLost { get; private set; }

    /// <summary>Replaces the device by an empty one. Requests to the old one have no effect.</summary>
    public void Lose()
    {
        WasLost = true;
        _powerCycle++;
        _busyUntil = 0;
        _opened = null;
        _files.Clear();
    }

    /// <summary>
    /// Reads a file. What an earlier process wrote to it is synced first, as on a real disk: a node relies on what it reads.
    /// </summary>
    private StorageStatus Read(DiskRequest request, out byte[]? bytes)
    {
        bytes = null;
        var file = Open(request.File);
        if (Fails(DiskOperation.Read) is { } effect)
        {
            if (file.Inherited is { } lost) effect.Add(EffectUnit.BytesLost, file.FailSync(lost, faults));
            return StorageStatus.Failed;
        }

        if (file.Inherited is { } inherited) file.Sync(inherited);
        file.SyncOpened();
        bytes = file.Read();
        return bytes is null ? StorageStatus.Missing : StorageStatus.Ok;
    }

    private StorageStatus MakeDurable(DiskRequest request)
    {
        var file = Open(request.File);
        if (file.Obstacle(request) is var obstacle and not StorageStatus.Ok) return obstacle;
        if (Fails(DiskOperation.Sync) is { } effect)
        {
            if (request.Opened is { } failed) PageCache.Fail(failed, faults);
            effect.Add(EffectUnit.BytesLost, request.Kind == StorageRequest.Replace
                ? file.FailReplace(request.UpTo)
                : file.FailSync(request.UpTo, faults));
            return StorageStatus.Failed;
        }

        file.SyncRequested(request.UpTo);
        if (request.Opened is { } sync) Opened.Cache.Complete(sync);

        // A replacement syncs the folder too.
        if (request.Kind == StorageRequest.Replace && _opened is not null) SyncFolderOf(request.File.Name);
        return StorageStatus.Ok;
    }

    /// <summary>Whether a file can have a length; if not, the change is refused.</summary>
    private bool HasRoom(DiskFile file, long length)
    {
        if ((file.RefusedBy ?? ShortageOf(length - file.Length)) is not { } by) return true;
        file.Refuse(by);
        return false;
    }

    /// <summary>The fault that leaves too little space for a number of further bytes; null if there is enough.</summary>
    private FaultEffect? ShortageOf(long growth)
    {
        if (growth <= 0) return null;
        foreach (var impairment in Impairments)
            if (impairment.Capacity < long.MaxValue && impairment.Capacity < Used + growth)
                return impairment.Effect;
        return null;
    }

    private long Slowed(long ticks)
    {
        foreach (var impairment in Impairments)
        {
            if (impairment is { Times: 1, Extra.Ticks: 0, StallsUntil: 0 }) continue;
            ticks = (ticks * impairment.Times) + impairment.Extra.Ticks;
            impairment.Effect.Add(EffectUnit.RequestsSlowed, 1);
        }

        return ticks;
    }

    /// <summary>The fault that makes a request fail; null if none does.</summary>
    internal FaultEffect? Fails(DiskOperation operation)
    {
        // Linux serves most reads of programs from its cache.
        var isUsual = operation == DiskOperation.Sync || (operation == DiskOperation.Read && RealFiles is null);
        foreach (var impairment in Impairments)
        {
            if (!(impairment.Operations?.Contains(operation) ?? isUsual) || !faults.Happens(impairment.Failure))
                continue;
            impairment.Effect.Add(EffectUnit.RequestsFailed, 1);
            return impairment.Effect;
        }

        return null;
    }

    /// <summary>Damages a sector; a misdirected write puts another one there.</summary>
    internal static void Damage(Span<byte> sector, SectorDamage damage, ReadOnlySpan<byte> other, Prng faults)
    {
        switch (damage)
        {
            case SectorDamage.BitFlips:
                for (var flips = faults.Below(8) + 1; flips > 0; flips--)
                    sector[faults.Below(sector.Length)] ^= (byte)(1 << faults.Below(8));
                break;
            case SectorDamage.Misdirected when !sector.StartsWith(other):
                other[..Math.Min(other.Length, sector.Length)].CopyTo(sector);
                break;
            case SectorDamage.Zeros:
                sector.Clear();
                break;
            case SectorDamage.Misdirected or SectorDamage.Garbage:
                for (var i = 0; i < sector.Length; i++) sector[i] = (byte)faults.Below(256);
                break;
        }
    }

    private DiskFile Open(StorageFile file) => Open(file.Name);

    private DiskFile Open(string name)
    {
        if (!_files.TryGetValue(name, out var opened)) _files.Add(name, opened = new DiskFile());
        return opened;
    }
}

/// <summary>A request that the disk is working on.</summary>
/// <param name="Kind">The kind of request.</param>
/// <param name="File">The file.</param>
/// <param name="Token">The node's own number for it.</param>
/// <param name="UpTo">The newest change that it makes durable.</param>
/// <param name="Failures">The number of failed requests for the file when this one was issued.</param>
/// <param name="PowerCycle">The number of power losses when it was issued.</param>
/// <param name="DoneAt">The time of completion, in ticks.</param>
internal sealed record DiskRequest(
    StorageRequest Kind, StorageFile File, long Token, long UpTo, int Failures, int PowerCycle, long DoneAt)
{
    /// <summary>What it makes durable of the changes through open files; null if the disk has none.</summary>
    public CacheSync? Opened { get; init; }

    public override string ToString() => $"{Kind} of {File}";
}
