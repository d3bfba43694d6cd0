using Faultline.Programs.Tracing;

namespace Faultline.Programs.Processors;

/// <summary>x64. Its <see cref="Registers"/> are the kernel's <c>user_regs_struct</c>.</summary>
internal sealed unsafe class X64Processor() : Processor(static row => row.X64)
{
    public const int Rax = 10;
    public const int Rcx = 11;
    public const int Rdx = 12;
    public const int Flags = 18;

    private const ulong TrapFlag = 0x100;

    /// <summary>Gets the places of the registers, in the order in which instructions number them.</summary>
    public static ReadOnlySpan<byte> Numbered => [Rax, Rcx, Rdx, 5, 19, 4, 13, 14, 9, 8, 7, 6, 3, 2, 1, 0];

    public override RegisterPlaces Places { get; } = new([14, 13, Rdx, 7, 9, 8], Result: Rax, Wanted: Rax, Call: 15, Next: 16, Stack: 19);

    public override KernelLayout Layout { get; } = new(
        AUDIT_ARCH_X86_64, OnlyFolder: 0x10000, FollowsNoLink: 0x20000,
        ModeAt: 24, LinksAt: 16, OwnerAt: 28, EventSize: 12, ThreadAddress: 3);

    public override ReadOnlySpan<byte> CallInstruction => [0x0f, 0x05];

    /// <inheritdoc/>
    /// <remarks>Compiled from <c>ClockFunctions.c</c>; <c>EmbeddedCodeTests</c> has the commands.</remarks>
    public override byte[] ClockFunctions { get; } = Convert.FromBase64String(
        "SLgIAAAAAFUAALlVAAAASMHhKEiLEUiLMEiNRgFIg/4PvugDAABIowgAAAAAVQAAuLgLAABID07GSAHQSIkBw41H/kmJ8IP4AXYXg/8H"
        + "dxJIoQgAAAAAVQAASD3nAwAAfg2J/7jkAAAATInGDwXD6Iz///9IicKF/3QFg/8FdQxIoRAAAAAAVQAA6wpIoRgAAAAAVQAASAHQuQDK"
        + "mjsx0kj38UmJADHASYlQCMMPHwBIhf90F0iF9nUSSKEIAAAAAFUAAEg95wMAAH4IuGAAAAAPBcPoJ////7kAypo7SInCSKEQAAAAAFUA"
        + "AEgB0DHSSPfxuegDAABIiQdIidAx0kj38UiJRwgxwMM=");

    public override (string Name, byte[] Code)[] KernelFunctions(ulong clockFunctions) =>
    [
        ("__vdso_clock_gettime", Jump(clockFunctions + 0x40)),
        ("__vdso_gettimeofday", Jump(clockFunctions + 0xb0)),
        ("__vdso_time", Call(SystemCall.time)),
        ("__vdso_clock_getres", Call(SystemCall.clock_getres)),
        ("__vdso_getcpu", Call(SystemCall.getcpu)),

        // Not implemented: programs then call the kernel, which the simulation answers.
        ("__vdso_getrandom", [0x48, 0xc7, 0xc0, 0xda, 0xff, 0xff, 0xff, 0xc3]),
    ];

    public override void ReadRegisters(Tracee thread)
    {
        fixed (Registers* registers = &thread.Registers) thread.Order(PTRACE_GETREGS, null, registers);
    }

    public override void WriteRegisters(Tracee thread)
    {
        fixed (Registers* registers = &thread.Registers) thread.Order(PTRACE_SETREGS, null, registers);
    }

    public override void WriteAnswer(Tracee thread)
    {
        thread.Order(PTRACE_POKEUSER, (void*)(Rax * sizeof(ulong)), (void*)thread.Registers[Rax]);
        thread.Order(PTRACE_POKEUSER, (void*)(Places.Call * sizeof(ulong)), (void*)thread.Registers[Places.Call]);
    }

    public override WaitStatus RunInstruction(Tracee thread)
    {
        ref var registers = ref thread.Registers;
        var savesFlags = SavesFlags(thread.Read<ushort>(registers.Next));
        var status = base.RunInstruction(thread);
        if (status.HasEnded) return status;

        // The kernel steps with the trap flag. Where a program saves or restores its flags, it loses track of it, and the program would
        // end by a trap that nobody has set.
        if (savesFlags) thread.Write(registers.Stack, thread.Read<ulong>(registers.Stack) & ~TrapFlag);
        if ((registers[Flags] & TrapFlag) == 0) return status;
        registers[Flags] &= ~TrapFlag;
        WriteRegisters(thread);
        return status;
    }

    /// <summary>Whether code begins with <c>pushf</c>.</summary>
    private static bool SavesFlags(ushort code) => (byte)code == 0x9c || code is 0x9c48 or 0x9c66;

    private static byte[] Jump(ulong address) => [0x48, 0xb8, .. BitConverter.GetBytes(address), 0xff, 0xe0];

    private byte[] Call(SystemCall call) => [0xb8, .. BitConverter.GetBytes(NumberOf(call)!.Value), 0x0f, 0x05, 0xc3];
}
