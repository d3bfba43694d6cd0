using System.Text.Json.Nodes;
using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Workloads;

/// <summary>Programs give out ids.</summary>
internal sealed class UniqueIdsWorkload : MaelstromWorkload
{
    public override string Name => "unique-ids";

    public override IReadOnlyList<Promise> Guarantees(SystemOptions options) => [Promise.UniqueIds];

    protected override Func<Prng, Operation> Draw(SystemOptions options) => static _ => new GenerateId();

    protected internal override JsonObject Ask(Operation operation) => new() { ["type"] = "generate" };

    protected internal override OperationResult Read(Operation operation, JsonObject body) =>
        new GeneratedId(Json.Plain(Field(body, "id")));
}
