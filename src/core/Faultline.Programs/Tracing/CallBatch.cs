using System.Runtime.InteropServices;
using Faultline.Programs.Processors;

namespace Faultline.Programs.Tracing;

/// <summary>Lets a thread on x64 make many system calls between two stops, which cost more than most calls.</summary>
/// <remarks>It ends at a breakpoint, so a process that ignores <c>SIGTRAP</c> no longer does afterwards.</remarks>
internal static class CallBatch
{
    /// <summary>The words of each call: its number, which its result replaces, and its arguments.</summary>
    public const int Words = 7;

    /// <summary>The place of <c>rbx</c> in the <see cref="Registers"/>.</summary>
    private const int TableRegister = 5;

    public static bool IsSupported => RuntimeInformation.ProcessArchitecture == Architecture.X64;

    /// <summary>Gets the loop over a table of calls, which a negative number ends.</summary>
    public static ReadOnlySpan<byte> Code =>
    [
        0x48, 0x8b, 0x03, // next: mov rax, [rbx]
        0x48, 0x85, 0xc0, // test rax, rax
        0x78, 0x23, // js done
        0x48, 0x8b, 0x7b, 0x08, // mov rdi, [rbx + 8]
        0x48, 0x8b, 0x73, 0x10, // mov rsi, [rbx + 16]
        0x48, 0x8b, 0x53, 0x18, // mov rdx, [rbx + 24]
        0x4c, 0x8b, 0x53, 0x20, // mov r10, [rbx + 32]
        0x4c, 0x8b, 0x43, 0x28, // mov r8, [rbx + 40]
        0x4c, 0x8b, 0x4b, 0x30, // mov r9, [rbx + 48]
        0x0f, 0x05, // syscall
        0x48, 0x89, 0x03, // mov [rbx], rax
        0x48, 0x83, 0xc3, 0x38, // add rbx, 56
        0xeb, 0xd5, // jmp next
        0xcc, // done: int3
    ];

    /// <summary>Gets the table for some calls.</summary>
    public static long[] TableOf(List<QueuedCall> calls)
    {
        var table = new long[(calls.Count * Words) + 1];
        foreach (var (i, call) in calls.Index())
        {
            table[i * Words] = Processor.Own.NumberOf(call.Name)!.Value;
            call.Arguments.CopyTo(table, (i * Words) + 1);
        }

        table[^1] = -1;
        return table;
    }

    /// <summary>Makes the calls.</summary>
    /// <param name="thread">A thread outside any call.</param>
    /// <param name="code">Where it has the <see cref="Code"/>.</param>
    /// <param name="table">Where it has the table.</param>
    /// <exception cref="ProgramException">The thread ended.</exception>
    public static void Run(Tracee thread, ulong code, ulong table)
    {
        thread.ReadRegisters();
        thread.Registers.Call = SystemCall.None;
        var (saved, blocked) = (thread.Registers, thread.Blocked);
        (thread.Registers.Next, thread.Registers[TableRegister]) = (code, table);
        thread.WriteRegisters();
        thread.Blocked = ~Signals.Bit(SIGTRAP);
        WaitStatus status;
        do
        {
            thread.Resume();
            status = thread.WaitOut();
            if (status.HasEnded || status.Signal is SIGSEGV or SIGBUS)
                throw new ProgramException("a program ended while it was being set up");
        }
        while (status is not { Event: TraceEvent.None, Signal: SIGTRAP });
        (thread.Registers, thread.Blocked) = (saved, blocked);
        thread.WriteRegisters();
    }
}

/// <summary>A call of a <see cref="CallBatch"/>.</summary>
/// <param name="Name">The call.</param>
/// <param name="Arguments">Its arguments.</param>
/// <param name="MayFail">Whether its error is ignored.</param>
internal sealed record QueuedCall(SystemCall Name, long[] Arguments, bool MayFail);
