using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>The calls with which a program adds a seccomp filter of its own.</summary>
/// <remarks>The kernel applies it, but shows it only to the machine's root. So threads keep it for snapshots.</remarks>
internal static class FilterCalls
{
    public static Answer Seccomp(ProgramThread thread) =>
        thread.Int(0) == SECCOMP_SET_MODE_FILTER ? Add(thread, flags: thread.Int(1)) : Answer.Kernel;

    /// <summary>Adds the filter to which the third argument of the present call points.</summary>
    public static Answer Add(ProgramThread thread, int flags)
    {
        if (Read(thread.Tracee, thread.Arguments[2]) is not { } given) return Answer.Kernel;
        var filter = CallFilter.SparingSimulator(given);
        var code = thread.Buffer() + (2 * sizeof(ulong));
        thread.Tracee.Write(code, filter.AsSpan());
        var arguments = thread.Arguments;
        arguments[2] = (ulong)thread.Put(((ulong)filter.Length / CallFilter.InstructionSize, code));
        thread.Tracee.Registers.Arguments = arguments;

        // A positive result is the descriptor of a listener, or else a thread that has other filters.
        var result = thread.RunInKernel();
        if (result < 0 || (result > 0 && (flags & SECCOMP_FILTER_FLAG_NEW_LISTENER) == 0)) return Answer.Done;
        thread.Filters = [.. thread.Filters, filter];
        if ((flags & SECCOMP_FILTER_FLAG_TSYNC) == 0) return Answer.Done;
        foreach (var other in thread.Process.Threads) other.Filters = thread.Filters;
        return Answer.Done;
    }

    /// <summary>Reads the instructions of a <c>sock_fprog</c>; null if the kernel will refuse it.</summary>
    private static byte[]? Read(Tracee program, ulong address)
    {
        var count = program.Read<ushort>(address);
        if (count is 0 or > BPF_MAXINSNS) return null;
        var filter = new byte[count * CallFilter.InstructionSize];
        return program.Read(program.Read<ulong>(address + sizeof(ulong)), filter) == filter.Length ? filter : null;
    }
}
