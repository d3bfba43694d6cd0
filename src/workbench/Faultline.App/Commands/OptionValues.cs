using System.CommandLine;
using System.Net;
using Faultline.Workbench;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.App.Commands;

/// <summary>Checks values of options that several commands have.</summary>
internal static class OptionValues
{
    /// <summary>Returns a number within its range.</summary>
    /// <exception cref="BadInputException">It is not.</exception>
    public static int InRange(int number, int least, int most, string name) => number >= least && number <= most
        ? number
        : throw new BadInputException($"{name} cannot be {number}: give {least} to {most}");

    /// <inheritdoc cref="InRange" />
    public static int Number(int number, int least, int most, string name) => number >= least && number <= most
        ? number
        : throw new BadInputException($"{name} cannot be {number}: write a number from {least} to {most}");

    /// <summary>Gets a number above zero; null if the option is missing.</summary>
    /// <exception cref="BadInputException">It is zero or less.</exception>
    public static int? Positive(ParseResult parsed, Option<int?> option) => parsed.GetValue(option) is { } number and < 1
        ? throw new BadInputException($"{option.Name} cannot be {number}: give 1 or more")
        : parsed.GetValue(option);

    /// <summary>Parses a time; null if the option is missing.</summary>
    /// <exception cref="BadInputException">It is none, or not allowed.</exception>
    public static TimeSpan? Time(
        ParseResult parsed, Option<string?> option, Func<TimeSpan, bool>? isAllowed = null) =>
        parsed.GetValue(option) is { } text ? Time(text, option.Name, isAllowed) : null;

    /// <summary>Parses the time of an option with a name.</summary>
    /// <exception cref="BadInputException">It is none, or not allowed.</exception>
    public static TimeSpan Time(string text, string name, Func<TimeSpan, bool>? isAllowed) =>
        Duration.TryParse(text, out var time) && (isAllowed is null || isAllowed(time))
            ? time
            : throw new BadInputException($"{name} cannot be \"{text}\": write {Duration.Form}");

    /// <summary>Parses a time above zero; null if the option is missing.</summary>
    public static TimeSpan? TimeLimit(ParseResult parsed, Option<string?> option) =>
        Time(parsed, option, static time => time > TimeSpan.Zero);

    /// <summary>Gets one of a few names.</summary>
    /// <exception cref="BadInputException">It is another.</exception>
    public static string OneOf(ParseResult parsed, Option<string> option, IEnumerable<string> names) =>
        names.FirstOrDefault(name => name == parsed.GetValue(option)) ?? throw new BadInputException(
            $"{option.Name} cannot be \"{parsed.GetValue(option)}\": write one of {string.Join(", ", names)}");

    /// <summary>Parses the value of <c>--faults</c>; null if the option is missing.</summary>
    public static FaultChoice? Faults(ParseResult parsed, RunSettings? run = null)
    {
        if (parsed.GetValue<string?>("--faults") is not { } text) return null;
        try
        {
            return run is null ? FaultChoice.Parse(text) : FaultChoice.Parse(text, run);
        }
        catch (BadInputException error) when (!Scenario.IsFile(text))
        {
            throw new BadInputException("--faults: " + error.Message, error);
        }
    }

    /// <summary>Reads input with a library that throws <see cref="FormatException"/> for bad input.</summary>
    public static T WellFormed<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (FormatException error)
        {
            throw new BadInputException(error.Message, error);
        }
    }

    /// <summary>Parses a value of <c>--set</c>.</summary>
    /// <exception cref="BadInputException">It is not of the form <c>name=value</c>.</exception>
    public static (string Name, string Value) Setting(string text) => text.IndexOf('=', StringComparison.Ordinal) is > 0 and var at
        ? (text[..at], text[(at + 1)..])
        : throw new BadInputException($"--set {text}: write a name and a value, such as --set reads=lease");

    /// <summary>Reads a program of an installed system. It starts in the system's folder, where a relative path has no meaning.</summary>
    public static string Program(string text) => File.Exists(text) && text.Contains(',', StringComparison.Ordinal)
        ? throw new BadInputException($"--program takes a comma for the start of another version: rename {text}")
        : string.Join(',', text.Split(',')
            .Select(static one => one.Contains('/', StringComparison.Ordinal) ? Path.GetFullPath(one) : one));

    /// <summary>Parses an IP address.</summary>
    /// <exception cref="BadInputException">It is none.</exception>
    public static IPAddress Address(string? text, string name) => IPAddress.TryParse(text, out var address)
        ? address
        : throw new BadInputException($"{name} cannot be \"{text}\": give an address such as 127.0.0.1");
}
