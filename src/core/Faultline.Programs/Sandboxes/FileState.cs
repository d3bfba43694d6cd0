using System.Runtime.InteropServices;
using Faultline.Programs.Processors;

namespace Faultline.Programs.Sandboxes;

/// <summary>The kernel's <c>stat</c>, as far as it is needed.</summary>
[StructLayout(LayoutKind.Explicit, Size = 144)]
internal readonly struct FileState
{
    /// <summary>The disk.</summary>
    [FieldOffset(0)]
    public readonly ulong Device;

    /// <summary>The number of the file on its disk.</summary>
    [FieldOffset(8)]
    public readonly ulong Number;

    /// <summary>The number of bytes.</summary>
    [FieldOffset(48)]
    public readonly long Size;

    [FieldOffset(64)]
    private readonly long _sectors;

    /// <summary>The last reading, in seconds since 1970.</summary>
    [FieldOffset(72)]
    public readonly long Accessed;

    /// <summary>The last change of the content, in seconds since 1970.</summary>
    [FieldOffset(88)]
    public readonly long Changed;

    /// <summary>The same two with their nanoseconds, as <c>utimensat</c> takes them.</summary>
    [FieldOffset(72)]
    public readonly Calls.TimerValue Times;

    [FieldOffset(104)]
    private readonly long _touchedSeconds;

    [FieldOffset(112)]
    private readonly long _touchedNanoseconds;

    /// <summary>Gets the real time of the last change of any kind (<c>ctime</c>), which no program can set.</summary>
    public (long Seconds, long Nanoseconds) Touched => (_touchedSeconds, _touchedNanoseconds);

    /// <summary>Gets the number of bytes that it takes on its disk.</summary>
    public long Allocated => _sectors * 512;

    public FileNumber Id => new(Device, Number);

    public bool IsFile => Kind == S_IFREG;

    public bool IsFolder => Kind == S_IFDIR;

    public bool IsLink => Kind == S_IFLNK;

    public bool IsNamedPipe => Kind == S_IFIFO;

    /// <summary>Gets whether this is a device, which belongs to the kernel.</summary>
    public bool IsDevice => Kind is S_IFCHR or S_IFBLK;

    /// <summary>Gets its kind and its rights.</summary>
    public int Mode => NumberAt(Processor.Own.Layout.ModeAt);

    public (int User, int Group) Owner =>
        (NumberAt(Processor.Own.Layout.OwnerAt), NumberAt(Processor.Own.Layout.OwnerAt + sizeof(int)));

    private int Kind => Mode & S_IFMT;

    private int NumberAt(int place) =>
        BitConverter.ToInt32(MemoryMarshal.AsBytes(new ReadOnlySpan<FileState>(in this))[place..]);
}

/// <summary>Identifies a file, whatever its names are.</summary>
/// <param name="Device">Its disk.</param>
/// <param name="Number">Its number there.</param>
internal readonly record struct FileNumber(ulong Device, ulong Number);
