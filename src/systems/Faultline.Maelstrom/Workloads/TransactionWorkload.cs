using System.Globalization;
using System.Text.Json.Nodes;
using Faultline.Checking.Transactions;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Workloads;

/// <summary>Programs execute transactions.</summary>
/// <param name="appends">Whether these append to lists instead of setting single values.</param>
internal sealed class TransactionWorkload(bool appends) : MaelstromWorkload
{
    public override string Name => appends ? "txn-list-append" : "txn-rw-register";

    public override IReadOnlyList<Promise> Guarantees(SystemOptions options) =>
    [
        .. options[MaelstromSystem.Isolation].Split(',').Select(static name =>
        {
            var level = LevelOf(name);
            return CheckedPromise.Create(
                name, $"transactions are {name}",
                history => TransactionChecker.Check(history, new TransactionOptions { Level = level }).Result);
        }),
    ];

    protected override Func<Prng, Operation> Draw(SystemOptions options)
    {
        // A key is replaced by a new one after some writes, so that lists stay short.
        var count = KeysOf(options, usual: 10);
        var (keys, writes, fresh) = (Enumerable.Range(0, count).ToArray(), new int[count], count);
        var (maxSteps, maxWrites) =
            (options.Number(MaelstromSystem.TransactionLength, 1, 1_000), options.Number(MaelstromSystem.WritesPerKey, 1));
        return random => new Transaction(
        [
            .. Enumerable.Range(0, 1 + random.Below(maxSteps)).Select(_ =>
            {
                var place = Math.Min(random.Below(count), random.Below(count));
                var key = keys[place].ToString(CultureInfo.InvariantCulture);
                if (random.Below(2) == 0) return new TransactionStep(StepKind.Read, key);
                var value = ++writes[place];
                if (value == maxWrites) (keys[place], writes[place]) = (fresh++, 0);
                return new TransactionStep(appends ? StepKind.Append : StepKind.Write, key, $"{value}");
            }),
        ]);
    }

    protected internal override JsonObject Ask(Operation operation) => new()
    {
        ["type"] = "txn",
        ["txn"] = new JsonArray([.. ((Transaction)operation).Steps.Select(step => new JsonArray(
            NameOf(step), JsonNode.Parse(step.Key), step.Value is { } value ? JsonNode.Parse(value) : null))]),
    };

    protected internal override OperationResult Read(Operation operation, JsonObject body)
    {
        var asked = ((Transaction)operation).Steps;
        var answered = List(body, "txn");
        if (answered.Count != asked.Count)
            throw new FormatException($"it has {answered.Count} operations, and the request had {asked.Count}");
        return new TransactionResult([.. asked.Zip(answered, (step, found) =>
        {
            if (found is not JsonArray { Count: 3 } triple || Json.Plain(triple[0]) != NameOf(step) || Json.Plain(triple[1]) != step.Key)
                throw new FormatException($"{Json.Text(found)} does not answer [\"{NameOf(step)}\", {step.Key}, ...]");
            if (step.Kind != StepKind.Read) return step;
            if (!appends) return step with { Value = triple[2] is { } value ? Json.Plain(value) : null };
            if (triple[2] is not (null or JsonArray)) throw new FormatException($"{Json.Text(triple[2])} must be a list");
            return step with { List = [.. (triple[2] as JsonArray ?? []).Select(Json.Plain)] };
        })]);
    }

    private static IsolationLevel LevelOf(string name) => MaelstromSystem.IsolationNames.Contains(name)
        ? IsolationLevels.All.First(level => IsolationLevels.NameOf(level) == name)
        : throw new ArgumentException(
            $"option {MaelstromSystem.Isolation} cannot be \"{name}\": it is one of {string.Join(", ", MaelstromSystem.IsolationNames)}");

    private static string NameOf(TransactionStep step) => step.Kind switch
    {
        StepKind.Read => "r",
        StepKind.Append => "append",
        _ => "w",
    };
}
