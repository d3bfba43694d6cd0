using Faultline.Checking.Decisions;
using Faultline.Checking.Verdicts;

namespace Faultline.Maelstrom;

/// <summary>What a program does wrong, whatever it is for: a sentence for its author, at the moment at which it happens.</summary>
internal static class Problem
{
    private const int MaxShown = 200;

    /// <summary>Distinguishes problems from other remarks.</summary>
    private const ulong Mark = 0x6d61656c7374726f;

    /// <summary>The same for what only deserves a look.</summary>
    private const ulong RemarkMark = Mark + 1;

    /// <summary>The same for a remark that users need while the run goes on.</summary>
    private const ulong UrgentMark = Mark + 2;

    /// <summary>The guarantee that there is none.</summary>
    public static CheckedPromise Protocol { get; } = new(
        "protocol", "every program keeps running, and every line that it writes is a message that somebody expects",
        static () => new Checker());

    /// <summary>Creates the event that reports a problem.</summary>
    public static NodeEvent Create(string sentence) => new(NodeEventKind.Note, Digest: Mark, Text: sentence);

    /// <summary>Creates the event for something that breaks no rule, but often explains a failure.</summary>
    public static NodeEvent Remark(string sentence) => new(NodeEventKind.Note, Digest: RemarkMark, Text: sentence);

    /// <summary>Creates the event for a remark that explains why the run does not get on.</summary>
    public static NodeEvent Urgent(string sentence) => new(NodeEventKind.Note, Digest: UrgentMark, Text: sentence);

    /// <summary>Gets whether an event is from <see cref="Create"/>.</summary>
    public static bool IsProblem(in NodeEvent nodeEvent) => nodeEvent is { Kind: NodeEventKind.Note, Digest: Mark };

    /// <summary>Gets whether an event is <see cref="Urgent"/>.</summary>
    public static bool IsUrgent(in NodeEvent nodeEvent) =>
        nodeEvent is { Kind: NodeEventKind.Note, Digest: UrgentMark };

    /// <summary>Gets the beginning of a line.</summary>
    public static string Shorten(string line) => line.Length <= MaxShown ? line : line[..MaxShown] + "...";

    private sealed class Checker : INodeEventChecker
    {
        private readonly Sentences _problems = new();
        private readonly Sentences _remarks = new();

        public void Observe(NodeId node, TimeSpan time, in NodeEvent nodeEvent)
        {
            if (nodeEvent is { Kind: NodeEventKind.Note, Digest: Mark or RemarkMark or UrgentMark })
                (nodeEvent.Digest == Mark ? _problems : _remarks).Add(time, nodeEvent.Text);
        }

        public CheckResult Conclude(History history) => _problems.Words is { } problem
            ? new CheckResult(Verdict.Broken, problem) { ShownAt = _problems.FirstTime }
            : new CheckResult(Verdict.Held, "every line was a message" + (_remarks.Words is { } remark ? $", but {remark}" : ""));
    }

    /// <summary>The first of some sentences, and the number of the others.</summary>
    private sealed class Sentences
    {
        private string? _first;
        private long _more = -1;

        public TimeSpan? FirstTime { get; private set; }

        public string? Words => _more > 0 ? $"{_first} (and {_more} more)" : _first;

        public void Add(TimeSpan time, string? sentence)
        {
            _more++;
            FirstTime ??= time;
            _first ??= $"at {time.TotalSeconds:0.000} s, {sentence}";
        }
    }
}
