using System.Runtime.InteropServices;
using Faultline.Programs.Calls;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Processors;

/// <summary>What depends on the kind of processor: registers, numbers of system calls, some structures of the kernel, and code.</summary>
internal abstract unsafe class Processor
{
    private readonly SystemCall[] _calls = new SystemCall[SystemCallTable.Rows[^1].X64 + 1];
    private readonly int?[] _numbers = new int?[SystemCallTable.Rows.Length + 1];

    /// <param name="column">Gets this processor's number from a row of the table of system calls.</param>
    protected Processor(Func<SystemCallRow, int?> column)
    {
        _numbers[(int)SystemCall.None] = -1;
        foreach (var row in SystemCallTable.Rows)
        {
            if ((_numbers[(int)row.Call] = column(row)) is { } number) _calls[number] = row.Call;
        }
    }

    /// <summary>Gets the one of this machine.</summary>
    public static Processor Own { get; } =
        RuntimeInformation.ProcessArchitecture == Architecture.Arm64 ? new Arm64Processor() : new X64Processor();

    /// <summary>Gets whether programs can run on the one of this machine.</summary>
    public static bool IsKnown => RuntimeInformation.ProcessArchitecture is Architecture.X64 or Architecture.Arm64;

    /// <summary>Gets where <see cref="Registers"/> has which register.</summary>
    public abstract RegisterPlaces Places { get; }

    /// <summary>Gets the details of the kernel's interface.</summary>
    public abstract KernelLayout Layout { get; }

    /// <summary>Gets the instruction that makes a system call.</summary>
    public abstract ReadOnlySpan<byte> CallInstruction { get; }

    /// <summary>Gets the code of <c>ClockFunctions.c</c>.</summary>
    public abstract byte[] ClockFunctions { get; }

    /// <summary>Gets the kernel's number of a <see cref="SystemCall"/>; null if it has no such call.</summary>
    public int? NumberOf(SystemCall call) => _numbers[(int)call];

    /// <summary>Gets the <see cref="SystemCall"/> that the kernel's number means.</summary>
    public SystemCall CallOf(int number) => (uint)number < _calls.Length ? _calls[number] : SystemCall.None;

    /// <summary>Gets the code that replaces each of the kernel's functions in a program (its "vDSO").</summary>
    /// <param name="clockFunctions">Where the program has <see cref="ClockFunctions"/>.</param>
    public abstract (string Name, byte[] Code)[] KernelFunctions(ulong clockFunctions);

    /// <inheritdoc cref="Tracee.ReadRegisters"/>
    public abstract void ReadRegisters(Tracee thread);

    /// <inheritdoc cref="Tracee.WriteRegisters"/>
    public abstract void WriteRegisters(Tracee thread);

    /// <summary>Writes only <see cref="Registers.Result"/> and <see cref="Registers.Call"/>, which costs less than all.</summary>
    public abstract void WriteAnswer(Tracee thread);

    /// <inheritdoc cref="Tracee.RunInstruction"/>
    public virtual WaitStatus RunInstruction(Tracee thread)
    {
        thread.Order(PTRACE_SINGLESTEP);
        var status = thread.WaitOut();
        if (!status.HasEnded) ReadRegisters(thread);
        return status;
    }
}

/// <summary>Which word of <see cref="Registers"/> has which job.</summary>
/// <param name="Arguments">The six arguments of a system call.</param>
/// <param name="Result">Its result. On Arm64 that is also its first argument.</param>
/// <param name="Wanted">The number of the call that the next <see cref="Processor.CallInstruction"/> makes.</param>
/// <param name="Call">The number of the call in which the thread is.</param>
/// <param name="Next">The address of the next instruction.</param>
/// <param name="Stack">The top of the stack.</param>
internal sealed record RegisterPlaces(int[] Arguments, int Result, int Wanted, int Call, int Next, int Stack);

/// <summary>Where the kernel's interface differs between processors.</summary>
/// <param name="Architecture">What a filter of system calls sees as the processor.</param>
/// <param name="OnlyFolder">The flag <c>O_DIRECTORY</c>.</param>
/// <param name="FollowsNoLink">The flag <c>O_NOFOLLOW</c>.</param>
/// <param name="ModeAt">Where <c>stat</c> has the kind and the rights of a file.</param>
/// <param name="LinksAt">Where it has the count of links.</param>
/// <param name="OwnerAt">Where it has the owner and the group.</param>
/// <param name="EventSize">The size of <c>epoll_event</c>, which ends with the program's own value.</param>
/// <param name="ThreadAddress">The argument of <c>clone</c> with the address of the new thread's number in its own memory.</param>
internal sealed record KernelLayout(
    uint Architecture, int OnlyFolder, int FollowsNoLink, int ModeAt, int LinksAt, int OwnerAt, int EventSize,
    int ThreadAddress);
