using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Faultline.Programs;

namespace Faultline.Workbench.Programs;

/// <summary>Keeps the last lines that the programs of each host have printed.</summary>
/// <param name="heard">Takes each line with its host and time; null for nobody.</param>
internal sealed partial class HostLogs(Action<NodeId, TimeSpan, string>? heard)
{
    /// <summary>The most characters of all logs. The longest one then loses its older half.</summary>
    private const int MaxLogs = 32 << 20;

    private const int ShownLines = 5, ShownLetters = 400;

    private readonly SortedDictionary<string, StringBuilder> _logs = new(StringComparer.Ordinal);
    private long _length;

    /// <summary>The log of each host that has printed something.</summary>
    public IReadOnlyDictionary<string, string> Texts =>
        _logs.ToDictionary(static log => log.Key, static log => log.Value.ToString());

    public void Add(NodeId host, TimeSpan time, string line)
    {
        heard?.Invoke(host, time, Printable.Lines(WithoutColors(line).TrimEnd('\r')));
        if (!_logs.TryGetValue(host.ToString(), out var log)) _logs[host.ToString()] = log = new StringBuilder();
        var before = log.Length;
        log.Append(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.000000} {line}\n");
        if ((_length += log.Length - before) > MaxLogs) Halve(_logs.Values.MaxBy(static one => one.Length)!);
    }

    /// <summary>Gets the lines of a host's log as a terminal would show them.</summary>
    public static IEnumerable<(TimeSpan Time, string Text)> LinesOf(string log)
    {
        using var lines = new StringReader(log.Replace('\r', ' '));
        while (lines.ReadLine() is { } line)
        {
            if (line.Split(' ', 2) is [var seconds, var text]
                && decimal.TryParse(seconds, CultureInfo.InvariantCulture, out var time))
                yield return (TimeSpan.FromTicks((long)(time * TimeSpan.TicksPerSecond)),
                    WithoutColors(text).TrimEnd());
        }
    }

    /// <summary>
    /// Gets the line that most likely says why a program of a host has ended; empty if there is none.
    /// </summary>
    /// <param name="host">The host.</param>
    /// <param name="since">The time before which lines do not count.</param>
    /// <param name="until">The time after which they do not; null for none.</param>
    public string Reason(NodeId host, TimeSpan since = default, TimeSpan? until = null)
    {
        var lines = LastLines(host, since, until);
        if (ComplaintIn(lines) is { } complaint) return complaint;

        // A line of Faultline follows the output of other commands, such as an action. Neither is a reason.
        return lines is [.., var last] && !ToolLines.Includes(last) ? last : "";
    }

    /// <summary>Gets that line for an exit. What was printed before its program started does not count.</summary>
    public string Reason(ProgramExit exit) => Reason(exit.Host, since: exit.Started);

    /// <summary>Gets such a line only if it names a problem in a program's own words; otherwise null.</summary>
    public string? LastComplaint(NodeId host) => ComplaintIn(LastLines(host));

    /// <summary>Gets the lines in a period in which the programs of a host name a problem, the latest last.</summary>
    public List<(TimeSpan Time, string Text)> Complaints(NodeId host, TimeSpan since, TimeSpan until) =>
    [
        .. LinesOf(_logs.GetValueOrDefault(host.ToString())?.ToString() ?? "").Where(line => line.Time >= since
            && line.Time <= until && !ToolLines.Includes(line.Text)
            && (Complaint.IsMatch(line.Text) || Panic.IsMatch(line.Text))
            && (Exception.IsMatch(line.Text) || !Frame.IsMatch(line.Text))),
    ];

    /// <summary>Gets the line that says most about the last problem of a host in a period; null for none.</summary>
    public string? Symptom(NodeId host, TimeSpan since, TimeSpan until) => Symptom(Complaints(host, since, until));

    /// <summary>Gets that line of some <see cref="Complaints"/>.</summary>
    public static string? Symptom(List<(TimeSpan Time, string Text)> complaints)
    {
        if (complaints is not [.., var last]) return null;
        var lines = complaints.Where(line => line.Time >= last.Time - TimeSpan.FromSeconds(1))
            .Select(static line => Shorten(line.Text.Trim())).ToList();
        return Cause(lines) ?? lines.FindLast(Exception.IsMatch) ?? lines[^1];
    }

    /// <summary>Gets that line of the output of one command.</summary>
    public static string ReasonIn(string output)
    {
        var logs = new HostLogs(null);
        foreach (var line in output.Split('\n')) logs.Add(NodeId.Node(1), default, line);
        return logs.Reason(NodeId.Node(1));
    }

    /// <summary>Gets the last lines of a host, and before them the last complaint if it is not among them.</summary>
    public IEnumerable<string> Explanation(NodeId host)
    {
        var lines = LastLines(host);
        var last = lines[Math.Max(0, lines.Count - ShownLines)..];
        var reason = Cause(lines) ?? lines.FindLast(Complaint.IsMatch);
        return reason is null || last.Contains(reason) ? last : [reason, "...", .. last];
    }

    private static string? ComplaintIn(List<string> lines)
    {
        var own = lines.FindAll(static line => !ToolLines.Includes(line));
        return Cause(own) ?? LastOf(own);
    }

    /// <summary>Finds a panic, or else the innermost of the exceptions that Java has chained.</summary>
    private static string? Cause(List<string> lines) => lines.Find(Panic.IsMatch)
        ?? lines.FindLast(static line => line.StartsWith("Caused by: ", StringComparison.Ordinal));

    /// <summary>Node prints more lines about an error after the one that names it.</summary>
    private static string? LastOf(List<string> lines) =>
        lines.LastOrDefault("").StartsWith("Node.js v", StringComparison.Ordinal)
        ? lines.FindLast(Exception.IsMatch)
        : lines.TakeLast(ShownLines).LastOrDefault(Complaint.IsMatch);

    /// <summary>Gets the lines of the last second in which a host has printed, without stacks.</summary>
    private List<string> LastLines(NodeId host, TimeSpan since = default, TimeSpan? until = null)
    {
        const int most = 10_000;
        var lines = LinesOf(_logs.GetValueOrDefault(host.ToString())?.ToString() ?? "").TakeLast(most)
            .Where(line => line.Text.Length > 0 && !(line.Time > until) && !Frame.IsMatch(line.Text)).ToList();
        return WithoutUsage(
        [
            .. lines.Where(line => line.Time >= since && line.Time >= lines[^1].Time - TimeSpan.FromSeconds(1))
                .Select(static line => Shorten(line.Text)),
        ]);
    }

    /// <summary>Many programs follow their last error with the list of their options.</summary>
    private static List<string> WithoutUsage(List<string> lines) =>
        lines.FindLastIndex(Usage.IsMatch) is > 0 and var place && Complaint.IsMatch(lines[place - 1])
            && !lines.Skip(place).Any(static line => Panic.IsMatch(line) || Exception.IsMatch(line))
            ? lines[..place]
            : lines;

    private static string Shorten(string line) => line.Length > ShownLetters ? line[..ShownLetters] + "..." : line;

    private void Halve(StringBuilder log)
    {
        var rest = log.ToString(log.Length / 2, log.Length - (log.Length / 2));
        rest = rest[(rest.IndexOf('\n', StringComparison.Ordinal) + 1)..];
        _length -= log.Length;
        log.Clear();
        if (rest.Length > 0)
            log.Append(rest.Split(' ', 2)[0]).Append(' ').Append(ToolLines.Of("earlier lines are left out"))
                .Append(rest);
        _length += log.Length;
    }

    /// <summary>A line as a terminal would show it. Only the log keeps the codes for colours and the cursor.</summary>
    private static string WithoutColors(string line) => TerminalCode.Replace(line, "");

    [GeneratedRegex(@"\e(?:\[[0-?]*[ -/]*[@-~]|\([A-Z])")]
    private static partial Regex TerminalCode { get; }

    /// <summary>The line with which a runtime begins a long trace of the stack.</summary>
    [GeneratedRegex(
        @"^(panic: |fatal error: |Exception in thread |Unhandled exception\.)| panicked at |ERROR: \w+Sanitizer")]
    private static partial Regex Panic { get; }

    /// <summary>The line with which a runtime names an exception and its message.</summary>
    [GeneratedRegex(@"^(E\s+)?([\w.$:]*(Error|Exception)|error|psycopg2?\.errors\.\w+)( \[\w+\]| \(\w+\))?: \S")]
    private static partial Regex Exception { get; }

    /// <summary>A part of a stack in Go, Java, Rust or .NET, which can be hundreds of lines long.</summary>
    [GeneratedRegex(
        @"^(\t|\s+at |\s+\d+: \S| {6}<?\w+::\S|[Ss]tack backtrace:$|goroutine \d+ |created by |\S+\(.*\)$)")]
    private static partial Regex Frame { get; }

    [GeneratedRegex(@"^(?i)usage( of \S+)?:")]
    private static partial Regex Usage { get; }

    /// <summary>A line that names a trouble, or has the level of one as glog writes it.</summary>
    [GeneratedRegex(
        @"^[EF]\d{4} |(?i)error|fatal|fail|exception|cannot|could not|unable|refused|denied|invalid|not found|no such"
        + @"|\bbad\b|corrupt")]
    private static partial Regex Complaint { get; }
}
