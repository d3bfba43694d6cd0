using Faultline.Model.Operations;

namespace Faultline.Checking.Chat;

/// <summary>Extracts the messages that were posted and the pages that were read from a history.</summary>
internal static class ChatPages
{
    /// <summary>The acknowledged messages, in order of acknowledgement.</summary>
    public static IEnumerable<(HistoryEntry Entry, ChatPost Post, long Number)> Posted(History history) =>
        from entry in history.Entries
        where entry is { Outcome: OperationOutcome.Ok, Operation: ChatPost, Result: ChatPosted }
        orderby entry.Completed
        select (entry, (ChatPost)entry.Operation, ((ChatPosted)entry.Result!).Number);

    /// <summary>The pages that were read, in order of invocation.</summary>
    public static IEnumerable<(HistoryEntry Entry, ChatHistory Read, ChatPage Page)> Read(History history) =>
        from entry in history.Entries
        where entry is { Outcome: OperationOutcome.Ok, Operation: ChatHistory, Result: ChatPage }
        select (entry, (ChatHistory)entry.Operation, (ChatPage)entry.Result!);
}
