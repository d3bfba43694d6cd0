using System.Text.Json.Nodes;
using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Workloads;

/// <summary>Programs are a linearizable key-value store.</summary>
internal sealed class KeyWorkload : MaelstromWorkload
{
    private const int Keys = 5;
    private const int Values = 5;

    public override string Name => "lin-kv";

    public override IReadOnlyList<Promise> Guarantees(SystemOptions options) => [Promise.Linearizable];

    protected override Func<Prng, Operation> Draw(SystemOptions options) => static random =>
    {
        var (key, value) = ($"{random.Below(Keys)}", $"{random.Below(Values)}");
        return random.Below(6) switch
        {
            < 3 => new KvGet(key),
            3 => new KvPut(key, value),
            _ => new KvCas(key, $"{random.Below(Values)}", value),
        };
    };

    protected internal override JsonObject Ask(Operation operation)
    {
        var body = new JsonObject { ["type"] = operation is KvGet ? "read" : operation is KvPut ? "write" : "cas" };
        body["key"] = JsonNode.Parse(((KvOperation)operation).Key);
        if (operation is KvPut put) body["value"] = JsonNode.Parse(put.Value);
        if (operation is KvCas cas) (body["from"], body["to"]) = (JsonNode.Parse(cas.Expected!), JsonNode.Parse(cas.Value));
        return body;
    }

    protected internal override OperationResult Read(Operation operation, JsonObject body) =>
        operation is KvGet && Field(body, "value") is { } value ? new KvResult(true, Json.Plain(value)) : KvResult.Done;

    protected internal override OperationResult? ReadError(Operation operation, long code) => (operation, code) switch
    {
        (KvGet, ErrorCode.KeyDoesNotExist) => KvResult.Done,
        (KvCas, ErrorCode.KeyDoesNotExist or ErrorCode.PreconditionFailed) => KvResult.Mismatch,
        _ => null,
    };
}
