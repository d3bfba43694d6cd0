using Faultline.Programs.Code;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Debugging;

/// <summary>Where a function keeps the registers of its caller at one instruction (DWARF 5, section 6.4).</summary>
/// <remarks>Of expressions it knows only those that the C library has for the handler of a signal.</remarks>
internal sealed class FrameRules
{
    private const int MaxBytes = 1 << 20;

    /// <summary>The key of the rule for the frame's own address, the CFA.</summary>
    private const int Frame = -1;

    private readonly Stack<Dictionary<int, Rule>> _remembered = [];
    private Dictionary<int, Rule> _rules = [];
    private Dictionary<int, Rule> _first = [];
    private long _codeFactor;
    private long _dataFactor;
    private int _returnAddress;

    /// <summary>Gets whether a signal has interrupted the caller, which then does not stand behind a call.</summary>
    public bool IsOfSignal { get; private set; }

    /// <summary>Finds the rules at a place in a file; null if it has none that can be read.</summary>
    public static FrameRules? At(CodeLayout file, long place)
    {
        if (file.DescriptionAt(place) is not var (start, description)) return null;
        try
        {
            using var own = Entry(file, description);
            using var common = Entry(file, description + sizeof(int) - own.ReadUInt32());
            var rules = new FrameRules();
            var hasData = rules.ReadCommon(common);
            own.BaseStream.Position += 2 * sizeof(int);
            if (hasData) own.ReadBytes(own.Read7BitEncodedInt());
            rules.Run(own, place - start);
            return rules;
        }
        catch (Exception error) when (error is IOException or FormatException or ArgumentException)
        {
            return null;
        }
    }

    /// <summary>Changes registers, by their numbers in DWARF, to those of the caller.</summary>
    /// <returns>The address of its next instruction; 0 if there is no caller.</returns>
    public ulong Unwind(ulong[] registers, Tracee memory)
    {
        var own = (ulong[])registers.Clone();
        if (!_rules.TryGetValue(Frame, out var start)) return 0;
        var frame = Value(start, 0);
        registers[DebugRegisters.Own.Stack] = frame;
        foreach (var (register, rule) in _rules)
        {
            if ((uint)register < registers.Length) registers[register] = Value(rule, frame);
        }

        return registers.ElementAtOrDefault(_returnAddress);

        ulong Value(Rule rule, ulong frame)
        {
            var address = (rule.Base == Frame ? frame : own.ElementAtOrDefault(rule.Base)) + (ulong)rule.Offset;
            return rule.IsInMemory ? memory.Read<ulong>(address) : address;
        }
    }

    private static BinaryReader Entry(CodeLayout file, long place) => new(new MemoryStream(
        file.Read<byte>(place + sizeof(int), Math.Clamp(file.Read<int>(place, 1)[0], 0, MaxBytes))));

    private static long Signed(BinaryReader code)
    {
        var start = code.BaseStream.Position;
        var value = code.Read7BitEncodedInt64();
        var unused = (int)Math.Max(0, 64 - (7 * (code.BaseStream.Position - start)));
        return value << unused >> unused;
    }

    /// <summary>Reads a register plus a number, perhaps with the order to load from there.</summary>
    private static Rule Expression(BinaryReader code, bool isInMemory)
    {
        const int firstRegister = 0x70, registers = 32, load = 6;
        using var block = new BinaryReader(new MemoryStream(code.ReadBytes(code.Read7BitEncodedInt())));
        var register = block.ReadByte() - firstRegister;
        var (offset, rest) = (Signed(block), block.ReadBytes(2));
        return (uint)register < registers && (rest is [] || (rest is [load] && !isInMemory))
            ? new Rule(register, offset, isInMemory || rest is [load])
            : Rule.Unknown;
    }

    /// <summary>Reads the part that many functions share.</summary>
    /// <returns>Whether each function has data of its own before its instructions.</returns>
    private bool ReadCommon(BinaryReader code)
    {
        code.BaseStream.Position += sizeof(int) + 1;
        var letters = "";
        while (code.ReadByte() is var letter and not 0) letters += (char)letter;
        (_codeFactor, _dataFactor, _returnAddress) = (code.Read7BitEncodedInt64(), Signed(code), code.ReadByte());
        if (letters is ['z', ..]) code.ReadBytes(code.Read7BitEncodedInt());
        IsOfSignal = letters.Contains('S', StringComparison.Ordinal);
        Run(code, long.MaxValue);
        _first = new(_rules);
        return letters is ['z', ..];
    }

    private void Run(BinaryReader code, long until)
    {
        for (var at = 0L; at <= until && code.BaseStream.Position < code.BaseStream.Length;)
        {
            var first = code.ReadByte();
            var (order, low) = ((Order)(first >= (int)Order.AdvanceShort ? first & 0xc0 : first), first & 0x3f);
            at += _codeFactor * order switch
            {
                Order.AdvanceShort => low,
                Order.Advance1 => code.ReadByte(),
                Order.Advance2 => code.ReadUInt16(),
                Order.Advance4 => code.ReadUInt32(),
                _ => 0L,
            };
            Change(order, low, code);
        }
    }

    private void Change(Order order, int low, BinaryReader code)
    {
        var frame = _rules.GetValueOrDefault(Frame);
        switch (order)
        {
            case Order.OffsetShort or Order.Offset or Order.OffsetSigned:
                var saved = order == Order.OffsetShort ? low : Next();
                _rules[saved] = new(Frame, _dataFactor * (order == Order.OffsetSigned ? Signed(code) : Next()), true);
                break;
            case Order.RestoreShort or Order.Restore:
                var restored = order == Order.RestoreShort ? low : Next();
                if (_first.TryGetValue(restored, out var rule)) _rules[restored] = rule;
                else _rules.Remove(restored);
                break;
            case Order.Undefined: _rules[Next()] = Rule.Unknown; break;
            case Order.SameValue: _rules.Remove(Next()); break;
            case Order.Register: _rules[Next()] = new(Next(), 0, false); break;
            case Order.Expression: _rules[Next()] = Expression(code, isInMemory: true); break;
            case Order.Remember: _remembered.Push(new(_rules)); break;
            case Order.Recall when _remembered.Count > 0: _rules = _remembered.Pop(); break;
            case Order.Frame: _rules[Frame] = new(Next(), Next(), false); break;
            case Order.FrameRegister: _rules[Frame] = frame with { Base = Next() }; break;
            case Order.FrameOffset: _rules[Frame] = frame with { Offset = Next() }; break;
            case Order.FrameExpression: _rules[Frame] = Expression(code, isInMemory: false); break;
            case Order.ArgumentsSize: Next(); break;
            case var _ when !Enum.IsDefined(order): throw new FormatException();
        }

        int Next() => code.Read7BitEncodedInt();
    }

    /// <summary>The instructions <c>DW_CFA_*</c>. The short ones have a number in their low six bits.</summary>
    private enum Order
    {
        None = 0,
        Advance1 = 2,
        Advance2 = 3,
        Advance4 = 4,
        Offset = 5,
        Restore = 6,
        Undefined = 7,
        SameValue = 8,
        Register = 9,
        Remember = 0x0a,
        Recall = 0x0b,
        Frame = 0x0c,
        FrameRegister = 0x0d,
        FrameOffset = 0x0e,
        FrameExpression = 0x0f,
        Expression = 0x10,
        OffsetSigned = 0x11,
        SignsReturnAddress = 0x2d,
        ArgumentsSize = 0x2e,
        AdvanceShort = 0x40,
        OffsetShort = 0x80,
        RestoreShort = 0xc0,
    }

    /// <summary>A value: a register or the frame's address plus a number, or what the memory has there.</summary>
    private readonly record struct Rule(int Base, long Offset, bool IsInMemory)
    {
        public static Rule Unknown => new(int.MaxValue, 0, false);
    }
}
