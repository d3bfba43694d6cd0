using System.Text.Json.Nodes;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;
using Faultline.Simulation.Clients;

namespace Faultline.Maelstrom.Workloads;

/// <summary>What clients ask of the programs, how they ask it, and what must be true of the answers.</summary>
internal abstract class MaelstromWorkload
{
    /// <summary>The time in which everybody must have learned what clients did.</summary>
    protected static readonly TimeSpan TimeToSettle = TimeSpan.FromSeconds(10);

    private const int MaxKeys = 10_000;

    /// <summary>All workloads.</summary>
    public static IReadOnlyList<MaelstromWorkload> All { get; } =
    [
        new EchoWorkload(), new UniqueIdsWorkload(), new SetWorkload(isBroadcast: true), new SetWorkload(isBroadcast: false),
        new CounterWorkload(mayFall: false), new CounterWorkload(mayFall: true), new KeyWorkload(), new LogWorkload(),
        new TransactionWorkload(appends: true), new TransactionWorkload(appends: false),
    ];

    /// <summary>The name, such as <c>broadcast</c>.</summary>
    public abstract string Name { get; }

    /// <summary>What each client asks once at the end, when everybody should know everything; null for nothing.</summary>
    public virtual Operation? Last => null;

    /// <summary>The time before that in which clients ask nothing.</summary>
    public TimeSpan Settling => Last is null ? TimeSpan.Zero : TimeToSettle;

    /// <summary>What must be true.</summary>
    public abstract IReadOnlyList<Promise> Guarantees(SystemOptions options);

    /// <summary>Creates the operations of the clients.</summary>
    public Workload Create(SystemOptions options) => new Drawn(this, Draw(options));

    /// <summary>Starts to speak for a client.</summary>
    public virtual ClientTalk Talk(SystemOptions options) => new(this);

    /// <summary>Starts to draw operations.</summary>
    protected abstract Func<Prng, Operation> Draw(SystemOptions options);

    /// <summary>Gets the body of the request for an operation.</summary>
    protected internal virtual JsonObject Ask(Operation operation) =>
        throw new InvalidOperationException($"{Name} has no operation {operation}");

    /// <summary>Reads an answer.</summary>
    /// <exception cref="FormatException">The answer is not what the protocol says.</exception>
    protected internal virtual OperationResult Read(Operation operation, JsonObject body) => Done.Instance;

    /// <summary>Reads an error that is an ordinary answer to an operation; null if it is none.</summary>
    protected internal virtual OperationResult? ReadError(Operation operation, long code) => null;

    /// <summary>Creates a guarantee of what clients read long after the last change and the last fault.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="statement">What it says.</param>
    /// <param name="check">Checks a history, with the late reads in it: at least one.</param>
    protected CheckedPromise Eventually(string name, string statement, Func<History, IReadOnlyList<HistoryEntry>, CheckResult> check) =>
        new(name, statement, TimeToSettle, times => CheckedPromise.Create(name, statement, history =>
        {
            var changes = history.Entries.Where(entry => entry.Operation != Last && entry.Outcome != OperationOutcome.Fail);
            var changed = changes.Select(static entry => entry.Invoked.Time).Append(times.Healed).Max();
            List<HistoryEntry> After(TimeSpan time) =>
                [.. history.Entries.Where(
                    entry => entry.Outcome == OperationOutcome.Ok && entry.Invoked.Time > changed + time)];

            // Earlier reads count only in a run that has no later ones, such as a shrunk run.
            var reads = After(TimeToSettle) is [_, ..] late ? late : After(TimeToSettle / 2);
            return reads.Count > 0
                ? check(history, reads)
                : new CheckResult(Verdict.Undecided, "nobody has read long enough after the last addition and the last fault");
        }).Start());

    /// <summary>Gets the number of keys that clients use at a time.</summary>
    protected static int KeysOf(SystemOptions options, int usual) =>
        options.Number(MaelstromSystem.Keys, 0, MaxKeys) is > 0 and var keys ? keys : usual;

    /// <summary>Gets a field that an answer must have.</summary>
    protected static JsonNode? Field(JsonObject body, string name) => body.TryGetPropertyValue(name, out var value)
        ? value
        : throw new FormatException($"it has no field \"{name}\"");

    /// <summary>Gets a field that must be a list. As in the original, null is an empty one: Go writes it so.</summary>
    protected static JsonArray List(JsonObject body, string name) =>
        (Field(body, name) ?? new JsonArray()) as JsonArray
            ?? throw new FormatException($"its field \"{name}\" must be a list");

    /// <summary>Gets a field that must be an object.</summary>
    protected static JsonObject Map(JsonObject body, string name) =>
        Field(body, name) as JsonObject ?? throw new FormatException($"its field \"{name}\" must be an object");

    /// <summary>Gets a field that must be a whole number.</summary>
    protected static long Number(JsonObject body, string name) =>
        Json.Number(Field(body, name)) ?? throw new FormatException($"its field \"{name}\" must be a whole number");

    private sealed class Drawn(MaelstromWorkload workload, Func<Prng, Operation> next) : ClosedWorkload
    {
        public override TimeSpan Settling => workload.Settling;

        public override Operation? LastOperation(int client) => workload.Last;

        public override Operation NextOperation(int client, Prng random) => next(random);
    }
}

/// <summary>The requests and answers of one client for its operations, one after another.</summary>
/// <param name="workload">The workload.</param>
internal class ClientTalk(MaelstromWorkload workload)
{
    /// <summary>Gets the first request for an operation.</summary>
    public virtual JsonObject Begin(Operation operation) => workload.Ask(operation);

    /// <summary>Takes an answer.</summary>
    /// <returns>The result, or the next request that the operation needs.</returns>
    /// <exception cref="FormatException">The answer is not what the protocol says.</exception>
    public virtual (OperationResult? Result, JsonObject? Next) Take(Operation operation, JsonObject body) =>
        (workload.Read(operation, body), null);
}
