using System.Globalization;
using System.Runtime.InteropServices;
using Faultline.Programs.Machines;
using Faultline.Programs.Resources;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Snapshots;

/// <summary>The memory of a process: its regions, and those of their pages that no file has.</summary>
internal sealed class SavedMemory
{
    private const string Segment = "/SYSV";
    private const ulong Page = SparseBytes.Page;

    /// <summary>Of larger shared memory only the pages are read that exist: reading creates the others.</summary>
    private const ulong SmallShared = 1 << 18;

    /// <summary>The kernel takes seconds for each TiB to say which of its pages exist.</summary>
    private const ulong LargestRegion = 1UL << 40;

    /// <summary>The flags of <c>smaps</c> that <c>madvise</c> sets.</summary>
    private static readonly (string Flag, int Advice)[] Advices =
        [("dc", MADV_DONTFORK), ("wf", MADV_WIPEONFORK), ("hg", MADV_HUGEPAGE), ("nh", MADV_NOHUGEPAGE)];

    private readonly List<Region> _regions = [];

    /// <summary>What <c>PR_SET_MM_MAP</c> takes before the start vector.</summary>
    private readonly long[] _layout;

    private readonly byte[] _startVector;

    /// <summary>Reads the memory of a process whose threads are outside their calls.</summary>
    /// <param name="process">The process.</param>
    /// <param name="files">Takes the files behind its maps.</param>
    /// <param name="locked">The files whose locks are saved already. It takes those that a map holds.</param>
    /// <param name="read">The parts of shared memory that are saved already. It takes more.</param>
    public SavedMemory(
        ProgramProcess process, SavedFiles files, HashSet<string> locked, HashSet<(NamelessFile, Block)> read)
    {
        var tracee = process.Leader!.Tracee;
        using var pages = Open(tracee, "pagemap");
        using var memory = Open(tracee, "mem");
        foreach (var use in RegionUse.Of(tracee))
        {
            var (place, hasOwnPages, isSwapped) = (use.Region, use.Size > 0, use.Swapped > 0);

            // A limit counts a page of zeros that was written, and not one that was only read.
            var isCharged = process.Host.OomKiller is not null && ChargedMemory.Counts(use);
            var isFile = place.Path.StartsWith('/') && !place.Path.StartsWith(Segment, StringComparison.Ordinal);
            if (place.IsShared && !place.IsKernels && !place.Path.StartsWith('/'))
                throw SnapshotException.Of(process, $"has a map of {place.Path}");
            if (hasOwnPages && place.Memory.Length > LargestRegion)
                throw SnapshotException.Of(process, "has a map of over 1 TiB, as sanitizers make them");
            var region = new Region(place, use.Flags, isFile ? files.Hold(process.Host.Sandbox, place) : null);
            int Read(ulong address, Span<byte> bytes) =>
                place.Rights[0] == 'r' ? tracee.Read(address, bytes) : ReadHidden(memory, address, bytes);
            if (hasOwnPages && !place.IsShared)
                foreach (var run in OwnPages(pages, place.Memory, isCharged))
                    region.Content.Add(run, Read, keepsZeros: isFile || place.IsKernels || isCharged);
            if (region.File?.Nameless is { HasContent: false } file
                && read.Add((file, place.Memory with { Address = place.Offset })))
                Fill(file, place, isSwapped ? [place.Memory] : ExistingPages(tracee, place), Read);
            if (place.IsShared && region.File is { Nameless: null, Path: var path } && locked.Add(place.Path))
                region.Lock = LockOf(process.Host.Sandbox.Keeper.Process.ProcessFile("root") + path);
            _regions.Add(region);
        }

        var (fields, end) = (KernelText.FieldsOf(tracee), tracee.Inject(SystemCall.brk, 0));
        long Field(int number) => long.Parse(fields[number], CultureInfo.InvariantCulture);
        _layout =
        [
            Field(26), Field(27), Field(45), Field(46), Field(47), end, Field(28), Field(48), Field(49), Field(50),
            Field(51),
        ];
        _startVector = KernelText.BytesOf(tracee, "auxv");
    }

    /// <summary>Gets the number of bytes that it keeps.</summary>
    public long Size => _regions.Sum(static region => region.Content.Size);

    /// <summary>Gets the file that is the process's <see cref="ClockPage"/>.</summary>
    public FileReference Clock =>
        _regions.Find(static region => region.Place.Memory.Address == ClockPage.Address)!.File!.Value;

    /// <summary>Gives it to a process that has none.</summary>
    public void Restore(Launcher process, RestoredFiles files)
    {
        foreach (var own in MemoryRegion.Of(process.Process).Where(static region => region.IsKernels).ToList())
        {
            var (address, length) = _regions.Find(region => region.Place.Path == own.Path)!.Place.Memory;
            const int flags = MREMAP_MAYMOVE | MREMAP_FIXED;
            if (address == own.Memory.Address) continue;
            process.Queue(
                SystemCall.mremap, (long)own.Memory.Address, (long)length, (long)length, flags, (long)address);
        }

        (FileReference, bool)? open = null;
        foreach (var region in _regions.Where(static region => !region.Place.IsKernels))
            Map(process, region, files, ref open);
        process.Flush();
        using var memory = Open(process.Process, "mem", O_WRONLY);
        foreach (var region in _regions) Write(process.Process, memory, region);

        var vector = process.Put<byte>(_startVector);
        var layout = process.Put<long>([.. _layout, vector, (uint)_startVector.Length | (-1L << 32)]);
        process.Queue(SystemCall.prctl, PR_SET_MM, PR_SET_MM_MAP, layout, (_layout.Length + 2) * sizeof(long));
        foreach (var own in MemoryRegion.Of(process.Process).Where(static region => region.IsShared))
            if (_regions.Find(region => region.Place.Contains(own.Memory.Address)) is { } former)
                files.Moves.Maps[former.Place.File] = own.File;
    }

    /// <summary>Queues the calls for a region. Its file takes the place of the last one, at descriptor 0.</summary>
    private static void Map(Launcher process, Region region, RestoredFiles files, ref (FileReference, bool)? open)
    {
        var (place, descriptor) = (region.Place, region.File is null ? -1 : 0);
        var (address, length) = ((long)place.Memory.Address, (long)place.Memory.Length);
        if (place.Path.StartsWith(Segment, StringComparison.Ordinal))
        {
            var segment = files.Segments.GetValueOrDefault((long)place.Number, -1);
            process.Queue(SystemCall.shmat, segment, address, region.Has("wr") ? 0 : SHM_RDONLY);
            return;
        }

        var writes = place.IsShared && region.Has("mw");
        if (region.File is { } file && open != (file, writes))
        {
            open = (file, writes);
            process.QueueOptional(SystemCall.close, descriptor);
            process.Queue(SystemCall.openat, AT_FDCWD, process.Text(files.Inside(file)), writes ? O_RDWR : O_RDONLY);
        }

        if (region.Lock != 0) process.Queue(SystemCall.flock, descriptor, region.Lock | LOCK_NB);
        var rights = (region.Has("rd") ? PROT_READ : 0) | (region.Has("wr") ? PROT_WRITE : 0)
            | (region.Has("ex") ? PROT_EXEC : 0);
        var flags = MAP_FIXED_NOREPLACE | (place.IsShared ? MAP_SHARED : MAP_PRIVATE)
            | (descriptor < 0 ? MAP_ANONYMOUS : 0) | (region.Has("gd") ? MAP_GROWSDOWN : 0)
            | (region.Has("nr") ? MAP_NORESERVE : 0);
        var offset = descriptor < 0 ? 0 : (long)place.Offset;

        // The kernel remembers that a part of a file was writable once, and does not join it with a part that was not.
        var wasWritable = descriptor >= 0 && region.Has("ac") && !region.Has("wr");
        process.Queue(
            SystemCall.mmap, address, length, wasWritable ? Mapping.ReadWrite : rights, flags, descriptor, offset);
        if (wasWritable) process.Queue(SystemCall.mprotect, address, length, rights);
        foreach (var (flag, advice) in Advices)
            if (region.Has(flag))
                process.QueueOptional(SystemCall.madvise, address, length, advice);
    }

    private static void Write(Tracee process, SafeFileHandle memory, Region region)
    {
        var isWritable = region.Has("wr");
        foreach (var (address, bytes) in region.Content.Parts)
        {
            if (!isWritable) RandomAccess.Write(memory, bytes.Span, (long)address);
            else if (!process.Write(address, bytes.Span)) throw new IOException("no memory is left");
        }
    }

    private static SafeFileHandle Open(Tracee process, string name, int flags = O_RDONLY) =>
        SandboxFiles.OpenLink(process.ProcessFile(name), flags)
        ?? throw new IOException($"the kernel does not show the {name} of a process");

    private static unsafe int ReadHidden(SafeFileHandle memory, ulong address, Span<byte> bytes)
    {
        fixed (byte* start = bytes)
            return (int)Math.Max(0, Libc.Call(
                SystemCall.pread64, memory.DangerousGetHandle(), (long)start, bytes.Length, (long)address));
    }

    /// <summary>Gets the pages of a private region that are in memory or swapped, and not those of a file.</summary>
    /// <param name="map">The <c>pagemap</c> of its process.</param>
    /// <param name="region">The region.</param>
    /// <param name="mustBeExclusive">Whether to leave out those that others have too, as the kernel's zeros.</param>
    private static IEnumerable<Block> OwnPages(SafeFileHandle map, Block region, bool mustBeExclusive)
    {
        const ulong isPresent = 1UL << 63, isSwapped = 1UL << 62, isOfFile = 1UL << 61, atOnce = 1 << 15;
        var inMemory = isPresent | (mustBeExclusive ? 1UL << 56 : 0);
        bool IsOwn(ulong word) => ((word & inMemory) == inMemory || (word & isSwapped) != 0) && (word & isOfFile) == 0;
        for (var page = region.Address / Page; page < (region.Address + region.Length) / Page; page += atOnce)
        {
            var words = new ulong[Math.Min(atOnce, ((region.Address + region.Length) / Page) - page)];
            RandomAccess.Read(map, MemoryMarshal.AsBytes(words.AsSpan()), (long)page * sizeof(ulong));
            foreach (var (first, count) in SparseBytes.Runs(words.Length, i => IsOwn(words[i])))
                yield return new Block((page + (ulong)first) * Page, (ulong)count * Page);
        }
    }

    private static List<Block> ExistingPages(Tracee process, MemoryRegion region)
    {
        var (address, length) = region.Memory;
        if (!region.IsShared || length <= SmallShared) return [region.Memory];
        var marks = new byte[length / Page];
        var room = process.Inject(SystemCall.mmap, 0, marks.Length, Mapping.ReadWrite, Mapping.PrivateAnonymous, -1, 0);
        if (room < 0) return [region.Memory];
        var isKnown = process.Inject(SystemCall.mincore, (long)address, (long)length, room) == 0;
        process.Read((ulong)room, marks);
        process.Inject(SystemCall.munmap, room, marks.Length);
        return
        [
            .. SparseBytes.Runs(marks.Length, page => !isKnown || (marks[page] & 1) != 0)
                .Select(run => new Block(address + ((ulong)run.First * Page), (ulong)run.Count * Page)),
        ];
    }

    /// <summary>Takes the content of a file from a map of it.</summary>
    private static void Fill(NamelessFile file, MemoryRegion map, List<Block> pages, SparseBytes.Reader read)
    {
        var shift = map.Memory.Address - map.Offset;
        file.Length = Math.Max(file.Length, (long)(map.Offset + map.Memory.Length));
        foreach (var run in pages)
        {
            file.Content.Add(
                run with { Address = run.Address - shift }, (place, bytes) => read(place + shift, bytes),
                keepsZeros: false);
        }
    }

    /// <summary>Gets the kind of <c>flock</c> on a file; 0 for none. A map keeps one without a descriptor.</summary>
    private static int LockOf(string path)
    {
        using var file = SandboxFiles.OpenLink(path, O_RDONLY | O_NONBLOCK);
        bool IsFree(int kind) =>
            file is null || Libc.Call(SystemCall.flock, file.DangerousGetHandle(), kind | LOCK_NB) == 0;
        return IsFree(LOCK_EX) ? 0 : IsFree(LOCK_SH) ? LOCK_SH : LOCK_EX;
    }

    /// <summary>A region.</summary>
    /// <param name="Place">Where it is.</param>
    /// <param name="Flags">Its <c>VmFlags</c>, with a space before each.</param>
    /// <param name="File">The file behind it; null for none.</param>
    private sealed record Region(MemoryRegion Place, string Flags, FileReference? File)
    {
        /// <summary>Gets its own pages.</summary>
        public SparseBytes Content { get; } = new();

        /// <summary>Gets or sets the kind of <c>flock</c> that it holds; 0 for none.</summary>
        public int Lock { get; set; }

        public bool Has(string flag) => Flags.Contains(' ' + flag, StringComparison.Ordinal);
    }
}
