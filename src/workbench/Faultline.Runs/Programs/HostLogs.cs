using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Faultline.Workbench.Programs;

/// <summary>Keeps the last lines that the programs of each host have printed.</summary>
/// <param name="heard">Takes each line with its host and time; null for nobody.</param>
internal sealed partial class HostLogs(Action<NodeId, TimeSpan, string>? heard)
{
    /// <summary>The most characters of a host's log.</summary>
    private const int MaxLog = 4 << 20;

    private const int ShownLines = 5, ShownLetters = 400;

    private readonly SortedDictionary<string, StringBuilder> _logs = new(StringComparer.Ordinal);

    /// <summary>The log of each host that has printed something.</summary>
    public IReadOnlyDictionary<string, string> Texts =>
        _logs.ToDictionary(static log => log.Key, static log => log.Value.ToString());

    public void Add(NodeId host, TimeSpan time, string line)
    {
        heard?.Invoke(host, time, Printable.Lines(WithoutColors(line).TrimEnd('\r')));
        if (!_logs.TryGetValue(host.ToString(), out var log)) _logs[host.ToString()] = log = new StringBuilder();
        if (log.Length > MaxLog) log.Remove(0, MaxLog / 2);
        log.Append(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.000000} {line}\n");
    }

    /// <summary>
    /// Gets the line that most likely says why a program of a host has ended; empty if there is none.
    /// </summary>
    /// <param name="host">The host.</param>
    /// <param name="since">The time before which lines do not count.</param>
    public string Reason(NodeId host, TimeSpan since = default)
    {
        var lines = LastLines(host, since);
        return lines.Find(Panic.IsMatch) ?? lines.TakeLast(ShownLines).LastOrDefault(Complaint.IsMatch)
            ?? lines.LastOrDefault("");
    }

    /// <summary>Gets the last lines of a host, and before them the last complaint if it is not among them.</summary>
    public IEnumerable<string> Explanation(NodeId host)
    {
        var lines = LastLines(host);
        var last = lines[Math.Max(0, lines.Count - ShownLines)..];
        var reason = lines.Find(Panic.IsMatch) ?? lines.FindLast(Complaint.IsMatch);
        return reason is null || last.Contains(reason) ? last : [reason, "...", .. last];
    }

    /// <summary>Gets the lines of the last second in which a host has printed, without stacks.</summary>
    private List<string> LastLines(NodeId host, TimeSpan since = default)
    {
        var lines = (_logs.GetValueOrDefault(host.ToString())?.ToString() ?? "").Split('\n')
            .Select(static line => line.Split(' ', 2)).Where(static parts => parts.Length == 2)
            .Select(static parts => (
                Time: double.TryParse(parts[0], CultureInfo.InvariantCulture, out var time) ? time : 0,
                Words: WithoutColors(parts[1]).TrimEnd()))
            .Where(static line => line.Words.Length > 0 && !Frame.IsMatch(line.Words)).ToList();
        return
        [
            .. lines.Where(line => line.Time >= Math.Max(since.TotalSeconds, lines[^1].Time - 1))
                .Select(static line =>
                    line.Words.Length > ShownLetters ? line.Words[..ShownLetters] + "..." : line.Words),
        ];
    }

    /// <summary>A line as a terminal would show it. Only the log keeps the codes for colours and the cursor.</summary>
    private static string WithoutColors(string line) => TerminalCode.Replace(line, "");

    [GeneratedRegex(@"\e(?:\[[0-?]*[ -/]*[@-~]|\([A-Z])")]
    private static partial Regex TerminalCode { get; }

    /// <summary>The line with which a runtime begins a long trace of the stack.</summary>
    [GeneratedRegex(
        @"^(panic: |fatal error: |Exception in thread |Unhandled exception\.)| panicked at |ERROR: \w+Sanitizer")]
    private static partial Regex Panic { get; }

    /// <summary>A part of a stack in Go, Java or .NET, which can follow the reason by hundreds of lines.</summary>
    [GeneratedRegex(@"^(\t|\s+at |goroutine \d+ |created by |\S+\(.*\)$)")]
    private static partial Regex Frame { get; }

    /// <summary>A line that names a trouble, or has the level of one as glog writes it.</summary>
    [GeneratedRegex(
        @"^[EF]\d{4} |(?i)error|fatal|fail|exception|cannot|could not|unable|refused|denied|invalid|not found|no such")]
    private static partial Regex Complaint { get; }
}
