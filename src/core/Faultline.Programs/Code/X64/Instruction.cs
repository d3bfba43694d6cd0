using Faultline.Programs.Tracing;
using static Faultline.Programs.Processors.X64Processor;

namespace Faultline.Programs.Code.X64;

/// <summary>The outline of an instruction of x64: enough to find the next one.</summary>
/// <param name="Prefixes">The number of bytes before its operation code.</param>
/// <param name="Length">The number of its bytes.</param>
internal readonly record struct Instruction(int Prefixes, int Length)
{
    /// <summary>The most bytes that an instruction has.</summary>
    public const int MaxLength = 15;

    /// <summary>
    /// What follows each first byte, sixteen in a row. <c>m</c>: a register or an address. <c>b</c>, <c>w</c>, <c>e</c>, <c>d</c>,
    /// <c>a</c>: a number of 1, 2, 3, 4 or 8 bytes. <c>z</c>, <c>v</c>: a number whose size the prefixes say. <c>B</c>, <c>Z</c>,
    /// <c>D</c>: <c>m</c> and such a number. <c>n</c>: nothing. <c>p</c> is a prefix, and <c>-</c> is invalid or has its own rule.
    /// </summary>
    private const string FirstBytes =
        "mmmmbz--mmmmbz--" + "mmmmbz--mmmmbz--" + "mmmmbzp-mmmmbzp-" + "mmmmbzp-mmmmbzp-"
        + "pppppppppppppppp" + "nnnnnnnnnnnnnnnn" + "---mppppzZbBnnnn" + "bbbbbbbbbbbbbbbb"
        + "BZ-Bmmmmmmmmmmmm" + "nnnnnnnnnn-nnnnn" + "aaaannnnbznnnnnn" + "bbbbbbbbvvvvvvvv"
        + "BBwn--BZenwnnb-n" + "mmmm---nmmmmmmmm" + "bbbbbbbbdd-bnnnn" + "pnppnnmmnnnnnnmm";

    /// <summary>The same for the byte after <c>0f</c>.</summary>
    private const string SecondBytes =
        "mmmm-nnnnn-n-mnB" + "mmmmmmmmmmmmmmmm" + "mmmm----mmmmmmmm" + "nnnnnn-n--------"
        + "mmmmmmmmmmmmmmmm" + "mmmmmmmmmmmmmmmm" + "mmmmmmmmmmmmmmmm" + "BBBBmmmnmm--mmmm"
        + "dddddddddddddddd" + "mmmmmmmmmmmmmmmm" + "nnnmBmmmnnnmBmmm" + "mmmmmmmmmmBmmmmm"
        + "mmBmBBBmnnnnnnnn" + "mmmmmmmmmmmmmmmm" + "mmmmmmmmmmmmmmmm" + "mmmmmmmmmmmmmmmm";

    /// <summary>Reads the instruction with which code begins.</summary>
    /// <returns>The instruction; null if it is invalid, unknown or cut off.</returns>
    public static Instruction? Read(ReadOnlySpan<byte> code)
    {
        Span<byte> bytes = stackalloc byte[2 * MaxLength];
        code[..Math.Min(code.Length, MaxLength)].CopyTo(bytes);
        var count = 0;
        while (FirstBytes[bytes[count]] == 'p') count++;
        var prefixes = new Prefixes(bytes[..count]);
        var (size, form) = Operation(bytes[count..]);
        if (form == '-') return null;
        var length = count + size;
        if (form is 'm' or 'B' or 'Z' or 'D') length += Operand(bytes[length..]);
        length += char.ToLowerInvariant(form) switch
        {
            'b' => 1,
            'w' => 2,
            'e' => 3,
            'd' => 4,
            'a' => prefixes.HasShortAddress ? 4 : 8,
            'z' => Math.Min(prefixes.Width, 4),
            'v' => prefixes.Width,
            _ => 0,
        };
        return length <= Math.Min(code.Length, MaxLength) ? new Instruction(count, length) : null;
    }

    /// <summary>
    /// Gets the address of the operand in memory; null if there is none, or if the instruction is for vectors.
    /// </summary>
    /// <param name="code">The instruction, followed by <see cref="MaxLength"/> bytes.</param>
    /// <param name="registers">The registers before it is executed.</param>
    public static ulong? AddressOf(ReadOnlySpan<byte> code, in Registers registers)
    {
        const int threadBase = 21, otherBase = 22;
        if (Read(code) is not { } instruction || code[instruction.Prefixes] is 0xc4 or 0xc5 or 0x62) return null;
        var prefixes = code[..instruction.Prefixes];
        var (size, form) = Operation(code[prefixes.Length..]);
        var operand = code[(prefixes.Length + size)..];
        if (form is not ('m' or 'B' or 'Z') || operand[0] >> 6 == 3) return null;
        var extension = new Prefixes(prefixes);
        var isScaled = (operand[0] & 7) == 4;
        var distance = operand[(isScaled ? 2 : 1)..Operand(operand)];
        var address =
            (ulong)(distance.Length == 4 ? BitConverter.ToInt32(distance) : distance is [var near] ? (sbyte)near : 0);
        if (operand[0] >> 6 != 0 || distance.IsEmpty)
            address += registers[Numbered[extension.RegisterOf(operand[isScaled ? 1 : 0])]];
        else if (!isScaled) address += registers.Next + (ulong)instruction.Length;
        if (isScaled && extension.IndexOf(operand[1]) is var index and not 4)
            address += registers[Numbered[index]] << (operand[1] >> 6);
        return address + (prefixes.Contains((byte)0x64) ? registers[threadBase]
            : prefixes.Contains((byte)0x65) ? registers[otherBase] : 0);
    }

    /// <summary>Gets the number of bytes that name the operation, and the form of what follows.</summary>
    private static (int Size, char Form) Operation(ReadOnlySpan<byte> bytes) => bytes switch
    {
        [0x0f, 0x38, ..] => (3, 'm'),
        [0x0f, 0x3a, ..] => (3, 'B'),
        [0x0f, var second, ..] => (2, SecondBytes[second]),
        [0xc5, _, var code, ..] => (3, OfVectors(1, code)),
        [0xc4, var table, _, var code, ..] => (4, OfVectors(table & 31, code)),
        [0x8f, var table, _, var code, ..] when (table & 31) >= 8 => (4, OfVectors(table & 31, code)),
        [0x62, var table, _, _, var code, ..] => (5, OfVectors(table & 7, code)),

        // Of these groups, only `test` has a number.
        [0xf6, var operand, ..] when (operand & 0x30) == 0 => (1, 'B'),
        [0xf7, var operand, ..] when (operand & 0x30) == 0 => (1, 'Z'),
        _ => (1, FirstBytes[bytes[0]]),
    };

    private static char OfVectors(int table, byte code) => table switch
    {
        1 => code == 0x77 ? 'n' : SecondBytes[code] == 'B' ? 'B' : 'm',
        2 or 5 or 6 or 9 => 'm',
        3 or 8 => 'B',
        10 => 'D',
        _ => '-',
    };

    /// <summary>Gets the number of bytes that name a register or an address.</summary>
    private static int Operand(ReadOnlySpan<byte> bytes)
    {
        var (mode, register) = (bytes[0] >> 6, bytes[0] & 7);
        if (mode == 3) return 1;
        var isScaled = register == 4;
        var isAbsolute = (isScaled ? bytes[1] & 7 : register) == 5;
        return (isScaled ? 2 : 1) + (mode == 1 ? 1 : mode == 2 || isAbsolute ? 4 : 0);
    }
}

/// <summary>What the bytes before an operation code say.</summary>
/// <param name="bytes">The bytes.</param>
internal readonly ref struct Prefixes(ReadOnlySpan<byte> bytes)
{
    private readonly ReadOnlySpan<byte> _bytes = bytes;

    /// <summary>Gets the number of bytes of the operands.</summary>
    public int Width => (Extension & 8) != 0 ? 8 : _bytes.Contains((byte)0x66) ? 2 : 4;

    public bool HasShortAddress => _bytes.Contains((byte)0x67);

    /// <summary>Gets whether <c>rep</c> is among them, which can also choose another operation.</summary>
    public bool Repeats => _bytes.Contains((byte)0xf3);

    /// <summary>Gets the number of the register that the last three bits of a byte name.</summary>
    public int RegisterOf(byte operand) => ((Extension & 1) << 3) | (operand & 7);

    /// <summary>Gets the number of the register that the byte of a scaled address multiplies.</summary>
    public int IndexOf(byte scaled) => ((Extension & 2) << 2) | ((scaled >> 3) & 7);

    private int Extension => _bytes is [.., >= 0x40 and <= 0x4f and var last] ? last : 0;
}
