using System.Collections.Concurrent;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Disks;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Live.Disks;

/// <summary>A real file system on a recorded block device. It knows the states that a power loss can leave.</summary>
/// <remarks>
/// These are the states of the device from its last flush before the power failed, while the kernel writes back all
/// that it still has. It could have done so earlier at any time. So every state has all that programs have synced.
/// </remarks>
internal sealed class RecordedDisk : IDisposable
{
    /// <summary>The file whose sync commits the journal.</summary>
    public const string Marker = "commit";

    private const string Folders = "/usr/sbin:/sbin:/usr/bin:/bin";
    private const int MaxOtherStates = 10;

    private static readonly ConcurrentDictionary<string, Dictionary<long, byte[]>> Formatted = new();

    private readonly DiskModel _model;
    private readonly RecordedBlocks _blocks;
    private readonly LoopDevice _device;
    private readonly SafeFileHandle _mount;

    /// <summary>Mounts a disk, which replays its journal.</summary>
    /// <exception cref="ProgramException">This machine does not allow it.</exception>
    public RecordedDisk(DiskModel model, Dictionary<long, byte[]> blocks)
    {
        (_model, _blocks) = (model, new RecordedBlocks(new(blocks)));
        _device = new LoopDevice(_blocks);
        try
        {
            _mount = _device.Mount(TypeOf(model), model == DiskModel.Xfs ? "nouuid" : "noinit_itable");
        }
        catch
        {
            _device.Dispose();
            throw;
        }
    }

    public (string Path, string Type) Device => (_device.Path, TypeOf(_model));

    /// <summary>Gets a path of its root for any process of this user.</summary>
    public string Root => FormattableString.Invariant($"/proc/{Environment.ProcessId}/fd/{_mount.Number}");

    /// <summary>Gets whether its power has failed.</summary>
    public bool IsCut => _blocks.KeepsAll;

    /// <summary>Gets the real file system for a model. POSIX is none.</summary>
    public static string TypeOf(DiskModel model) => model == DiskModel.Xfs ? "xfs" : "ext4";

    /// <summary>Gets why this machine cannot have such a disk, and what to change; null if it can.</summary>
    public static string? Obstacle(DiskModel model)
    {
        const string need = "a power loss on the real kernel needs";
        var type = TypeOf(model);
        return RecordedPlace.Present.User != 0 || !CanOpen("/dev/loop-control")
                ? $"{need} a loop device, which only root can have: use sudo, outside of a container"
            : !CanOpen("/dev/fuse") ? $"{need} /dev/fuse: load the module fuse"
            : !Folders.Split(':').Any(folder => File.Exists($"{folder}/mkfs.{type}"))
                ? $"{need} mkfs.{type}: install {(model == DiskModel.Xfs ? "xfsprogs" : "e2fsprogs")}"
            : null;

        static bool CanOpen(string path)
        {
            using var file = SandboxFiles.OpenLink(path, O_RDWR);
            return file is not null;
        }
    }

    /// <summary>Creates an empty disk with the default options of its file system.</summary>
    /// <exception cref="ProgramException">This machine does not allow it.</exception>
    public static RecordedDisk Format(DiskModel model) => new(model, Formatted.GetOrAdd(TypeOf(model), static type =>
    {
        var blocks = new Dictionary<long, byte[]>();
        using var device = new LoopDevice(new RecordedBlocks(blocks));
        var options = type == "xfs" ? "-K -s size=4096" : "-T default -E nodiscard,lazy_itable_init,lazy_journal_init";
        var status = 0;
        var shell = Shell.Start($"PATH={Folders} exec mkfs.{type} -q {options} $0", device.Path);
        while (Libc.Wait(shell, out status, 0) < 0 && Directory.Exists($"/proc/{shell}")) continue;
        return status == 0 ? blocks : throw new ProgramException($"mkfs.{type} cannot format {device.Path}");
    }));

    /// <summary>Makes all changes durable.</summary>
    /// <returns>0, or a negative error number.</returns>
    public long Sync()
    {
        using var root = SandboxFiles.OpenLink(Root, O_RDONLY)!;
        return OwnCalls.Try(SystemCall.syncfs, root.Number);
    }

    /// <summary>The power has failed. No program changes its files any more.</summary>
    public void Cut() => _blocks.KeepsAll = true;

    /// <summary>Gets the states after a <see cref="Cut"/> whose files differ, from the least kept to all.</summary>
    /// <param name="commitsFirst">Whether a commit comes before the write-back, and not only during it.</param>
    public List<DiskState> States(bool commitsFirst)
    {
        using var marker = File.OpenHandle(Path.Combine(Root, Marker), FileMode.OpenOrCreate, FileAccess.Write);
        void Commit()
        {
            RandomAccess.SetLength(marker, RandomAccess.GetLength(marker) + 1);
            RandomAccess.FlushToDisk(marker);
        }

        if (commitsFirst) Commit();

        // The commit then records blocks for data that is still on its way.
        _blocks.Stall = TimeSpan.FromMilliseconds(50);
        foreach (var path in DiskState.PathsBelow(Root).Where(static one => SandboxFiles.StateOf(one)?.IsFile == true))
        {
            using var file = SandboxFiles.OpenLink(path, O_RDONLY);
            if (file is not null) OwnCalls.Try(SystemCall.sync_file_range, file.Number, 0, 0, SYNC_FILE_RANGE_WRITE);
        }

        Commit();
        Sync();
        var states = _blocks.Versions(MaxOtherStates).ConvertAll(blocks => new DiskState(_model, blocks));
        return [.. states.Where(state => state.Digest != states[^1].Digest).DistinctBy(static one => one.Digest),
            states[^1]];
    }

    public void Dispose()
    {
        _mount.Dispose();
        _device.Dispose();
    }
}
