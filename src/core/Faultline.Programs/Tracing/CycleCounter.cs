using System.Globalization;

namespace Faultline.Programs.Tracing;

/// <summary>Programs that read the processor's cycle counter get the virtual time instead.</summary>
/// <remarks>
/// <para>
/// Linux can make the instruction fail, but some virtual machines ignore that. So it is also found in the code of programs and
/// replaced by an invalid one. Code that a program generates itself escapes there.
/// </para>
/// <para>
/// In a virtual machine, making the instruction fail can double the cost of each stop. Programs in Go stop most often, and they generate
/// no code: for them, replacing is enough.
/// </para>
/// </remarks>
internal sealed class CycleCounter
{
    /// <summary>The instruction that reads the counter.</summary>
    public static readonly byte[] ReadCounter = [0x0f, 0x31];

    private static readonly byte[] ReadCounterInOrder = [0x0f, 0x01, 0xf9];
    private static readonly byte[] Invalid = [0x0f, 0x0b];

    /// <summary>Where a compiled program joins the two halves of the counter: <c>shl rdx, 32</c>, or for another register.</summary>
    private const int JoinedWithin = 24;

    private const int Mode = 26;
    private const int Works = 1;
    private const int Fails = 2;

    /// <summary>The replaced instructions: their addresses and lengths.</summary>
    private readonly Dictionary<ulong, int> _replaced = [];
    private byte[] _code = [];

    /// <summary>Says whether the instruction fails in a thread, and in those that it creates.</summary>
    public static void SetFailing(Tracee thread, bool fails) => thread.Inject(SystemCall.ProcessControl, Mode, fails ? Fails : Works);

    /// <summary>Hides the counter from a program that has just begun.</summary>
    public void Hide(Tracee program)
    {
        SetFailing(program, !IsGo(program));
        foreach (var line in File.ReadLines(program.ProcessFile("maps")))
        {
            var fields = line.Split(' ', 3);
            if (!fields[1].Contains('x', StringComparison.Ordinal) || line.Contains("[v", StringComparison.Ordinal)) continue;
            var range = fields[0].Split('-');
            var start = ulong.Parse(range[0], NumberStyles.HexNumber, CultureInfo.InvariantCulture);
            Replace(program, start, ulong.Parse(range[1], NumberStyles.HexNumber, CultureInfo.InvariantCulture) - start);
        }
    }

    /// <summary>Replaces the instruction in a range of code.</summary>
    public void Replace(Tracee program, ulong start, ulong length)
    {
        if ((ulong)_code.Length < length) _code = new byte[length];
        ReadOnlySpan<byte> code = _code.AsSpan(0, program.Read(start, _code.AsSpan(0, (int)length)));
        foreach (var instruction in (byte[][])[ReadCounter, ReadCounterInOrder])
        {
            for (var at = 0; code[at..].IndexOf(instruction) is var next and >= 0; at++)
            {
                at += next;
                if (!IsInstruction(code, at, instruction.Length)) continue;
                program.WriteCode(start + (ulong)at, Invalid);
                _replaced[start + (ulong)at] = instruction.Length;
            }
        }
    }

    /// <summary>Answers a reading of the counter that has stopped a thread.</summary>
    /// <param name="thread">The thread, with its registers read.</param>
    /// <param name="cycles">The value that the program gets.</param>
    /// <returns>Whether that was the reason for its stop.</returns>
    public bool TryAnswer(Tracee thread, long cycles)
    {
        if (!_replaced.TryGetValue(thread.Registers.Rip, out var size))
        {
            Span<byte> code = stackalloc byte[3];
            thread.Read(thread.Registers.Rip, code);
            size = code.StartsWith(ReadCounter) ? 2 : code.SequenceEqual(ReadCounterInOrder) ? 3 : 0;
        }

        if (size == 0) return false;
        thread.Registers.Rax = (uint)cycles;
        thread.Registers.Rdx = (ulong)cycles >> 32;
        if (size == ReadCounterInOrder.Length) thread.Registers.Rcx = 0;
        thread.Registers.Rip += (ulong)size;
        thread.WriteRegisters();
        return true;
    }

    /// <summary>Go's linker puts a note of its own (kind 4, owner "Go") at the beginning of a program.</summary>
    private static bool IsGo(Tracee program)
    {
        using var file = SandboxFiles.OpenLink(program.ProcessFile("exe"), SandboxFiles.ReadOnly);
        Span<byte> head = stackalloc byte[4096];
        return file is not null && head[..RandomAccess.Read(file, head, 0)].IndexOf("\u0004\0\0\0Go\0\0"u8) >= 0;
    }

    /// <summary>The same bytes can be a part of other instructions or data. What follows tells.</summary>
    private static bool IsInstruction(ReadOnlySpan<byte> code, int at, int size)
    {
        // lfence; rdtsc; jmp
        if (size == 2 && at >= 3 && code[(at - 3)..].StartsWith((ReadOnlySpan<byte>)[0x0f, 0xae, 0xe8, 0x0f, 0x31, 0xeb])) return true;
        for (var i = at + size; i < at + size + JoinedWithin && i + 3 < code.Length; i++)
        {
            if (code[i] is 0x48 or 0x49 && code[i + 1] == 0xc1 && (code[i + 2] & 0xf8) == 0xe0 && code[i + 3] == 0x20) return true;
        }

        return false;
    }
}
