using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;

namespace Faultline.Model.Invariants;

/// <summary>
/// Assertions for protocol code, in Release builds too. A broken one is a bug: it ends a simulated run and stops a real node.
/// </summary>
/// <remarks>
/// State the rule that the protocol relies on, and then the values that break it, as in
/// <c>$"a promise never falls: {ballot} after {before}"</c>. Do not assert what a message from another node says: a damaged or forged
/// message is no bug of its receiver.
/// </remarks>
public static class Invariant
{
    /// <summary>Throws if a condition is false.</summary>
    /// <param name="condition">The condition.</param>
    /// <param name="message">The rule, followed by the values that break it. It is formatted only if the condition is false.</param>
    /// <exception cref="InvariantViolationException">The condition is false.</exception>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void Holds(
        [DoesNotReturnIf(false)] bool condition, [InterpolatedStringHandlerArgument(nameof(condition))] ref InvariantMessage message)
    {
        if (!condition) Fail(message.Text);
    }

    [DoesNotReturn]
    private static void Fail(StringBuilder message) => throw new InvariantViolationException(message.ToString());
}

/// <summary>Thrown when a node detects a violation of its own invariants, which is a bug in its code.</summary>
public sealed class InvariantViolationException : Exception
{
    /// <summary>Creates an exception with the default message.</summary>
    public InvariantViolationException()
    {
    }

    /// <summary>Creates an exception.</summary>
    /// <param name="message">The expected and the actual state.</param>
    public InvariantViolationException(string message) : base(message)
    {
    }

    /// <summary>Creates an exception with a cause.</summary>
    /// <param name="message">The expected and the actual state.</param>
    /// <param name="innerException">The cause.</param>
    public InvariantViolationException(string message, Exception innerException) : base(message, innerException)
    {
    }
}

/// <summary>An interpolated message that is formatted only if its invariant is violated.</summary>
[InterpolatedStringHandler]
public ref struct InvariantMessage
{
    // One reference, and every member is inlined: so it lives in a register, and an assertion that holds costs a comparison.
    private readonly StringBuilder? _text;

    /// <summary>Called by the compiler.</summary>
    /// <param name="literalLength">The length of the literal parts.</param>
    /// <param name="formattedCount">The number of placeholders.</param>
    /// <param name="condition">The condition of the invariant.</param>
    /// <param name="broken">Whether the message is needed.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public InvariantMessage(int literalLength, int formattedCount, bool condition, out bool broken)
    {
        broken = !condition;
        _text = condition ? null : new StringBuilder();
    }

    /// <summary>Called by the compiler.</summary>
    /// <param name="text">A literal part.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void AppendLiteral(string text) => _text!.Append(text);

    /// <summary>Called by the compiler.</summary>
    /// <typeparam name="T">The value's type.</typeparam>
    /// <param name="value">A value.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void AppendFormatted<T>(T value) => Append(_text!, value);

    internal readonly StringBuilder Text => _text!;

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Append<T>(StringBuilder text, T value) => text.Append(CultureInfo.InvariantCulture, $"{value}");
}
