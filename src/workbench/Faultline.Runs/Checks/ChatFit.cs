using Faultline.Model.Operations;

namespace Faultline.Workbench.Checks;

/// <summary>Decides whether a history is a valid history of a chat.</summary>
internal static class ChatFit
{
    /// <summary>Checks that every operation has a possible result, and that no two messages have the same text.</summary>
    /// <exception cref="HistoryFormatException">It is not; the message names the line.</exception>
    public static void Check(History history)
    {
        var texts = new Dictionary<(string Room, string Text), HistoryEntry>();
        foreach (var entry in history.Entries)
        {
            if (entry.Outcome == OperationOutcome.Ok && !Fits(entry.Operation, entry.Result))
            {
                throw new HistoryFormatException(
                    entry.Line, $"`{entry.Operation}` cannot have the result {entry.Result?.ToString() ?? "nothing"}");
            }

            if (entry.Operation is not ChatPost post || entry.Outcome == OperationOutcome.Fail || entry.Result is ChatRefused) continue;
            if (texts.TryAdd((post.Room, post.Text), entry)) continue;
            throw new HistoryFormatException(
                entry.Line,
                $"`{post}` is there already, at line {texts[(post.Room, post.Text)].Line}: whether a message is doubled can be told only "
                + "where each has a text of its own");
        }
    }

    private static bool Fits(Operation operation, OperationResult? result) => (operation, result) switch
    {
        (_, ChatRefused) => true,
        (ChatPost, var found) => found is ChatPosted,
        (ChatHistory, var found) => found is ChatPage,
        (ChatRooms, var found) => found is ChatRoomList,
        (ChatMembers, var found) => found is ChatMemberList,
        (ChatCredential, var found) => found is ChatSecret,
        (_, var found) => found is ChatDone,
    };
}
