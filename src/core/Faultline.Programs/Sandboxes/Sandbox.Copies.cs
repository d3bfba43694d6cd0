using System.Runtime.InteropServices;

namespace Faultline.Programs.Sandboxes;

// What a snapshot needs in order to save a sandbox, and to make it again.
internal abstract partial class Sandbox
{
    /// <summary>Gets the folders of this machine that have all changes of its files, apart from volumes.</summary>
    /// <remarks>Each has the same name in every sandbox. Which ones exist depends on the machine's mounts.</remarks>
    public abstract IEnumerable<(string Name, FileTree Tree)> Trees { get; }

    /// <summary>Gets the kernel's numbers of its shared memory of System V.</summary>
    public abstract IEnumerable<long> SegmentNumbers { get; }

    /// <summary>Gets or sets the number that the kernel has last given to one of its threads.</summary>
    public abstract int LastNumber { get; set; }

    /// <summary>Gets the path by which the <see cref="Keeper"/> opens a file.</summary>
    /// <param name="outside">Its path, as the kernel names it to the tracer.</param>
    public abstract string KeeperPath(string outside);

    /// <summary>Gets the sandbox that takes the place of this one, whose real parts belong to another run.</summary>
    /// <param name="create">Creates one as at the start of a run.</param>
    /// <param name="moves">Takes its temporary folders.</param>
    public abstract Sandbox Renew(Func<Sandbox> create, Relocation moves);

    /// <summary>Creates a thread or a process with the number of one in the sandbox that this one replaces.</summary>
    /// <param name="number">The number as programs see it.</param>
    /// <param name="creator">Who creates it.</param>
    /// <param name="flags">The flags of <c>clone</c>.</param>
    public abstract Launcher Recreate(int number, Launcher creator, int flags);

    /// <summary>Creates empty shared memory in place of a segment of the sandbox that this one replaces.</summary>
    /// <returns>The kernel's number for it.</returns>
    public abstract long Recreate(long number, in SegmentState segment);
}

/// <summary>A folder with changes of the files of a sandbox.</summary>
/// <param name="Changes">Has what is new or changed, and the marks of an overlay for what has been removed.</param>
/// <param name="View">Shows the same files as programs see them.</param>
/// <param name="Mounts">The paths of views at which something is mounted.</param>
internal sealed record FileTree(string Changes, string View, IReadOnlySet<string>? Mounts = null);

/// <summary>The kernel's <c>shmid64_ds</c>, as far as it is needed.</summary>
[StructLayout(LayoutKind.Explicit, Size = 112)]
internal readonly struct SegmentState
{
    [FieldOffset(0)]
    public readonly int Key;

    /// <summary>Its user and its group.</summary>
    [FieldOffset(4)]
    public readonly long Owner;

    [FieldOffset(20)]
    public readonly int Mode;

    [FieldOffset(48)]
    public readonly long Size;
}
