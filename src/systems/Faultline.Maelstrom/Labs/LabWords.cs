using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Labs;

/// <summary>Describes operations with the names that the tasks give them.</summary>
internal static class LabWords
{
    public static string Request(Operation operation) => operation switch
    {
        KvGet get => $"read {get.Key}",
        KvPut put => $"write {put.Key} = {put.Value}",
        GenerateId => "generate",
        _ => operation.ToString(),
    };

    /// <summary>Gets the type of a message and its fields, such as <c>prepare instance=1 ballot=[2,"n3"]</c>.</summary>
    public static string Message(Envelope message, int longest = 100)
    {
        var fields = message.Body().Where(static field => field.Key is not ("type" or "msg_id" or "in_reply_to"))
            .Select(static field => $"{field.Key}={Json.Plain(field.Value)}");
        var text = string.Join(' ', fields.Prepend(message.TypeName()));
        return Printable.Line(text.Length <= longest ? text : text[..longest] + "…");
    }

    public static string Response(HistoryEntry entry) => Problem.Shorten(entry switch
    {
        { Outcome: not OperationOutcome.Ok } => entry.Reason ?? "no answer",
        { Operation: KvGet, Result: KvResult read } => read.Value ?? "no value",
        { Result: KvResult { Applied: false } } => "the value does not match",
        { Result: KvResult or Done } => "ok",
        { Result: Chosen chosen } => chosen.Value,
        _ => entry.Answer,
    });
}
