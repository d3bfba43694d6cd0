using System.Text;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using static System.FormattableString;

namespace Faultline.Programs.Files;

/// <summary>What the kernel says of an open file.</summary>
/// <param name="Position">Where the next read or write begins.</param>
/// <param name="Flags">The flags with which it was opened.</param>
internal sealed record FileInformation(long Position, long Flags)
{
    /// <summary>Gets whether a write with flags of <c>pwritev2</c> is durable when it completes.</summary>
    public bool Syncs(int writeFlags) => (Flags & O_DSYNC) != 0 || (writeFlags & (RWF_DSYNC | RWF_SYNC)) != 0;

    /// <summary>Gets whether a write with flags of <c>pwritev2</c> syncs all metadata of the file too.</summary>
    public bool SyncsAll(int writeFlags) => (Flags & O_SYNC) == O_SYNC || (writeFlags & RWF_SYNC) != 0;

    public bool Appends => (Flags & O_APPEND) != 0;

    public bool CanRead => (Flags & O_PATH) == 0 && (Flags & O_ACCMODE) != O_WRONLY;

    public bool CanWrite => (Flags & O_ACCMODE) != O_RDONLY;

    /// <summary>
    /// Gets whether a write that has returned was a sync too. On the real kernel, another thread may have closed the
    /// file since, and then nobody knows.
    /// </summary>
    public static bool HasSynced(ProgramThread thread, int descriptor, int writeFlags)
    {
        try
        {
            return Of(thread, descriptor).Syncs(writeFlags);
        }
        catch (IOException)
        {
            return false;
        }
    }

    /// <summary>Describes an open file of the kernel, with few system calls because each write needs it.</summary>
    public static FileInformation Of(ProgramThread thread, int descriptor)
    {
        using var file = SandboxFiles.OpenLink(thread.Tracee.ProcessFile(Invariant($"fdinfo/{descriptor}")), O_RDONLY)
            ?? throw new FileNotFoundException(Invariant($"descriptor {descriptor} is closed"));
        Span<byte> bytes = stackalloc byte[64];

        // The first lines are pos and flags.
        var length = RandomAccess.Read(file, bytes, 0);
        var words = Encoding.ASCII.GetString(bytes[..length]).Split('\t', '\n');
        return new FileInformation(Convert.ToInt64(words[1], 10), Convert.ToInt64(words[3], 8));
    }
}
