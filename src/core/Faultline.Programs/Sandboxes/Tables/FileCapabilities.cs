using Faultline.Programs.Sandboxes.Emulation;

namespace Faultline.Programs.Sandboxes.Tables;

/// <summary>Keeps the capabilities of files in the <see cref="FileTable"/>. An ordinary user can set none.</summary>
internal static class FileCapabilities
{
    /// <summary>The size of the kernel's <c>vfs_cap_data</c>. A user may follow it.</summary>
    public const int Size = 20;

    public static bool Reads(SystemCall call) =>
        call is SystemCall.getxattr or SystemCall.lgetxattr or SystemCall.fgetxattr;

    /// <summary>Answers a call that sets, reads or removes them; null for any other.</summary>
    public static long? Answer(KernelCall call, FileTable table)
    {
        var sets = call.Name is SystemCall.setxattr or SystemCall.lsetxattr or SystemCall.fsetxattr;
        var removes = call.Name is SystemCall.removexattr or SystemCall.lremovexattr or SystemCall.fremovexattr;
        if (!sets && !removes && !Reads(call.Name)) return null;
        if (call.Tracee.ReadText(call.Arguments[1]) != "security.capability") return null;
        if (AttributeCalls.FileOf(call.Thread) is not { } path || !FileTable.Has(path)) return null;
        var file = table.InodeAt(path);
        if (Reads(call.Name)) return Read(call, file);
        if (table.MountAt(path) is { IsReadOnly: true }) return -EROFS;
        if (!call.Thread.Process.Identity.Capabilities.Has(CAP_SETFCAP)) return -EPERM;
        if (sets) return Set(call, file);
        if (file.Capabilities is null) return -ENODATA;
        file.Capabilities = null;
        return 0;
    }

    private static long Read(KernelCall call, Inode file)
    {
        (_, _, ulong buffer, ulong room) = call.Arguments;
        if (file.Capabilities is not { } value) return -ENODATA;
        if (room == 0) return value.Length;
        if (room < (ulong)value.Length) return -ERANGE;
        return call.Tracee.Write(buffer, value.AsSpan()) ? value.Length : -EFAULT;
    }

    private static long Set(KernelCall call, Inode file)
    {
        (_, _, ulong buffer, ulong length) = call.Arguments;
        if (length is not (Size or Size + sizeof(int))) return -EINVAL;
        var value = new byte[length];
        if (call.Tracee.Read(buffer, value) < value.Length) return -EFAULT;
        file.Capabilities = value;
        return 0;
    }
}
