using Faultline.Programs.Sandboxes.Emulation;
using Faultline.Programs.Sandboxes.Tables;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes.Containers;

/// <summary>Answers whether a container's user may write a file, by the owners that programs see.</summary>
/// <remarks>Entrypoints choose their way with <c>test -w</c>. The write itself is never refused.</remarks>
internal static class WriteAccess
{
    /// <summary>The calls that ask for the right to write.</summary>
    public static readonly CallRule[] Stops =
    [
        new(SystemCall.access, 1, W_OK, IsMask: true), new(SystemCall.faccessat, 2, W_OK, IsMask: true),
        new(SystemCall.faccessat2, 2, W_OK, IsMask: true),
    ];

    /// <returns><c>EACCES</c>; null if the kernel should answer.</returns>
    public static long? Answer(KernelCall call)
    {
        if (!call.AsksToWrite || call.Thread.Sandbox.Container is not { } container) return null;
        var caller = call.Thread.Process.Identity;
        var isEffective = call.Name == SystemCall.faccessat2 && (call.Int(3) & AT_EACCESS) != 0;
        var (user, group) = isEffective ? caller.Owner : (caller.Users.Real, caller.Groups.Real);
        if (user == 0 || (isEffective && caller.Capabilities.Has(CAP_DAC_OVERRIDE))) return null;
        if (AttributeCalls.FileOf(call.Thread) is not { } path || !FileTable.Has(path)) return null;

        // On an engine, the owner of these depends on the user's machine.
        if (container.MountAt(path) is { Volume.Mount.Kind: MountKind.Bind }) return null;
        if (call.Thread.Sandbox.Files.StateAt(path) is not { } state) return null;
        var owner = container.InodeAt(path).Owner;
        var isInGroup = owner.Group == group || caller.Others.Contains(owner.Group);
        var needed = owner.User == user ? S_IWUSR : isInGroup ? S_IWGRP : S_IWOTH;
        return (state.Mode & needed) == 0 ? -EACCES : null;
    }
}
