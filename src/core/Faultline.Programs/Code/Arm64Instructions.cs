using System.Runtime.InteropServices;
using Faultline.Programs.Machines;
using Faultline.Programs.Processors;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Code;

/// <summary>The readings of Arm64. Each is an <c>mrs</c> of four bytes, whose lowest five bits name the register for the result.</summary>
internal sealed class Arm64Instructions : InstructionSet
{
    private const uint Register = 31;

    /// <summary>The first of the marks: undefined instructions (<c>udf</c>) that no compiler writes.</summary>
    private const uint FirstMark = 0xfa00;

    private const ulong ArithmeticFlags = 0xf0000000;

    private const uint Frequency = 0xd53be000;
    private const uint Counter = 0xd53be040;
    private const uint OrderedCounter = 0xd53be0c0;
    private const uint RandomNumber = 0xd53b2400;
    private const uint FreshRandomNumber = 0xd53b2420;

    public override ReadOnlySpan<byte> CounterReading => [0x40, 0xe0, 0x3b, 0xd5];

    private static ReadOnlySpan<uint> Readings => [Frequency, Counter, OrderedCounter, RandomNumber, FreshRandomNumber];

    public override CodeChanges Search(ReadOnlySpan<byte> code, CodeLayout? layout, long offset)
    {
        var marks = new List<(int, byte[])>();
        var words = MemoryMarshal.Cast<byte, uint>(layout is { IsDotNet: true } ? [] : code);
        for (var i = 0; i < words.Length; i++)
        {
            var at = i * sizeof(uint);
            if (words[i] >> 16 != Counter >> 16 || Readings.IndexOf(words[i] & ~Register) is not (var kind and >= 0)) continue;
            if (layout?.MayBeCode(offset + at) != false) marks.Add((at, BitConverter.GetBytes(MarkOf(kind) | (words[i] & Register))));
        }

        return new CodeChanges(marks, IsInDoubt: false, Shortcuts: []);
    }

    public override bool TryAnswer(Tracee thread, Machine machine)
    {
        ref var registers = ref thread.Registers;
        var instruction = thread.Read<uint>(registers.Next);
        var reading = instruction & ~Register;
        if (reading >= FirstMark && reading < MarkOf(Readings.Length)) reading = Readings[(int)((reading - FirstMark) / (Register + 1))];
        if (!Readings.Contains(reading)) return false;
        machine.Now += ReadingTime;
        var isRandom = reading is RandomNumber or FreshRandomNumber;
        var value = isRandom ? BitConverter.ToUInt64(machine.RandomBytes(sizeof(ulong)))
            : reading == Frequency ? CyclesPerSecond
            : Cycles(machine);

        // Without flags, the number is valid. The last register throws a result away.
        if (isRandom) registers[Arm64Processor.Flags] &= ~ArithmeticFlags;
        if ((instruction & Register) != Register) registers[(int)(instruction & Register)] = value;
        registers.Next += sizeof(uint);
        return true;
    }

    private static uint MarkOf(int kind) => FirstMark + ((uint)kind * (Register + 1));
}
