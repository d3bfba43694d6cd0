using Faultline.Checking.Decisions;
using Faultline.Checking.Verdicts;

namespace Faultline.Maelstrom.Measures;

/// <summary>How many messages programs exchange for each operation of clients, and the most that they may.</summary>
internal static class Traffic
{
    private const string Messages = "messages";

    /// <summary>Creates the event that a program has exchanged messages with another one, or with a service.</summary>
    public static NodeEvent Count(int messages) => new(NodeEventKind.Counted, messages, Text: Messages);

    /// <summary>Creates the guarantee.</summary>
    /// <param name="most">The most messages for each operation; 0 for any number.</param>
    public static CheckedPromise Guarantee(int most) => new(
        "messages", most == 0 ? "nodes exchange any number of messages" : $"nodes exchange at most {most} messages for each operation",
        () => new Checker(most));

    private sealed class Checker(int most) : INodeEventChecker
    {
        private long _count;

        public void Observe(NodeId node, TimeSpan time, in NodeEvent nodeEvent)
        {
            if (nodeEvent is { Kind: NodeEventKind.Counted, Text: Messages }) _count += nodeEvent.Index;
        }

        public CheckResult Conclude(History history)
        {
            var operations = history.Entries.Count;
            if (operations == 0) return new CheckResult(Verdict.Undecided, "clients have asked nothing");
            var words = FormattableString.Invariant($"{(double)_count / operations:0.00} messages between nodes for each operation");
            return most > 0 && _count > (long)most * operations
                ? new CheckResult(Verdict.Broken, $"{words}, and at most {most} are allowed")
                : new CheckResult(Verdict.Held, words);
        }
    }
}
