using System.CommandLine;
using Faultline.App.Screens;
using Faultline.Workbench;

namespace Faultline.App.Commands;

/// <summary>
/// The options <c>--calls</c> and <c>--twice</c>, which show what Linux programs do, and whether it repeats.
/// </summary>
internal sealed class CallOptions
{
    public Option<string?> Calls { get; } = CommandOption.Create<string?>(
        "--calls", "FILE", "Write the system calls of Linux programs to a file, as strace does");

    public Option<bool> Twice { get; } = CommandOption.Switch(
        "--twice", "Run Linux programs twice with the same seed, and name the first system call that differs");

    public CallRequest Read(ParseResult parsed) => new(parsed.GetValue(Calls), parsed.GetValue(Twice));
}

/// <summary>What the user wants to know about the system calls of a run.</summary>
/// <param name="Path">The file for them; null for none.</param>
/// <param name="Twice">Whether a second run is compared with the first.</param>
internal readonly record struct CallRequest(string? Path, bool Twice)
{
    /// <summary>Performs a run, and on request a second one.</summary>
    /// <param name="run">
    /// Performs it with a writer for its calls or with none. It is told whether it is the first.
    /// </param>
    /// <param name="hashOf">Gets the trace hash of a run.</param>
    /// <returns>The first run, and how the second compares with it.</returns>
    public (T Run, Repetition? Repetition) Run<T>(Func<TextWriter?, bool, T> run, Func<T, string> hashOf)
    {
        if (this == default) return (run(null, true), null);
        using var first = Open(Path, Twice);
        var result = Write(first, calls => run(calls, true));
        if (!Twice) return (result, null);
        using var second = Open(null, isRead: true);
        var again = Write(second, calls => run(calls, false));
        var (hash, other) = (hashOf(result), hashOf(again));
        return (result, new Repetition(hash, other, hash == other ? null : FirstDifference(first, second)));
    }

    private static FileStream Open(string? path, bool isRead)
    {
        try
        {
            var place = path ?? System.IO.Path.GetTempFileName();
            var file = new FileStream(place, FileMode.Create, isRead ? FileAccess.ReadWrite : FileAccess.Write);

            // Without a name no program sees it, and nothing is left after a stop.
            if (path is null) File.Delete(place);
            if (!isRead || file.CanSeek) return file;
            file.Dispose();
            throw new BadInputException($"--twice cannot read {path} again: give --calls an ordinary file");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInputException($"{path ?? System.IO.Path.GetTempPath()} cannot be written: {error.Message}");
        }
    }

    private static T Write<T>(Stream file, Func<TextWriter, T> run)
    {
        using var writer = new StreamWriter(file, leaveOpen: true);
        return run(writer);
    }

    private static (string? First, string? Second)? FirstDifference(Stream first, Stream second)
    {
        first.Position = second.Position = 0;
        using StreamReader one = new(first, leaveOpen: true), other = new(second, leaveOpen: true);
        while ((one.ReadLine(), other.ReadLine()) is var lines and not (null, null))
        {
            if (lines.Item1 != lines.Item2) return lines;
        }

        return null;
    }
}

/// <summary>How two runs of one seed compare.</summary>
/// <param name="First">The trace hash of the first.</param>
/// <param name="Second">That of the second.</param>
/// <param name="Calls">The first lines of their calls that differ, with null for a run that has ended.</param>
internal sealed record Repetition(string First, string Second, (string? First, string? Second)? Calls)
{
    /// <summary>Prints the comparison on standard error.</summary>
    /// <param name="exitCode">The exit code of the first run.</param>
    /// <returns>The exit code of the command.</returns>
    public int Show(int exitCode)
    {
        if (First == Second)
        {
            Terminal.Error($"the same run twice: trace hash {First}");
            return exitCode;
        }

        Terminal.Error($"NOT THE SAME RUN: the trace hash is {First} the first time, and {Second} the second time");
        Terminal.Error(Calls is var (first, second)
            ? $"the first call that differs:\n  1: {first ?? "the run has ended"}\n  2: {second ?? "the run has ended"}"
            : "the listed calls are the same: please report this with the command");
        return ExitCode.Broken;
    }
}
