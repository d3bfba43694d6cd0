namespace Faultline.Programs.Code.X64;

/// <summary>Finds the <see cref="Reading"/>s in code.</summary>
/// <remarks>
/// The same bytes can be a part of other instructions, or data. So their function is read from its beginning. Where the file does not say
/// where that is, only the code that compilers put behind a reading of the cycle counter tells.
/// </remarks>
internal sealed class CodeSearch
{
    /// <summary>Where a compiled program joins the two halves of the counter: <c>shl rdx, 32</c>, or for another register.</summary>
    private const int JoinedWithin = 24;

    /// <summary>So many bytes of data hardly ever look like instructions.</summary>
    private const int Surroundings = 256;

    private readonly List<(int At, Reading Reading)> _found = [];

    /// <summary>Searches code.</summary>
    /// <param name="code">The code.</param>
    /// <param name="layout">The file from which it comes; null if it is not known.</param>
    /// <param name="offset">The place of the code in that file.</param>
    public CodeSearch(ReadOnlySpan<byte> code, CodeLayout? layout, long offset)
    {
        // No compiler of .NET knows these instructions.
        if (layout is { IsDotNet: true }) return;
        var next = 0L;
        foreach (var at in Candidates(code))
        {
            if (layout?.MayBeCode(offset + at) == false) continue;
            var reading = Reading.At(code[at..])!;
            var isReading = layout?.FunctionAt(offset + at) - offset is { } start and >= 0 ? BeginsAt(code, at, start, ref next) : null;
            if (isReading ?? IsJoined(code, at, reading)) _found.Add((at, reading));
            else if (isReading is null && reading != Reading.Random && layout is not { IsGo: true }) IsInDoubt |= !IsAmidData(code, at);
        }
    }

    /// <summary>Gets the readings, with their places from the beginning of the code.</summary>
    public IReadOnlyList<(int At, Reading Reading)> Found => _found;

    /// <summary>Gets whether the code may read the cycle counter in other places too.</summary>
    public bool IsInDoubt { get; }

    private static List<int> Candidates(ReadOnlySpan<byte> code)
    {
        var places = new List<int>();
        foreach (var beginning in Reading.Beginnings)
        {
            for (var at = 0; code[at..].IndexOf(beginning) is var next and >= 0; at++)
            {
                at += next;
                if (Reading.At(code[at..]) is not null) places.Add(at);
            }
        }

        places.Sort();
        return places;
    }

    /// <summary>Reads a function up to a place.</summary>
    /// <param name="code">The code.</param>
    /// <param name="at">The place.</param>
    /// <param name="start">The beginning of the function.</param>
    /// <param name="next">The instruction up to which code has been read for earlier places.</param>
    /// <returns>Whether an operation code begins there; null if the function cannot be read.</returns>
    private static bool? BeginsAt(ReadOnlySpan<byte> code, int at, long start, ref long next)
    {
        for (next = Math.Max(next, start); Instruction.Read(code[(int)next..]) is { } instruction; next += instruction.Length)
        {
            if (at >= next + instruction.Length) continue;

            // With `rep`, the bytes of `rdseed` ask for the number of the processor.
            return at == next + instruction.Prefixes && !new Prefixes(code[(int)next..at]).Repeats;
        }

        return null;
    }

    /// <summary>Code that is written by hand can have tables between its functions, as OpenSSL has.</summary>
    private static bool IsAmidData(ReadOnlySpan<byte> code, int at) =>
        at >= Surroundings && !AreInstructions(code[(at - Surroundings)..]) && !AreInstructions(code[at..]);

    private static bool AreInstructions(ReadOnlySpan<byte> code)
    {
        for (var next = 0; next < Math.Min(Surroundings, code.Length - Instruction.MaxLength);)
        {
            if (Instruction.Read(code[next..]) is not { } instruction) return false;
            next += instruction.Length;
        }

        return true;
    }

    private static bool IsJoined(ReadOnlySpan<byte> code, int at, Reading reading)
    {
        if (reading == Reading.Random) return false;

        // lfence; rdtsc; jmp
        if (at >= 3 && code[(at - 3)..] is [0x0f, 0xae, 0xe8, 0x0f, 0x31, 0xeb, ..]) return true;
        for (var i = at + reading.Length; i < Math.Min(at + reading.Length + JoinedWithin, code.Length); i++)
        {
            if (code[i..] is [0x48 or 0x49, 0xc1, >= 0xe0 and <= 0xe7, 0x20, ..]) return true;
        }

        return false;
    }
}
