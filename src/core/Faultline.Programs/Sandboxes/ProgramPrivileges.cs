using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes.Tables;

namespace Faultline.Programs.Sandboxes;

/// <summary>What the file of a program grants to the process that starts it.</summary>
/// <param name="User">Its owner, if it has the setuid bit.</param>
/// <param name="Group">Its group, if it has the setgid bit.</param>
/// <param name="Permitted">Its permitted capabilities.</param>
/// <param name="Inheritable">Its inheritable capabilities.</param>
/// <param name="IsEffective">Whether these are effective at once.</param>
internal readonly record struct ProgramPrivileges(
    int? User, int? Group, ulong Permitted, ulong Inheritable, bool IsEffective)
{
    /// <summary>Gets those of the program that a thread has just started. This machine's files grant none.</summary>
    public static ProgramPrivileges Of(ProgramThread thread)
    {
        if (thread.Sandbox.Container is not { } container) return default;
        var file = container.InodeAt(thread.Sandbox.ProgramPath(thread.Tracee));
        var realMode = SandboxFiles.StateOf(thread.Sandbox.ProgramLink(thread.Tracee), follows: true)?.Mode ?? 0;
        var mode = thread.Process.Identity.Capabilities.NoNewPrivileges ? 0 : realMode | file.SetIdBits;

        // The kernel's vfs_cap_data begins with flags, and with the lower halves of both sets.
        var sets = file.Capabilities ?? new byte[FileCapabilities.Size];
        return new ProgramPrivileges(
            (mode & S_ISUID) != 0 ? file.Owner.User : null, (mode & S_ISGID) != 0 ? file.Owner.Group : null,
            BitConverter.ToUInt32(sets, 4), BitConverter.ToUInt32(sets, 8), IsEffective: (sets[0] & 1) != 0);
    }
}
