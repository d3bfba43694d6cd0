using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>What calls need that open or use files of a certain kind.</summary>
internal static class DescriptorExtensions
{
    /// <summary>
    /// Opens a simulated file, behind which the kernel has one of another kind, of which there are enough.
    /// </summary>
    /// <param name="thread">Who opens it.</param>
    /// <param name="flags">The access mode, perhaps with <c>O_NONBLOCK</c> and <c>O_CLOEXEC</c>.</param>
    /// <param name="file">The file.</param>
    public static Answer OpenStandIn(this ProgramThread thread, int flags, OpenFile file)
    {
        thread.Tracee.Registers.Call = SystemCall.eventfd2;
        thread.Tracee.Registers.Arguments = CallArguments.Of([0, flags & (O_NONBLOCK | O_CLOEXEC)]);
        file.IsNonblocking = (flags & O_NONBLOCK) != 0;
        file.StandInAccess = flags & O_ACCMODE;
        return thread.Open(() => file);
    }

    /// <summary>Gets whether a descriptor is open, for a simulated file or one of the kernel.</summary>
    public static bool IsOpen(this ProgramThread thread, int descriptor) =>
        thread.Process.Files[descriptor] is not null || SandboxFiles.PathOf(thread.Tracee, descriptor) is not null;

    /// <summary>Gets the result for a descriptor that is closed, or else of a kind that the call cannot use.</summary>
    public static long WrongKind(this ProgramThread thread, int descriptor, int error) =>
        thread.IsOpen(descriptor) ? -error : -EBADF;
}
