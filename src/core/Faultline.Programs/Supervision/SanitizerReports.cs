using System.Text.RegularExpressions;

namespace Faultline.Programs.Supervision;

/// <summary>Finds the reports of sanitizers and of Go's race detector in what programs print.</summary>
/// <remarks>Most of them let the program go on, and change only an exit code that a server never gives.</remarks>
/// <param name="found">Takes each report when it is complete.</param>
internal sealed partial class SanitizerReports(Action<ProgramCrash> found)
{
    /// <summary>A report is complete after so many lines, even if its last one has not come.</summary>
    private const int MaxLines = 400;

    private const int MaxFrames = 32;

    private readonly OrderedDictionary<(NodeId Host, int Start), Report> _open = [];

    /// <summary>Takes a line.</summary>
    /// <param name="output">Who has printed it, and when.</param>
    /// <param name="line">The line.</param>
    /// <param name="program">Gets the name of its program.</param>
    public void Hear(ProgramOutput output, string line, Func<string> program)
    {
        var source = (output.Host, output.Start);
        if (line.Contains('\e', StringComparison.Ordinal)) line = Color.Replace(line, "");
        if (_open.TryGetValue(source, out var report))
        {
            report.Add(line);
            if (report.Lines >= MaxLines || Last.IsMatch(line)) Close(source);
        }
        else if (line.Contains("runtime error: ", StringComparison.Ordinal)
            && Undefined.Match(line) is { Success: true, Groups: var parts })
        {
            var what = $"has undefined behavior in {Path.GetFileName(parts["place"].Value)} ({parts["what"]})";
            found(new(output.Host, program(), CrashKinds.Report, what, output.Time));
        }
        else if ((line.Contains("Sanitizer: ", StringComparison.Ordinal) || line == "WARNING: DATA RACE")
            && First.Match(line) is { Success: true, Groups: var head })
        {
            var error = head["what"].Value.Replace("detected ", "", StringComparison.Ordinal);
            var what = head["tool"].Success
                ? $"was reported by {head["tool"]} for {error}"
                : "was reported by Go's race detector for data race";
            _open[source] = new Report(new(output.Host, program(), CrashKinds.Report, what, output.Time));
        }
    }

    /// <summary>Takes the reports that a fault or the end of the run has cut off.</summary>
    public void End()
    {
        foreach (var source in _open.Keys.ToList()) Close(source);
    }

    private void Close((NodeId, int) source)
    {
        _open.Remove(source, out var report);
        found(report!.Describe());
    }

    /// <summary>A fatal signal is no report of the sanitizer's own: the crash has its finding.</summary>
    [GeneratedRegex(@"^(WARNING: DATA RACE$|(==\d+==)?(ERROR|WARNING): (?<tool>[A-Z][A-Za-z]+Sanitizer): "
        + @"(?!SEGV|ABRT|BUS|FPE|ILL|failed|out of memory|allocator is out)(?<what>[a-z][a-z -]*?)( on | \(|:|$))")]
    private static partial Regex First { get; }

    [GeneratedRegex("^(SUMMARY: [A-Za-z]+Sanitizer|={18}$)")]
    private static partial Regex Last { get; }

    [GeneratedRegex(@"^(?<place>[^\s:]+\.(c|cc|cpp|cxx|C|h|hh|hpp|hxx|inc|inl|ipp|tcc):\d+)(:\d+)?: runtime error: "
        + "(?<what>[^:]{1,120})")]
    private static partial Regex Undefined { get; }

    /// <summary>A frame of a sanitizer, or the function of one in Go.</summary>
    [GeneratedRegex(@"^\s+#\d+ (0x[0-9a-f]+ +(in )?)?(?<name>[^\s(].*?)( (?<place>[^\s(]+:\d+|\S*/\S+|<null>))?"
        + @"( \(\S+\+0x[0-9a-f]+\))?( \(BuildId: \w+\))?$|^  (?<name>\S+)\(\)$")]
    private static partial Regex Frame { get; }

    /// <summary>The frames of the sanitizer itself and of Go's runtime, which are the same for all bugs.</summary>
    [GeneratedRegex(@"lib[a-z]+san\.so|libsanitizer/|compiler-rt/|__(interceptor|[almt]san|sanitizer)|^  runtime\.")]
    private static partial Regex OfRuntime { get; }

    [GeneratedRegex(@"\e\[[0-9;]*m")]
    private static partial Regex Color { get; }

    /// <summary>A report that is being printed. It has a stack for each access, allocation or thread.</summary>
    private sealed class Report(ProgramCrash crash)
    {
        private readonly List<List<string>> _stacks = [[]];

        public int Lines { get; private set; }

        public void Add(string line)
        {
            Lines++;
            if (line.Trim() is "" && _stacks[^1].Count > 0) _stacks.Add([]);
            if (Frame.Match(line) is { Success: true, Groups: var parts } && !OfRuntime.IsMatch(line))
                _stacks[^1].Add(parts["name"].Value);
        }

        /// <summary>Names it by the top frames of two stacks. Either access of a race can come first.</summary>
        public ProgramCrash Describe()
        {
            var tops = _stacks.Where(static stack => stack.Count > 0).Take(2).Select(static stack => stack[0]);
            var names = string.Join(" and ", tops.Distinct().Order(StringComparer.Ordinal));
            return crash with
            {
                What = crash.What + (names is "" ? "" : $" in {names}"),
                Stack = [.. _stacks[0].Take(MaxFrames)],
            };
        }
    }
}
