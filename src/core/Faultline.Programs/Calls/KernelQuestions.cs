using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>Lets a thread that stands at the beginning of a call make other calls for the simulator.</summary>
/// <remarks>
/// Only the program can use its descriptors, and its locks belong to it. Such a call must not wait. It takes no
/// virtual time, and afterwards the thread stands where it stood, so that it can still wait or be interrupted.
/// </remarks>
internal static class KernelQuestions
{
    /// <summary>The number of bytes that <see cref="Buffer"/> has.</summary>
    public const int BufferSize = 1 << 20;

    /// <summary>Behind the <see cref="ClockPage"/> and the code that uses it.</summary>
    public const ulong BufferAddress = 0x100000100000;

    /// <summary>Lets the kernel run a call.</summary>
    /// <returns>Its result; a negative error number for a failure.</returns>
    public static long Ask(this ProgramThread thread, SystemCall call, params ReadOnlySpan<long> arguments)
    {
        var tracee = thread.Tracee;
        var saved = tracee.Registers;
        (tracee.Registers.Call, tracee.Registers.Arguments) = (call, CallArguments.Of(arguments));
        tracee.WriteRegisters();
        if (!tracee.FinishCall()) return -ESRCH;
        var result = tracee.Registers.Result;
        tracee.Registers = saved;
        tracee.ReturnToCall(saved.Call, saved.Arguments);
        return result;
    }

    /// <summary>Gets memory in the program for what such calls read and write.</summary>
    /// <exception cref="ProgramException">The program may have no more memory.</exception>
    public static ulong Buffer(this ProgramThread thread)
    {
        if (thread.Tracee.TryRead(BufferAddress, out byte _)) return BufferAddress;
        var address = thread.Ask(
            SystemCall.mmap, (long)BufferAddress, BufferSize, Mapping.ReadWrite, Mapping.PrivateFixedAnonymous, -1, 0);
        return address == (long)BufferAddress
            ? BufferAddress
            : throw new ProgramException($"{thread.Process.Name} has no memory left for a call: allow it 1 MB more");
    }

    /// <summary>Puts a value at the beginning of the <see cref="Buffer"/>.</summary>
    /// <returns>Its address.</returns>
    public static long Put<T>(this ProgramThread thread, T value)
        where T : unmanaged
    {
        var address = thread.Buffer();
        thread.Tracee.Write(address, value);
        return (long)address;
    }
}
