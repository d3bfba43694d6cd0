using System.Text.Json.Nodes;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Workloads;

/// <summary>Asks a program to send a text back.</summary>
/// <param name="Text">The text.</param>
public sealed record Echo(string Text) : Operation
{
    public override string ToString() => $"echo {Text}";
}

/// <summary>The text that a program has sent back.</summary>
/// <param name="Text">The text.</param>
public sealed record Echoed(string Text) : OperationResult
{
    public override string ToString() => Text;
}

/// <summary>Programs send back what they get.</summary>
internal sealed class EchoWorkload : MaelstromWorkload
{
    private const int Texts = 128;

    public override string Name => "echo";

    public override IReadOnlyList<Promise> Guarantees(SystemOptions options) =>
        [CheckedPromise.Create("same-text", "every answer has the text of its request", Check)];

    protected override Func<Prng, Operation> Draw(SystemOptions options) => static random => new Echo($"Please echo {random.Below(Texts)}");

    protected internal override JsonObject Ask(Operation operation) => new() { ["type"] = "echo", ["echo"] = ((Echo)operation).Text };

    protected internal override OperationResult Read(Operation operation, JsonObject body) => new Echoed(Json.Plain(Field(body, "echo")));

    private static CheckResult Check(History history)
    {
        var answered = history.Entries.Where(static entry => entry.Result is Echoed).ToList();
        if (answered.Find(static entry => ((Echoed)entry.Result!).Text != ((Echo)entry.Operation).Text) is { } other)
            return new CheckResult(Verdict.Broken, $"\"{((Echo)other.Operation).Text}\" came back as \"{other.Result}\"", other);
        return answered.Count == 0
            ? new CheckResult(Verdict.Undecided, "no request was answered")
            : new CheckResult(Verdict.Held, $"{answered.Count} texts came back as they were");
    }
}
