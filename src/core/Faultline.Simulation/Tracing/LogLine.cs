using System.Globalization;
using Faultline.Simulation.Faults;

namespace Faultline.Simulation.Tracing;

/// <summary>The kinds of lines in the log of a run.</summary>
public enum LogKind
{
    /// <summary>A host has printed or reported it.</summary>
    Output,

    /// <summary>An operation of a client begins or ends.</summary>
    Operation,

    /// <summary>A fault begins or ends, or a disk has lost something.</summary>
    Fault,

    /// <summary>A host starts or goes down, or a program ends.</summary>
    Life,
}

/// <summary>A line of the one log of a run.</summary>
/// <param name="Time">The virtual time.</param>
/// <param name="Host">The name of the host; <see cref="Faults"/> for a fault.</param>
/// <param name="Kind">The kind.</param>
/// <param name="Text">The text, without a line break.</param>
public readonly record struct LogLine(TimeSpan Time, string Host, LogKind Kind, string Text)
{
    /// <summary>What stands in the place of a host in the lines of faults.</summary>
    public const string Faults = "*";

    /// <summary>Gets the lines of the faults that had an effect, not in the order of time.</summary>
    /// <param name="faults">The faults of a run.</param>
    /// <returns>The lines.</returns>
    public static IEnumerable<LogLine> Of(IEnumerable<FaultReport> faults) => faults
        .Where(static fault => !fault.IsInert).SelectMany(static fault => (IEnumerable<LogLine>)
        [
            new(fault.Start, Faults, LogKind.Fault, $"{fault.Kind} of {fault.Where} begins"),
            .. fault.Details.Select(detail => new LogLine(fault.Start, Faults, LogKind.Fault, detail)),
            new(fault.End, Faults, LogKind.Fault, $"{fault.Kind} of {fault.Where} ends: {fault.Effect}"),
        ]);

    /// <summary>
    /// Returns the seconds, the host and the text, with spaces between them and no control characters.
    /// </summary>
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture, $"{Time.TotalSeconds:0.000000} {Host} {Printable.Line(Text.Replace('\t', ' '))}");
}
