using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;
using static Faultline.Checking.Verdicts.Blame;

namespace Faultline.Checking.Chat;

/// <summary>
/// Checks that no acknowledged chat message is lost: a client that reads that part of the room later finds the message.
/// </summary>
/// <remarks>
/// Pages contain the length of the room, so a room that ends before an acknowledged message also proves a loss. Messages that nobody read
/// later are counted but not judged.
/// </remarks>
public static class ChatLossChecker
{
    /// <summary>Checks a history.</summary>
    /// <param name="history">The history.</param>
    /// <returns>The result; undecided if messages were acknowledged but no page could show any of them.</returns>
    public static CheckResult Check(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        var rooms = new Dictionary<string, SortedDictionary<long, HistoryEntry>>(StringComparer.Ordinal);
        var waiting = new Queue<(HistoryEntry Entry, ChatPost Post, long Number)>(ChatPages.Posted(history));
        var total = waiting.Count;
        var shown = new HashSet<HistoryEntry>();
        var pages = 0L;
        foreach (var (entry, read, page) in ChatPages.Read(history))
        {
            while (waiting.TryPeek(out var next) && next.Entry.Completed < entry.Invoked)
            {
                waiting.Dequeue();
                if (!rooms.TryGetValue(next.Post.Room, out var posts)) rooms.Add(next.Post.Room, posts = []);
                if (!posts.TryAdd(next.Number, next.Entry) && TextOf(posts[next.Number]) != next.Post.Text)
                {
                    var other = posts[next.Number];
                    return Broken(
                        $"{Named(other)} and {Named(next.Entry)} both got number {next.Number}", other, next.Entry);
                }
            }

            pages++;
            if (!rooms.TryGetValue(read.Room, out var acknowledged)) continue;
            var (last, lastEntry) = acknowledged.Last();
            if (page.Last < last)
            {
                return Broken(
                    $"{Named(entry)} found only {Figures.Count(page.Last, "message")}, although {Named(lastEntry)} had got number {last}",
                    lastEntry, entry);
            }

            for (var number = read.From; number < read.From + read.Count && number <= last; number++)
            {
                if (!acknowledged.TryGetValue(number, out var post)) continue;
                if (page.Messages.Any(message => message.Number == number && message.Text == TextOf(post))) shown.Add(post);
                else if (IsWithin(number, page)) return Missing(entry, post, number);
            }
        }

        var counts = $"{Figures.Count(total, "message")} acknowledged, {Figures.Count(total - shown.Count)} of them never read later; "
            + $"{Figures.Count(pages, "page")} read";
        return total > 0 && shown.Count == 0 ? new CheckResult(Verdict.Undecided, counts) : new CheckResult(Verdict.Held, counts);
    }

    private static CheckResult Missing(HistoryEntry read, HistoryEntry post, long number) => Broken(
        $"{Named(read)} did not find {Named(post)}, which had got number {number}", post, read);

    /// <summary>A server may cut a page short. The page then says nothing about later messages.</summary>
    private static bool IsWithin(long number, ChatPage page) =>
        page.Messages.Count == 0 || number <= page.Messages.Max(static m => m.Number);

    private static string TextOf(HistoryEntry post) => ((ChatPost)post.Operation).Text;
}
