using Faultline.Programs.Calls;
using Faultline.Programs.Sandboxes.Containers;
using Faultline.Programs.Sandboxes.Emulation;

namespace Faultline.Programs.Sandboxes.Tables;

/// <summary>The calls that both kinds of sandbox answer, where the kernel would show the real machine.</summary>
internal static class TableCalls
{
    /// <summary>Gets whether a program has to stop at a call for this, or for <see cref="DescriptorLinks"/>.</summary>
    public static bool Stops(SystemCallRow row) => IsAboutUsers(row) || AttributeCalls.SetsAttribute(row.Call)
        || FileCapabilities.Reads(row.Call)
        || row.Call is SystemCall.getdents64 or SystemCall.readlink or SystemCall.readlinkat;

    /// <summary>Gets whether a call reads or changes the user of a process, or changes the owner of a file.</summary>
    public static bool IsAboutUsers(SystemCallRow row) =>
        row.Emulated == Emulated.Identity || IsChown(row.Call) || row.Call == SystemCall.getgroups;

    /// <returns>The result; null if the call is none of these.</returns>
    public static long? Answer(KernelCall call, FileTable table) => call.Name switch
    {
        SystemCall.getdents64 => FolderListing.Answer(call, table),
        SystemCall.fsync or SystemCall.fdatasync or SystemCall.syncfs => SkipSync(call),
        SystemCall.madvise when call.Int(2) == MADV_FREE => FreeAtOnce(call),
        var name when IsChown(name) => OwnerCalls.Chown(call),
        _ => ReadOnlyRoot.Answer(call) ?? WriteAccess.Answer(call) ?? FileCapabilities.Answer(call, table)
            ?? Identity.Answer(call),
    };

    private static bool IsChown(SystemCall call) =>
        call is SystemCall.chown or SystemCall.lchown or SystemCall.fchown or SystemCall.fchownat;

    /// <summary>Linux would take such pages back before it kills a process. Only limited hosts stop for this.</summary>
    private static long FreeAtOnce(KernelCall call)
    {
        call.Arguments[2] = MADV_DONTNEED;
        return call.Run();
    }

    /// <summary>No temporary file has to reach the real disk. For anything else the kernel knows the error.</summary>
    private static long? SkipSync(KernelCall call) =>
        SandboxFiles.StateOf(call.Tracee.DescriptorLink(call.Int(0)), follows: true)
            is { IsFile: true } or { IsFolder: true }
            ? 0
            : null;
}
