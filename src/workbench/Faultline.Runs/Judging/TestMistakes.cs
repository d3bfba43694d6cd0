using System.Text.RegularExpressions;
using Faultline.Workbench.Programs;

namespace Faultline.Workbench.Judging;

/// <summary>Finds failures that are the test's own, so that the system under test is not accused of them.</summary>
internal static partial class TestMistakes
{
    /// <summary>The exit code with which programs say that they were used wrongly (<c>EX_USAGE</c>).</summary>
    private const int WrongUse = 64;

    /// <summary>The exit codes of a shell for a command that it cannot run, or cannot find.</summary>
    private const int NotExecutable = 126, NotFound = 127;

    /// <exception cref="BadInputException">There is one.</exception>
    public static void Refuse(EndedRun run)
    {
        if (run.Record.FinalReads.Unreadable is { } error)
            throw new BadInputException($"the built-in client of {run.Setup.System.Name} {error}");
        foreach (var one in run.Result.Commands.Where(static one => one.ExitCode is not (null or 0)))
        {
            var name = $"{one.Command.Name} on {run.NameOf(one.Command.Host)}";
            RefuseEnd(name, one.ExitCode!.Value, HostLogs.ReasonIn(one.Output), one.Output.Split('\n').TakeLast(20));
        }

        foreach (var (host, code, _) in run.Result.Exits.Where(static exit => exit.ExitCode != 0))
        {
            var (name, reason) = (run.NameOf(host), run.Logs.Reason(host));
            if (host.IsClient && code == WrongUse && reason is not "")
                throw new BadInputException($"client {name} refuses its input: {reason}");
            if (host.IsClient && run.HasFormed) RefuseEnd($"client {name}", code, reason, run.Logs.Explanation(host));

            // Nobody waits for a service without a port, so it fails only after the start.
            if (!host.IsClient && run is { HasFormed: true, FirstEffect: null } && code is NotExecutable or NotFound)
                FailedStart.Refuse(run, host, $"the program of {name} ended with exit code {code}");
        }
    }

    private static void RefuseEnd(string who, int exitCode, string reason, IEnumerable<string> lastLines)
    {
        var mistake = exitCode is NotExecutable or NotFound && reason is not ""
            ? reason
            : lastLines.LastOrDefault(CannotLoad.IsMatch);
        if (mistake is not null)
            throw new BadInputException($"{who} cannot run, so fix the test: {Printable.Line(mistake.Trim())}");
    }

    /// <summary>What interpreters say of code that is wrong or missing, whatever a server has sent.</summary>
    [GeneratedRegex(
        "^(SyntaxError|IndentationError|TabError|ModuleNotFoundError|ImportError|NameError|ReferenceError): (?!.*JSON)"
        + "|: can't open file '|^Error: (Cannot find module|Could not find or load main class)"
        + @"|^\S+: (line )?\d+: ([Ss]yntax error|cannot open \S+\.sh:)")]
    private static partial Regex CannotLoad { get; }
}
