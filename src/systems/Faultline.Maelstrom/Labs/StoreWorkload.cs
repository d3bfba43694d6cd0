using System.Text.Json.Nodes;
using Faultline.Checking.Linearizability;
using Faultline.Checking.Linearizability.Models;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Labs;

/// <summary>The requests of the labs that are key-value stores. Keys and values are strings.</summary>
internal abstract class StoreWorkload : LabWorkload
{
    protected static LabRule Linearizable { get; } = new(
        Promise.Linearizable.Name,
        "each request takes effect at most once, before its response, and a read returns the latest value",
        FindImpossible);

    protected internal override JsonObject Ask(Operation operation) => operation switch
    {
        KvGet get => new() { ["type"] = "read", ["key"] = get.Key },
        KvPut put => new() { ["type"] = "write", ["key"] = put.Key, ["value"] = put.Value },
        KvCas cas => new() { ["type"] = "cas", ["key"] = cas.Key, ["from"] = cas.Expected, ["to"] = cas.Value },
        KvDelete delete => new() { ["type"] = "delete", ["key"] = delete.Key },
        _ => base.Ask(operation),
    };

    protected internal override OperationResult Read(Operation operation, JsonObject body) =>
        operation is KvGet && Field(body, "value") is { } value ? new KvResult(true, Json.Plain(value)) : KvResult.Done;

    protected internal override OperationResult? ReadError(Operation operation, long code) => (operation, code) switch
    {
        (KvGet or KvDelete, ErrorCode.KeyDoesNotExist) => KvResult.Done,
        (KvCas, ErrorCode.KeyDoesNotExist or ErrorCode.PreconditionFailed) => KvResult.Mismatch,
        _ => null,
    };

    private static IEnumerable<Violation> FindImpossible(LabHistory history)
    {
        var result = LinearizabilityChecker.Check(new History(history.Sent), new KeyValueModel()).Result;
        if (result.Verdict != Verdict.Broken) yield break;

        var wrong = result.Witness ?? result.Evidence.Last(static entry => entry.IsAnswered);
        var reason = result.Anomaly?.Meaning ?? "No order of the requests explains that.";
        yield return new Violation(
            $"{history.NodeOf(wrong)} responded to \"{LabWords.Request(wrong.Operation)}\" with "
            + $"\"{LabWords.Response(wrong)}\". {reason}",
            wrong, result.Evidence);
    }
}
