using Faultline.Model.Collections;
using Faultline.Model.Operations;

namespace Faultline.Workbench.Chats;

/// <summary>Counts the messages that violate a chat's guarantees. The checkers only report whether there are any, with one
/// example.</summary>
internal static class ChatCounts
{
    public static int Lost(IReadOnlyList<Acknowledgement> acknowledged, IReadOnlyList<HistoryEntry> pages)
    {
        var lost = new HashSet<Acknowledgement>(ReferenceEqualityComparer.Instance);
        var rooms = acknowledged.GroupBy(static one => one.Post.Room)
            .ToDictionary(static room => room.Key, static room => room.OrderBy(static one => one.Number).ToArray());
        foreach (var (entry, read, page) in Read(pages))
        {
            if (!rooms.TryGetValue(read.Room, out var posts)) continue;
            var shown = page.Messages.Select(static message => (message.Number, message.Text)).ToHashSet();
            var end = page.Messages.Count == 0 ? long.MaxValue : page.Messages.Max(static message => message.Number);
            for (var i = posts.CountWhile(read.From, static (post, number) => post.Number < number); i < posts.Length; i++)
            {
                // A server may truncate a page, which then says nothing about later messages.
                var post = posts[i];
                var isCovered = post.Number > page.Last || (post.Number <= end && post.Number < read.From + read.Count);
                if (isCovered && post.Entry.Completed < entry.Invoked && !shown.Contains((post.Number, post.Post.Text))) lost.Add(post);
            }
        }

        return lost.Count;
    }

    public static int Doubled(IReadOnlyList<HistoryEntry> pages) => Seen(pages)
        .GroupBy(static seen => (seen.Room, seen.Message.Author, seen.Message.Text))
        .Count(static one => one.Select(static seen => seen.Message.Number).Distinct().Skip(1).Any());

    public static int OutOfOrder(IReadOnlyList<Acknowledgement> acknowledged, IReadOnlyList<HistoryEntry> pages)
    {
        var wrong = new HashSet<(string Room, string Text)>();
        foreach (var place in Seen(pages).GroupBy(static seen => (seen.Room, seen.Message.Number)))
        {
            var texts = place.Select(static seen => seen.Message.Text).Distinct().ToArray();
            if (texts.Length > 1) wrong.UnionWith(texts.Select(text => (place.Key.Room, text)));
        }

        foreach (var (_, read, page) in Read(pages))
            for (var i = 1; i < page.Messages.Count; i++)
                if (page.Messages[i].Number <= page.Messages[i - 1].Number) wrong.Add((read.Room, page.Messages[i].Text));

        foreach (var room in acknowledged.GroupBy(static one => one.Post.Room))
        {
            // A message must get a higher number than all that were acknowledged before it was requested.
            var earlier = new Queue<Acknowledgement>(room.OrderBy(static one => one.Entry.Completed));
            var largest = 0L;
            foreach (var one in room.OrderBy(static one => one.Entry.Invoked))
            {
                while (earlier.TryPeek(out var next) && next.Entry.Completed < one.Entry.Invoked)
                    largest = Math.Max(largest, earlier.Dequeue().Number);
                if (one.Number <= largest) wrong.Add((room.Key, one.Post.Text));
            }
        }

        return wrong.Count;
    }

    private static IEnumerable<(HistoryEntry Entry, ChatHistory Read, ChatPage Page)> Read(IReadOnlyList<HistoryEntry> pages) =>
        pages.Select(static entry => (entry, (ChatHistory)entry.Operation, (ChatPage)entry.Result!));

    private static IEnumerable<(string Room, ChatMessage Message)> Seen(IReadOnlyList<HistoryEntry> pages) =>
        Read(pages).SelectMany(static one => one.Page.Messages.Select(message => (one.Read.Room, message)));
}
