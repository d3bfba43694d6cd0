using System.Text.Json.Nodes;
using Faultline.Model.Operations;
using Faultline.Workbench.Cap;
using Faultline.Workbench.Runs;

namespace Faultline.Web.Runs;

/// <summary>What the first user of a chat has in the window of the first room, over the time of a run.</summary>
internal static class ChatJson
{
    private const int MaxMessages = 5_000;

    /// <summary>A time after the end of every run, in seconds.</summary>
    private const double Never = 1e9;

    /// <returns>Null if the run is not that of a chat.</returns>
    public static JsonObject? Of(CompletedRun run)
    {
        var own = ClientAnswer.From(run).Where(static one => one.Client == NodeId.Client(1)).Select(static one => one.Entry).ToArray();
        if (own is not [{ Operation: ChatSignUp { User: var user } }, ..]) return null;
        var room = own.Select(static entry => entry.Operation).OfType<ChatJoin>().FirstOrDefault()?.Room;
        var lines = new OrderedDictionary<string, Line>();
        foreach (var entry in own)
        {
            if (entry.Operation is ChatPost post && post.Room == room)
            {
                var line = new Line(entry.Scheduled.TotalSeconds, user, GivenUp: entry.HasEnded ? EndOf(entry) : Never);
                lines[post.Text] = entry.Result is ChatPosted posted ? line.Confirm(posted.Number, entry) : line;
            }
            else if (entry is { Operation: ChatHistory read, Result: ChatPage page } && read.Room == room)
            {
                // A message whose answer was lost has arrived if it can be read.
                foreach (var (number, author, text, _) in page.Messages)
                    if ((lines.GetValueOrDefault(text) ?? new Line(EndOf(entry), author)) is { Number: 0 } line)
                        lines[text] = line.Confirm(number, entry);
            }
        }

        var messages = lines.Take(MaxMessages).Select(static one => new JsonArray(
            one.Value.Seen, one.Value.Number, one.Value.Author, Printable.Line(one.Key), one.Value.Confirmed,
            one.Value.GivenUp));
        return new JsonObject { ["user"] = user, ["messages"] = new JsonArray([.. messages]), ["waits"] = new JsonArray([.. Waits(own)]) };
    }

    /// <summary>The times from a request to the next answer, where that took a second or longer.</summary>
    private static IEnumerable<JsonArray> Waits(HistoryEntry[] own)
    {
        double? since = null;
        foreach (var entry in own)
        {
            since ??= entry.Invoked.Time.TotalSeconds;
            if (entry.Outcome != OperationOutcome.Ok) continue;
            if (EndOf(entry) >= since + 1) yield return new JsonArray(since, EndOf(entry));
            since = null;
        }

        if (since is not null) yield return new JsonArray(since, Never);
    }

    private static double EndOf(HistoryEntry entry) => entry.Completed.Time.TotalSeconds;

    /// <summary>A message in the window. It has no number until the chat has confirmed it.</summary>
    private sealed record Line(double Seen, string Author, long Number = 0, double Confirmed = Never,
        double GivenUp = Never)
    {
        public Line Confirm(long number, HistoryEntry by) => this with { Number = number, Confirmed = EndOf(by) };
    }
}
