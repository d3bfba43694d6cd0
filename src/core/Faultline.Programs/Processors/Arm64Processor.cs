using System.Runtime.InteropServices;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Processors;

/// <summary>Arm64. Its <see cref="Registers"/> are x0 to x30, sp, pc and the flags, and then the number of the present call.</summary>
internal sealed unsafe class Arm64Processor() : Processor(static row => row.Arm64)
{
    public const int Flags = 33;

    private const int CallPlace = 34;

    /// <summary>The flag with which the kernel steps. It is no state of the program.</summary>
    private const ulong Steps = 1 << 21;

    private const uint BranchTarget = 0xd503245f;
    private const uint SystemCallInstruction = 0xd4000001;
    private const uint Return = 0xd65f03c0;

    public override RegisterPlaces Places { get; } = new([0, 1, 2, 3, 4, 5], Result: 0, Wanted: 8, CallPlace, Next: 32, Stack: 31);

    public override KernelLayout Layout { get; } = new(
        AUDIT_ARCH_AARCH64, OnlyFolder: 0x4000, FollowsNoLink: 0x8000,
        ModeAt: 16, LinksAt: 20, OwnerAt: 24, EventSize: 16, ThreadAddress: 4);

    public override ReadOnlySpan<byte> CallInstruction => [0x01, 0x00, 0x00, 0xd4];

    /// <inheritdoc/>
    /// <remarks>Compiled from <c>ClockFunctions.c</c>; <c>EmbeddedCodeTests</c> has the commands.</remarks>
    public override byte[] ClockFunctions { get; } = Convert.FromBase64String(
        "QVXV0iAAQPkiBED5QwQAkV88APECd4HSIwQA+QN9gNJCwIOaAAACiyAAAPnAA1/W5AMAKgAIAFEfBABx5QMBqoKIR3qoAABURlXV0sAE"
        + "QPkfnA/xzQAAVOADBCrhAwWqKA6A0gEAANTAA1/W/Xu/qf0DAJHj//+XnwAAcYQYRXqBAQBUwQhA+QAAAYsCQJnSQnOn8v17wagBCMKa"
        + "oQAA+SGAApsAAIDSoQQA+cADX9bBDED59f//Fx8gA9UfIAPVHwAA8eQDAKogGED6oQAAVEVV1dKgBED5H5wP8a0AAFTgAwSqKBWA0gEA"
        + "ANTAA1/W/Xu/qf0DAJHC//+XoQhA+QJAmdJCc6fyAAABi/17wagBCMKagQAA+SGAApsAfYDSIQjAmgAAgNKBBAD5wANf1g==");

    public override (string Name, byte[] Code)[] KernelFunctions(ulong clockFunctions) =>
    [
        ("__kernel_clock_gettime", Jump(clockFunctions + 0x30)),
        ("__kernel_gettimeofday", Jump(clockFunctions + 0xc0)),

        // mov x8, number
        ("__kernel_clock_getres", Function(
            0xd2800008 | ((uint)NumberOf(SystemCall.clock_getres)! << 5), SystemCallInstruction, Return)),

        // mov x0, -ENOSYS
        ("__kernel_getrandom", Function(0x928004a0, Return)),
    ];

    public override void ReadRegisters(Tracee thread)
    {
        Transfer(thread, PTRACE_GETREGSET, NT_PRSTATUS, 0, CallPlace * sizeof(ulong));
        Transfer(thread, PTRACE_GETREGSET, NT_ARM_SYSTEM_CALL, CallPlace, sizeof(int));
        thread.Registers[Flags] &= ~Steps;
    }

    public override void WriteRegisters(Tracee thread) => Write(thread, CallPlace);

    public override void WriteAnswer(Tracee thread) => Write(thread, 1);

    private static void Write(Tracee thread, int words)
    {
        Transfer(thread, PTRACE_SETREGSET, NT_PRSTATUS, 0, words * sizeof(ulong));
        Transfer(thread, PTRACE_SETREGSET, NT_ARM_SYSTEM_CALL, CallPlace, sizeof(int));
    }

    private static void Transfer(Tracee thread, int order, int set, int place, int size)
    {
        fixed (ulong* words = &thread.Registers[place])
        {
            var block = new Block((ulong)words, (ulong)size);
            thread.Order(order, (void*)set, &block);
        }
    }

    /// <summary>Sets bits 0 to 15, 16 to 31 and 32 to 47 of x16, and jumps there.</summary>
    private static byte[] Jump(ulong address)
    {
        return Function(0xd2800010 | Part(0), 0xf2a00010 | Part(16), 0xf2c00010 | Part(32), 0xd61f0200);

        uint Part(int first) => (uint)(ushort)(address >> first) << 5;
    }

    private static byte[] Function(params ReadOnlySpan<uint> code) => MemoryMarshal.AsBytes<uint>([BranchTarget, .. code]).ToArray();
}
