using Faultline.Programs.Processors;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Debugging;

/// <summary>How DWARF and gdb order the <see cref="Registers"/> of a processor, and its breakpoint.</summary>
/// <param name="Dwarf">The place of each register, by its number in DWARF.</param>
/// <param name="Stack">The number of the stack pointer in DWARF.</param>
/// <param name="Frame">The number of the frame pointer in DWARF.</param>
/// <param name="Wide">The places of the registers of 64 bits, in the order of gdb.</param>
/// <param name="Narrow">The places of those of 32 bits, which follow them.</param>
/// <param name="Trap">The instruction that stops a thread.</param>
/// <param name="AfterTrap">How far behind its beginning the thread then stands.</param>
internal sealed record DebugRegisters(
    int[] Dwarf, int Stack, int Frame, int[] Wide, int[] Narrow, byte[] Trap, ulong AfterTrap)
{
    private static readonly DebugRegisters X64 = new(
        Dwarf: [10, 12, 11, 5, 13, 14, 4, 19, 9, 8, 7, 6, 3, 2, 1, 0, 16], Stack: 7, Frame: 6,
        Wide: [10, 5, 11, 12, 13, 14, 4, 19, 9, 8, 7, 6, 3, 2, 1, 0, 16], Narrow: [18, 17, 20, 23, 24, 25, 26],
        Trap: [0xcc], AfterTrap: 1);

    private static readonly DebugRegisters Arm64 = new(
        Dwarf: [.. Enumerable.Range(0, 32)], Stack: 31, Frame: 29,
        Wide: [.. Enumerable.Range(0, 33)], Narrow: [Arm64Processor.Flags], Trap: [0, 0, 0x20, 0xd4], AfterTrap: 0);

    /// <summary>Gets those of this machine.</summary>
    public static DebugRegisters Own { get; } = Processor.Own is Arm64Processor ? Arm64 : X64;

    /// <summary>
    /// Reads the registers of a stopped thread, and leaves alone what the simulator has noted of them.
    /// </summary>
    public static Registers Read(Tracee thread)
    {
        var view = new Tracee(thread.Id);
        view.ReadRegisters();
        return view.Registers;
    }

    /// <summary>Gets all registers of a thread as gdb's packet <c>g</c> has them, in hexadecimal digits.</summary>
    public string ForGdb(Tracee thread)
    {
        var registers = Read(thread);
        var bytes = new List<byte>();
        foreach (var place in Wide) bytes.AddRange(BitConverter.GetBytes(registers[place]));
        foreach (var place in Narrow) bytes.AddRange(BitConverter.GetBytes((uint)registers[place]));
        var vectors = thread.ReadVectors();

        // Of x64, the registers of x87 are left unknown. Those of SSE follow them, and then their control word.
        const int x87 = (8 * 10) + (8 * 4), controlAt = 24, sseAt = 160, sse = 16 * 16, ofArm64 = (32 * 16) + 8;
        return Convert.ToHexStringLower([.. bytes]) + (ReferenceEquals(this, Arm64)
            ? Convert.ToHexStringLower(vectors, 0, ofArm64)
            : new string('x', 2 * x87) + Convert.ToHexStringLower(vectors, sseAt, sse)
                + Convert.ToHexStringLower(vectors, controlAt, sizeof(int)));
    }
}
