using System.Text.Json.Nodes;
using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Labs;

/// <summary>Posts a message. No two messages of a run have the same text.</summary>
internal sealed record PostMessage(string Text) : Operation
{
    public override string ToString() => $"post {Text}";
}

/// <summary>Asks a node for the messages that it has delivered.</summary>
internal sealed record ReadMessages : Operation
{
    public override string ToString() => "read";
}

/// <summary>The messages that a node has delivered, in their order.</summary>
internal sealed record ChatWindow(IReadOnlyList<string> Texts) : OperationResult
{
    public override string ToString() => $"[{string.Join(", ", Texts)}]";
}

/// <summary>A chat is a reliable broadcast in causal order.</summary>
internal sealed class ChatWorkload : LabWorkload
{
    public const string Once = "once", Delivered = "delivered", InOrder = "in-order", AppendOnly = "append-only";

    public override string Name => "lab-chat";

    protected override IEnumerable<LabRule> Safety =>
    [
        new(Once, "a node shows only messages that were posted, and each of them once", FindSurplus),
        new(Delivered, "a message shows at once on its own node, and on all nodes after 10 s without faults",
            FindMissing),
        new(InOrder, "a message comes after all messages that its node had shown or accepted before it",
            FindOvertaking),
        new(AppendOnly, "a node adds messages only at the end of its list", FindRewritten),
    ];

    protected internal override JsonObject Ask(Operation operation) => operation is PostMessage post
        ? new() { ["type"] = "post", ["text"] = post.Text }
        : new() { ["type"] = "read" };

    protected internal override OperationResult Read(Operation operation, JsonObject body) =>
        operation is PostMessage ? Done.Instance : new ChatWindow([.. List(body, "messages").Select(Json.Plain)]);

    private static IEnumerable<Violation> FindSurplus(LabHistory history)
    {
        foreach (var read in Reads(history))
        {
            foreach (var (text, count) in TextsOf(read).CountBy(static text => text))
            {
                var shows = $"{history.NodeOf(read)} shows \"{Problem.Shorten(text)}\"";
                if (PostOf(history, text) is not { } post || read.Completed < post.Invoked)
                    yield return new Violation($"{shows}, which nobody has posted", read);
                else if (count > 1)
                    yield return new Violation($"{shows} {count} times, but it was posted once", read, post);
            }
        }
    }

    private static IEnumerable<Violation> FindMissing(LabHistory history) =>
        from read in Reads(history)
        from post in history.EarlierAtSameNode(read).Concat(history.SettledBefore(read))
        where post.Operation is PostMessage message && !TextsOf(read).Contains(message.Text)
        select new Violation(
            $"{history.NodeOf(read)} does not show \"{TextsOf(post)[0]}\", which {history.NodeOf(post)} acknowledged "
            + $"{Figures.Duration(read.Invoked.Time - post.Completed.Time)} earlier",
            read, post);

    private static IEnumerable<Violation> FindOvertaking(LabHistory history)
    {
        foreach (var read in Reads(history))
        {
            var above = new HashSet<string>();
            foreach (var text in TextsOf(read))
            {
                if (PostOf(history, text) is not { } post) continue;
                foreach (var earlier in history.EarlierAtSameNode(post))
                {
                    if (TextsOf(earlier).FirstOrDefault(cause => !above.Contains(cause)) is not { } cause) continue;
                    yield return new Violation(
                        $"{history.NodeOf(read)} shows \"{text}\" without \"{cause}\" before it, although "
                        + $"{history.NodeOf(post)} had \"{cause}\" when \"{text}\" was posted there",
                        read, post, earlier, PostOf(history, cause) ?? earlier);
                }

                above.Add(text);
            }
        }
    }

    private static IEnumerable<Violation> FindRewritten(LabHistory history) =>
        from read in Reads(history)
        let before = history.EarlierAtSameNode(read).LastOrDefault(static entry => entry.Result is ChatWindow)
        where before is not null && !TextsOf(read).Take(TextsOf(before).Count).SequenceEqual(TextsOf(before))
        select new Violation(
            $"{history.NodeOf(read)} showed {LabWords.Response(before)}, and later {LabWords.Response(read)}",
            read, before);

    private static IEnumerable<HistoryEntry> Reads(LabHistory history) =>
        history.Acknowledged.Where(static entry => entry.Result is ChatWindow);

    private static HistoryEntry? PostOf(LabHistory history, string text) =>
        history.Sent.FirstOrDefault(entry => entry.Operation is PostMessage post && post.Text == text);

    /// <summary>Gets the messages that an acknowledged operation has posted or shown.</summary>
    private static IReadOnlyList<string> TextsOf(HistoryEntry entry) =>
        entry.Result is ChatWindow window ? window.Texts : [((PostMessage)entry.Operation).Text];
}
