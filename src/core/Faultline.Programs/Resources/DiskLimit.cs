using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sandboxes.Tables;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Resources;

/// <summary>Ends a run if the files of a host take more real space than its disk has. A hole takes none.</summary>
/// <remarks>
/// The kernel knows what the file systems of a sandbox hold. Temporary folders are on a disk that others use too, so
/// their files are added up, but only when that disk has lost enough space for the limit to be reached.
/// </remarks>
/// <param name="host">The host.</param>
internal sealed class DiskLimit(ProgramHost host)
{
    private static readonly TimeSpan NamelessInterval = TimeSpan.FromSeconds(1);

    /// <summary>The last sum of its temporary folders, and the space that their disk has lost since.</summary>
    private long _temporary;

    private long? _usedOfScratch = ScratchFolders.Use?.Bytes;
    private long _nameless;
    private TimeSpan _namelessDue = RealClock.SinceBoot + NamelessInterval;

    /// <summary>Gets the size in MiB of each file system of its sandbox: no write may fail between two looks.</summary>
    public int Room => (int)(host.Limits.Disk >> 20) + (2 << 10);

    /// <summary>Looks at its files.</summary>
    /// <param name="more">The bytes that a call is about to add.</param>
    /// <exception cref="ProgramException">They exceed the limit.</exception>
    public void Check(long more = 0)
    {
        var own = host.Sandbox.FileSystems.Select(DiskUse.Of).OfType<DiskUse>()
            .DistinctBy(static one => one.Device).ToList();
        var room = host.Limits.Disk - more - own.Sum(static one => one.Bytes);
        var (before, now) = (_usedOfScratch, _usedOfScratch = ScratchFolders.Use?.Bytes);
        _temporary += Math.Max(0, now - before ?? 0);
        var isNear = _temporary + _nameless > room;
        if (isNear) _temporary = Temporary();
        if (isNear || RealClock.SinceBoot >= _namelessDue)
            (_nameless, _namelessDue) = (Nameless(own), RealClock.SinceBoot + NamelessInterval);
        if (_temporary + _nameless <= room) return;
        var limit = $"{HostLimits.Words(host.Limits.Disk)} of files on a host";
        throw DefaultLimits.Refusal(host.Running?.Process.Name ?? "a program", host, limit, "disk_limit");
    }

    private static long Sum(IEnumerable<FileState?> files) => files.OfType<FileState>().DistinctBy(static one => one.Id)
        .Sum(static one => one.Allocated + DiskUse.OfEmptyFile);

    private static long Below(string folder)
    {
        try
        {
            var paths = Directory.Exists(folder) ? ChangedFiles.Below(folder).Prepend("") : [""];
            return Sum(paths.Select(path => SandboxFiles.StateOf(folder + path)));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return 0;
        }
    }

    /// <summary>What a volume has begun with does not count.</summary>
    private long Temporary() => (host.Sandbox.TemporaryFolder is { } folder ? Below(folder) : 0)
        + host.Sandbox.Table.Mounts.Where(static mount => !mount.IsReadOnly).Select(static mount => mount.Volume)
            .Distinct().Sum(static volume => Math.Max(0, Below(volume.Real) - volume.FirstSize));

    /// <summary>Adds up the open files that have been removed, or that exist only in memory.</summary>
    private long Nameless(List<DiskUse> counted) => Sum(
        from process in ProcessFamily.Of(host)
        from link in process.Ask(static thread => Directory.GetFileSystemEntries(thread.ProcessFile("fd"))) ?? []
        let path = SandboxFiles.LinkTarget(link) ?? ""
        where path.EndsWith(Inodes.Deleted, StringComparison.Ordinal)
            && (counted is [] || path.StartsWith("/memfd:", StringComparison.Ordinal)
                || host.Sandbox.Table.MountAt(host.Sandbox.Files.PathOf(path)) is not null)
        select SandboxFiles.StateOf(link, follows: true));
}
