using System.Text;
using System.Text.Json.Nodes;
using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Labs;

/// <summary>A store on one node. Values span several sectors, and histories have only their short names.</summary>
internal sealed class CheckpointWorkload : StoreWorkload
{
    private const int Shortest = 1_000, Longest = 2_000;
    private const string Letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

    public override string Name => "lab-checkpoint";

    protected override IEnumerable<LabRule> Safety => [Linearizable];

    protected internal override JsonObject Ask(Operation operation) =>
        base.Ask(operation is KvPut put ? put with { Value = ValueNamed(put.Value) } : operation);

    protected internal override OperationResult Read(Operation operation, JsonObject body)
    {
        if (base.Read(operation, body) is not KvResult { Value: { } value }) return KvResult.Done;
        var name = value.Split('-')[0];
        return new KvResult(true, value == ValueNamed(name) ? name : $"a damaged value of {value.Length} characters");
    }

    private static string ValueNamed(string name)
    {
        var random = new Prng(StableHash.Of(name));
        var length = Shortest + random.Below(Longest - Shortest);
        var value = new StringBuilder(name).Append('-');
        while (value.Length < length) value.Append(Letters[random.Below(Letters.Length)]);
        return value.ToString();
    }
}
