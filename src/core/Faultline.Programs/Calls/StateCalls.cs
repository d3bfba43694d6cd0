using System.Runtime.InteropServices;
using Faultline.Programs.Assertions;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Processors;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sandboxes.Tables;
using Faultline.Programs.Sockets;

namespace Faultline.Programs.Calls;

/// <summary>
/// Calls that ask about a file or a disk. The kernel answers, and what differs from run to run is replaced.
/// </summary>
internal static class StateCalls
{
    private const int BlockSize = 4096, SectorSize = 512;

    /// <summary>The time of folders and of the project's files until a program changes them: 1 January 2000.</summary>
    private static readonly TimeValue Unchanged = new(946_684_800, 0);

    /// <summary>The mask with which <c>statx</c> begins if it has all that <c>stat</c> has.</summary>
    private static ReadOnlySpan<byte> BasicStats => [0xff, 0x07];

    /// <summary>Answers <c>stat</c>, <c>lstat</c>, <c>fstat</c> and <c>newfstatat</c>.</summary>
    public static Answer Stat(ProgramThread thread)
    {
        const int size = 120, sizeAt = 48, blockSizeAt = 56, blocksAt = 64, accessedAt = 72, changedAt = 88,
            touchedAt = 104;
        Span<byte> state = stackalloc byte[size];
        var place = thread.Arguments[thread.Call == SystemCall.newfstatat ? 2 : 1];
        var result = thread.RunInKernel();
        if (result == -ENOENT && SdkCalls.NamesLibrary(thread, thread.Call == SystemCall.newfstatat ? 1 : 0))
        {
            var layout = Processor.Own.Layout;
            return DescribeLibrary(thread, place, new byte[size], layout.ModeAt, layout.LinksAt, sizeAt);
        }

        if (result != 0 || thread.Tracee.Read(place, state) < size) return Answer.Done;
        var (ownerAt, linksAt) = (Processor.Own.Layout.OwnerAt, Processor.Own.Layout.LinksAt);
        var (disk, file) = Show(thread, state, ownerAt, linksAt, numberAt: 8, sizeAt, blockSizeAt, blocksAt);
        At<ulong>(state, 0) = disk.Joined;
        At<int>(state, Processor.Own.Layout.ModeAt) |= file?.SetIdBits ?? 0;
        var isFolder = IsFolderOnDisk(At<int>(state, Processor.Own.Layout.ModeAt), At<int>(state, blockSizeAt));
        if (isFolder)
        {
            (At<long>(state, sizeAt), At<long>(state, blocksAt)) = (BlockSize, BlockSize / SectorSize);
            At<int>(state, linksAt) = 1;
        }

        SetTimes(thread, state, file, isFolder, (accessedAt, changedAt, touchedAt));
        thread.Tracee.Write(place, state);
        return Answer.Done;
    }

    public static Answer Statx(ProgramThread thread)
    {
        const int size = 152, blockSizeAt = 4, linksAt = 16, modeAt = 28, sizeAt = 40, deviceAt = 136, mountAt = 144;
        const int numberAt = 32, accessedAt = 64, createdAt = 80, touchedAt = 96, changedAt = 112;
        const int ownerAt = 20, blocksAt = 48;

        // The bits that say that the number of the mount is there. The kernel counts those for the whole machine.
        const uint hasMount = 0x1000 | 0x4000;
        Span<byte> state = stackalloc byte[size];
        var place = thread.Arguments[4];

        // Newer kernels leave out the times for which nobody asks, and the other times follow from those.
        var arguments = thread.Tracee.Registers.Arguments;
        arguments[3] |= BitConverter.ToUInt16(BasicStats);
        thread.Tracee.Registers.Arguments = arguments;
        var result = thread.RunInKernel();
        if (result == -ENOENT && SdkCalls.NamesLibrary(thread, argument: 1))
            return DescribeLibrary(thread, place, [.. BasicStats, .. new byte[size]], modeAt, linksAt, sizeAt);
        if (result != 0 || thread.Tracee.Read(place, state) < size) return Answer.Done;
        var (disk, file) = Show(thread, state, ownerAt, linksAt, numberAt, sizeAt, blockSizeAt, blocksAt);
        At<DeviceNumber>(state, deviceAt) = disk;
        At<ushort>(state, modeAt) |= (ushort)(file?.SetIdBits ?? 0);
        var isFolder = IsFolderOnDisk(At<ushort>(state, modeAt), At<int>(state, blockSizeAt));
        if (isFolder)
            (At<(long, long)>(state, sizeAt), At<int>(state, linksAt)) = ((BlockSize, BlockSize / SectorSize), 1);
        SetTimes(thread, state, file, isFolder, (accessedAt, changedAt, touchedAt));
        At<TimeValue>(state, createdAt) =
            file?.CreatedAt is { } created ? TimeValue.Nanoseconds(created) : At<TimeValue>(state, changedAt);
        (At<uint>(state, 0), At<long>(state, mountAt)) = (At<uint>(state, 0) & ~hasMount, 0);
        thread.Tracee.Write(place, state);
        return Answer.Done;
    }

    /// <summary>
    /// Answers <c>statfs</c> and <c>fstatfs</c>: each disk has its host's limit, all free unless a fault fills it.
    /// </summary>
    public static Answer Statfs(ProgramThread thread)
    {
        // The size of a block is followed by all, free and available blocks, and by all and free files.
        const ulong sizesAt = 8, blocksAt = 16, idAt = 56, nameAt = 64;
        var blocks = thread.Process.Host.Limits.Disk / BlockSize;
        var (tracee, place) = (thread.Tracee, thread.Arguments[1]);
        if (thread.RunInKernel() != 0) return Answer.Done;
        tracee.Write(place + idAt, 0L);
        var path = thread.Call == SystemCall.statfs
            ? OwnerCalls.Resolve(thread, AT_FDCWD, tracee.ReadText(thread.Arguments[0]), follows: true)
            : OwnerCalls.Resolve(thread, thread.Int(0), "", follows: true);
        var isGroup = SandboxFiles.IsIn(path ?? "", Sandbox.GroupFolder);
        if (FileTable.Has(path) || isGroup)
        {
            // The longest name is followed by the size of a fragment, and by the flags of the mount.
            const long longest = 255, hasFlags = 0x20;
            var (type, isReadOnly) = MountTexts.Describe(thread.Sandbox.Table, path!);
            tracee.Write(place, type);
            tracee.Write(place + nameAt, (longest, (long)BlockSize, hasFlags | (isReadOnly ? 1L : 0)));
        }

        if (isGroup) tracee.Write(place + sizesAt, ((long)BlockSize, 0L, 0L, 0L, 0L, 0L));
        if (tracee.Read<long>(place + blocksAt) == 0) return Answer.Done;
        var free = Math.Min(blocks, thread.Process.Host.Host.Disk.Room / BlockSize ?? blocks);
        tracee.Write(place + sizesAt, ((long)BlockSize, blocks, free, free, blocks, blocks));
        thread.Differs("statfs", "has fixed numbers");
        return Answer.Done;
    }

    /// <summary>The library of the SDKs is on no disk, and yet they must find it.</summary>
    private static Answer DescribeLibrary(
        ProgramThread thread, ulong place, byte[] state, int modeAt, int linksAt, int sizeAt)
    {
        const int readAndRun = 0b101_101_101;
        (At<int>(state, modeAt), At<int>(state, linksAt)) = (S_IFREG | readAndRun, 1);
        At<long>(state, sizeAt) = VoidstarLibrary.Own.Length;
        return thread.Tracee.Write(place, state) ? 0 : -EFAULT;
    }

    /// <summary>Gives a file its owner and number, and replaces all that depends on the real disk.</summary>
    /// <returns>Its disk, and the file unless it is the kernel's.</returns>
    private static (DeviceNumber, Inode?) Show(
        ProgramThread thread, Span<byte> state, int ownerAt, int linksAt, int numberAt, int sizeAt, int blockSizeAt,
        int blocksAt)
    {
        var (path, realNumber) = (OwnerCalls.PathOfStat(thread), At<ulong>(state, numberAt));
        (At<(int, int)>(state, ownerAt), var disk, var file) = OwnerCalls.Describe(thread, path, realNumber);
        if (file is null)
        {
            if ((OpenFileOf(thread) ?? DescriptorLinks.Find(thread.Process.Host, path))
                is { } open and (PipeEnd or SimulatedSocket or StandardInput or StandardOutput))
                At<ulong>(state, numberAt) = open.Number;
            return (disk, null);
        }

        // The images of a cache share the files of their layers through hard links, and so do package managers.
        if (!file.WasLinked && disk == thread.Sandbox.Table.DeviceOf("/"))
            At<int>(state, linksAt) = Math.Min(At<int>(state, linksAt), 1);
        (At<ulong>(state, numberAt), At<int>(state, blockSizeAt)) = (file.Number, BlockSize);
        At<long>(state, blocksAt) = (At<long>(state, sizeAt) + BlockSize - 1) / BlockSize * (BlockSize / SectorSize);
        return (disk, file);
    }

    /// <summary>Gets the simulated file, if the call asks about its descriptor.</summary>
    private static OpenFile? OpenFileOf(ProgramThread thread) =>
        thread.Call == SystemCall.fstat || (thread.Call is SystemCall.newfstatat or SystemCall.statx
            && (thread.Arguments[1] == 0 || thread.Tracee.Read<byte>(thread.Arguments[1]) == 0))
            ? thread.Process.Files[thread.Int(0)]
            : null;

    /// <summary>
    /// The size of a folder and its count of links would show its hidden entries, so it has one block and one link, as
    /// on Btrfs. Those in <c>/proc</c> have smaller blocks.
    /// </summary>
    private static bool IsFolderOnDisk(int mode, int blockSize) =>
        (mode & S_IFMT) == S_IFDIR && blockSize >= BlockSize;

    /// <summary>
    /// <see cref="FileTimes"/> has corrected what calls have changed. A real time that is left, as of a pipe or a
    /// memory map, becomes the start of the run.
    /// </summary>
    private static void SetTimes(
        ProgramThread thread, Span<byte> state, Inode? file, bool isFolder, (int Accessed, int Changed, int Touched) at)
    {
        var run = thread.Machine.RealPeriod;
        ref var changed = ref At<TimeValue>(state, at.Changed);
        bool IsReal(TimeValue time) => run.Contains(time) && !thread.Machine.VirtualTimes.Contains(time);

        // A sandbox makes some folders anew, and which ones depends on the user and on the mounts.
        var isHidden = changed.Seconds == file?.HiddenTime || (isFolder && file is not null && IsReal(changed));
        if (isHidden) changed = Unchanged;
        else if (file is null || IsReal(changed)) changed = TimeValue.Nanoseconds(thread.Machine.Epoch);
        At<TimeValue>(state, at.Accessed) = file?.AccessedAt ?? changed;
        At<TimeValue>(state, at.Touched) = LastChange(file?.TouchedAt, changed, thread.Clock.Date);
    }

    /// <summary>Gets <c>ctime</c>. An <c>mtime</c> in the future was set by a program, and is no write.</summary>
    private static TimeValue LastChange(long? touchedAt, TimeValue modified, long now)
    {
        if (touchedAt is not { } touched) return modified;
        var wasWrittenSince = modified.ToNanoseconds() > touched && modified.ToNanoseconds() <= now;
        return wasWrittenSince ? modified : TimeValue.Nanoseconds(touched);
    }

    private static ref T At<T>(Span<byte> state, int place)
        where T : struct => ref MemoryMarshal.AsRef<T>(state[place..]);
}
