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
