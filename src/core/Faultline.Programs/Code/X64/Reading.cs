namespace Faultline.Programs.Code.X64;

/// <summary>An instruction with which a program gets the time or a random number from the processor, without a system call.</summary>
/// <param name="Mark">The byte after <c>0f</c> that makes it invalid, and by which it is known again. No compiler writes it.</param>
/// <param name="Length">The number of its bytes, without prefixes.</param>
internal sealed record Reading(byte Mark, int Length)
{
    /// <summary>The instruction <c>rdtsc</c>.</summary>
    public static readonly Reading Cycles = new(0x04, 2);

    /// <summary>The instruction <c>rdtscp</c>, which also reads the number of the processor.</summary>
    public static readonly Reading CyclesAndProcessor = new(0x0a, 3);

    /// <summary>The instructions <c>rdrand</c> and <c>rdseed</c>.</summary>
    public static readonly Reading Random = new(0x0c, 3);

    /// <summary>Gets the first two bytes of each kind.</summary>
    public static byte[][] Beginnings { get; } = [[0x0f, 0x31], [0x0f, 0x01], [0x0f, 0xc7]];

    /// <summary>Gets the reading with which code begins after its prefixes; null if there is none.</summary>
    public static Reading? At(ReadOnlySpan<byte> code) => code switch
    {
        [0x0f, 0x31, ..] => Cycles,
        [0x0f, 0x01, 0xf9, ..] => CyclesAndProcessor,
        [0x0f, 0xc7, >= 0xf0, ..] => Random,
        _ => null,
    };

    /// <summary>Gets the reading that was there before its mark; null if there is no mark.</summary>
    public static Reading? MarkedAt(ReadOnlySpan<byte> code) =>
        code is [0x0f, var mark, ..] ? Array.Find([Cycles, CyclesAndProcessor, Random], reading => reading.Mark == mark) : null;
}
