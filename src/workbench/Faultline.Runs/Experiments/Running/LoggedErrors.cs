using Faultline.Programs.Stacks;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Programs;

namespace Faultline.Workbench.Experiments.Running;

/// <summary>Reads the stack trace of the error that a finding quotes from a log.</summary>
internal static class LoggedErrors
{
    private const int MaxLines = 5_000;

    /// <summary>A long line of a log is quoted only with its beginning.</summary>
    private const int ComparedLength = 100;

    /// <summary>Gets the application's frames for each service that has a finding.</summary>
    /// <param name="findings">The findings of a run.</param>
    /// <param name="logs">Its logs, by their hosts.</param>
    public static Dictionary<string, IReadOnlyList<CodeFrame>> StacksOf(
        IEnumerable<Finding> findings, IReadOnlyDictionary<string, string> logs)
    {
        var stacks = new Dictionary<string, IReadOnlyList<CodeFrame>>();
        foreach (var finding in findings)
        {
            if (finding is not { Log: [_, ..] message, Host: { } host }) continue;
            var log = HostLogs.LinesOf(logs.GetValueOrDefault($"{host}", "")).TakeLast(MaxLines);
            stacks.TryAdd(finding.Subject, StackOf([.. log.Select(static line => line.Text)], message));
        }

        return stacks;
    }

    /// <summary>Gets the frames that are printed with the last occurrence of a message.</summary>
    public static List<CodeFrame> StackOf(List<string> log, string message)
    {
        var start = message[..Math.Min(message.Length, ComparedLength)].Trim();
        var index = log.FindLastIndex(line => line.TrimStart().StartsWith(start, StringComparison.Ordinal));
        if (index < 0) return [];
        var readings = IStackReader.All.Select(reader => reader.ReadError(log, index).ToList());
        return readings.FirstOrDefault(static frames => frames.Count > 0) ?? [];
    }
}
