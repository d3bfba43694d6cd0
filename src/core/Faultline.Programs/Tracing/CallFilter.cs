using System.Runtime.InteropServices;
using Faultline.Programs.Calls;
using Faultline.Programs.Processors;

namespace Faultline.Programs.Tracing;

/// <summary>Lets the kernel stop a program at the system calls that the simulation answers. All others run at full speed.</summary>
internal static class CallFilter
{
    public const int InstructionSize = 8;

    private const ushort Load = BPF_LD | BPF_ABS;
    private const ushort JumpIfEqual = BPF_JMP | BPF_JEQ;
    private const ushort JumpIfAbove = BPF_JMP | BPF_JGT;
    private const ushort JumpIfAnySet = BPF_JMP | BPF_JSET;

    private const uint NotImplemented = SECCOMP_RET_ERRNO | ENOSYS, NoKeyLeft = SECCOMP_RET_ERRNO | ENOSPC;

    /// <summary>Where <c>seccomp_data</c> has these. For memory, the third argument is the protection.</summary>
    private const uint CallNumber = 0, Architecture = 4, FirstArgument = 16, ThirdArgument = 32, FourthArgument = 40;

    /// <summary>Gets whether a call at which a thread has stopped is one that the simulation has to answer.</summary>
    public static bool Selects(in Registers call) => call.Call == SystemCall.mmap
        ? (call.Arguments[2] & PROT_EXEC) != 0
            || ((call.Arguments[2] & PROT_WRITE) != 0
            && (call.Arguments[3] & (MAP_SHARED | MAP_ANONYMOUS)) == MAP_SHARED)
        : call.Call is SystemCall.pread64 or SystemCall.preadv ? true
        : SystemCallTable.Of(call.Call) is var row && (AlwaysStops(row) || row.Emulated == Emulated.Refused);

    /// <summary>Gets the instructions of a filter for the calls that the simulation needs, and others.</summary>
    /// <param name="stops">Selects those at which a program stops too.</param>
    public static byte[] Create(Func<SystemCallRow, bool> stops)
    {
        // Calls for 32 bits have other numbers. Those that are newer than the table could do anything.
        List<Instruction> code =
        [
            new(Load, 0, 0, Architecture), new(JumpIfEqual, 1, 0, Processor.Own.Layout.Architecture),
            new(BPF_RET, 0, 0, NotImplemented),
            new(Load, 0, 0, CallNumber), new(JumpIfAbove, 0, 1, NumberOf(SystemCallTable.Rows[^1].Call)),
            new(BPF_RET, 0, 0, SECCOMP_RET_TRACE),
        ];
        foreach (var row in SystemCallTable.Rows.Where(row => AlwaysStops(row) || stops(row)))
        {
            if (Processor.Own.NumberOf(row.Call) is null) continue;
            code.AddRange([new(JumpIfEqual, 0, 1, NumberOf(row.Call)), new(BPF_RET, 0, 0, SECCOMP_RET_TRACE)]);
        }

        // A snapshot cannot restore a protection key, and V8 would crash at its next WebAssembly.
        code.AddRange([new(JumpIfEqual, 0, 1, NumberOf(SystemCall.pkey_alloc)), new(BPF_RET, 0, 0, NoKeyLeft)]);

        // What is written through a shared map of a file can be lost.
        code.AddRange(
        [
            new(JumpIfEqual, 0, 7, NumberOf(SystemCall.mmap)),
            new(Load, 0, 0, FourthArgument), new(JumpIfAnySet, 4, 0, MAP_ANONYMOUS),
                new(JumpIfAnySet, 0, 3, MAP_SHARED),
            new(Load, 0, 0, ThirdArgument), new(JumpIfAnySet, 0, 1, PROT_WRITE),
            new(BPF_RET, 0, 0, SECCOMP_RET_TRACE), new(Load, 0, 0, CallNumber),
        ]);

        // New code can read the processor's cycle counter.
        code.AddRange(
        [
            new(JumpIfEqual, 1, 0, NumberOf(SystemCall.mprotect)), new(JumpIfEqual, 0, 3, NumberOf(SystemCall.mmap)),
            new(Load, 0, 0, ThirdArgument), new(JumpIfAnySet, 0, 1, PROT_EXEC),
            new(BPF_RET, 0, 0, SECCOMP_RET_TRACE), new(BPF_RET, 0, 0, SECCOMP_RET_ALLOW),
        ]);
        return MemoryMarshal.AsBytes(CollectionsMarshal.AsSpan(code)).ToArray();
    }

    /// <summary>Gets the instructions of a filter that stops only at some calls, and allows all others.</summary>
    public static byte[] Only(IEnumerable<CallRule> rules) =>
        With(rules, MemoryMarshal.AsBytes([new Instruction(BPF_RET, 0, 0, SECCOMP_RET_ALLOW)]));

    /// <summary>Gets a filter that also stops at some more calls.</summary>
    public static byte[] With(IEnumerable<CallRule> rules, ReadOnlySpan<byte> filter)
    {
        List<Instruction> code = [];
        foreach (var rule in rules.Where(static rule => Processor.Own.NumberOf(rule.Call) is not null))
        {
            Instruction[] test = rule.Argument is not { } argument ? [] :
            [
                new(Load, 0, 0, FirstArgument + (8 * (uint)argument)),
                new(rule.IsMask ? JumpIfAnySet : JumpIfEqual, 0, 1, (uint)rule.Value),
            ];
            code.AddRange(
            [
                new(Load, 0, 0, CallNumber), new(JumpIfEqual, 0, (byte)(test.Length + 1), NumberOf(rule.Call)),
                .. test, new(BPF_RET, 0, 0, SECCOMP_RET_TRACE),
            ]);
        }

        code.InsertRange(0,
        [
            new(Load, 0, 0, Architecture), new(JumpIfEqual, 1, 0, Processor.Own.Layout.Architecture),
            new(BPF_JMP, 0, 0, (uint)code.Count),
        ]);
        return [.. MemoryMarshal.AsBytes(CollectionsMarshal.AsSpan(code)), .. filter];
    }

    /// <summary>Gets a program's filter, changed so that it allows the calls that the simulator makes.</summary>
    public static byte[] SparingSimulator(ReadOnlySpan<byte> filter)
    {
        const uint lastArgument = FirstArgument + (5 * sizeof(ulong));
        ReadOnlySpan<Instruction> code =
        [
            new(Load, 0, 0, lastArgument), new(JumpIfEqual, 0, 3, unchecked((uint)CallArguments.SimulatorsMark)),
            new(Load, 0, 0, lastArgument + 4), new(JumpIfEqual, 0, 1, (uint)(CallArguments.SimulatorsMark >> 32)),
            new(BPF_RET, 0, 0, SECCOMP_RET_ALLOW), new(BPF_LD, 0, 0, 0),
        ];
        var hasRoom = code.Length + (filter.Length / InstructionSize) <= BPF_MAXINSNS;
        return hasRoom ? [.. MemoryMarshal.AsBytes(code), .. filter] : [.. filter];
    }

    private static bool AlwaysStops(SystemCallRow row) =>
        row is { Handler: not null, Call: not (SystemCall.mmap or SystemCall.pread64 or SystemCall.preadv) }
            or { Support: Support.Missing };

    private static uint NumberOf(SystemCall call) => (uint)Processor.Own.NumberOf(call)!.Value;

    /// <summary>An instruction of the kernel's packet filter.</summary>
    private readonly record struct Instruction(ushort Code, byte WhenTrue, byte WhenFalse, uint Value);
}

/// <summary>Selects a system call.</summary>
/// <param name="Call">The call.</param>
/// <param name="Argument">The place of an argument that must have the value; null for any arguments.</param>
/// <param name="Value">The value.</param>
/// <param name="IsMask">Whether any bit of the value is enough.</param>
internal readonly record struct CallRule(SystemCall Call, int? Argument = null, int Value = 0, bool IsMask = false);
