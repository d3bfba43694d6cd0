using System.Text.RegularExpressions;

namespace Faultline.Programs.Lines;

/// <summary>Reads what a program writes to its standard error, and finds the stack traces of common languages in it.</summary>
/// <param name="found">Takes the line of each stack trace that says what went wrong.</param>
internal sealed partial class ErrorLines(Action<string> found)
{
    private readonly LineBuffer _lines = new();
    private bool _isInPythonTrace;

    /// <summary>Gets the last line; empty if there is none.</summary>
    public string Last { get; private set; } = "";

    /// <summary>Adds what the program has written.</summary>
    public void Add(ReadOnlySpan<byte> bytes) => _lines.Add(bytes, Take);

    private void Take(string line)
    {
        if (line.Length == 0) return;
        var isIndented = char.IsWhiteSpace(line[0]);

        // Python names the error after the calls, Go in a line of its own, Rust after the place, and the others before the calls.
        if (!isIndented && (_isInPythonTrace || GoError().IsMatch(line) || RustPlace().IsMatch(Last))) found(line);
        else if (isIndented && Last is [not (' ' or '\t'), ..] && Call().IsMatch(line)) found(Last);
        if (!isIndented) _isInPythonTrace = line == "Traceback (most recent call last):";
        Last = line;
    }

    [GeneratedRegex("^(panic|fatal error): ")]
    private static partial Regex GoError();

    [GeneratedRegex("^thread '[^']*' [^ ]* ?panicked at [^']*:$")]
    private static partial Regex RustPlace();

    [GeneratedRegex(@"^\s+(at|from) \S")]
    private static partial Regex Call();
}
