using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Faultline.Programs.Tracing;

/// <summary>The arguments of a system call.</summary>
/// <remarks>A handler names them as the manual page does: <c>(int fd, ulong buffer) = thread.Arguments;</c></remarks>
[InlineArray(6)]
internal struct CallArguments
{
    /// <summary>Marks the simulator's calls in their unused last argument, for the filters of programs.</summary>
    public const ulong SimulatorsMark = 0x7a17_11fe_5ca1_ab1e;

    private ulong _first;

    /// <summary>Gets arguments for a call of the simulator. The rest is zero, apart from its mark.</summary>
    public static CallArguments Of(ReadOnlySpan<long> values)
    {
        var arguments = default(CallArguments);
        arguments[5] = SimulatorsMark;
        MemoryMarshal.Cast<long, ulong>(values).CopyTo(arguments);
        return arguments;
    }

    public readonly void Deconstruct(out Argument a, out Argument b) =>
        (a, b) = (new(this[0]), new(this[1]));

    public readonly void Deconstruct(out Argument a, out Argument b, out Argument c) =>
        (a, b, c) = (new(this[0]), new(this[1]), new(this[2]));

    public readonly void Deconstruct(out Argument a, out Argument b, out Argument c, out Argument d) =>
        (a, b, c, d) = (new(this[0]), new(this[1]), new(this[2]), new(this[3]));

    public readonly void Deconstruct(
        out Argument a, out Argument b, out Argument c, out Argument d, out Argument e) =>
        (a, b, c, d, e) = (new(this[0]), new(this[1]), new(this[2]), new(this[3]), new(this[4]));

    public readonly void Deconstruct(
        out Argument a, out Argument b, out Argument c, out Argument d, out Argument e, out Argument f) =>
        (a, b, c, d, e, f) = (new(this[0]), new(this[1]), new(this[2]), new(this[3]), new(this[4]), new(this[5]));
}

/// <summary>One argument, which takes the type of the variable that names it.</summary>
/// <param name="Bits">The content of its register.</param>
internal readonly record struct Argument(ulong Bits)
{
    public static implicit operator int(Argument argument) => (int)argument.Bits;

    public static implicit operator uint(Argument argument) => (uint)argument.Bits;

    public static implicit operator ulong(Argument argument) => argument.Bits;

    public static implicit operator MessageFlags(Argument argument) => (MessageFlags)argument.Bits;
}
