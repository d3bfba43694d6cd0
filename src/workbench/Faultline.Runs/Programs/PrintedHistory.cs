using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Faultline.Checking.Formats;
using Faultline.Model.Operations;
using Faultline.Programs;
using Faultline.Programs.BuiltIn;
using Faultline.Simulation.Clients;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Programs;

/// <summary>Joins the operations that client programs print into one history.</summary>
/// <param name="cluster">The programs.</param>
/// <param name="liveness">Is told of each operation of the workload.</param>
/// <param name="finalReads">Is told of each read.</param>
internal sealed partial class PrintedHistory(BoundCluster cluster, Liveness liveness, FinalReads finalReads)
{
    private const int MaxShown = 200;

    private static readonly JsonDocumentOptions Limited =
        new() { AllowDuplicateProperties = false, MaxDepth = InputLimits.ValueDepth };

    /// <summary>The lines. Those of a final read have its target, because a later one replaces them.</summary>
    private readonly List<(string Text, int? Target)> _history = [];

    private readonly List<ScriptedOperation> _invocations = [];

    /// <summary>The number of each process. Modulo the number of clients, it is that of its client, less one.</summary>
    private readonly Dictionary<(NodeId Host, int Start, string? Process), int> _processes = [];

    private readonly int[] _nextProcess = [.. Enumerable.Range(0, cluster.Programs.Clients.Count)];

    private readonly List<string> _acknowledged = [];

    private long _lines;
    private string _error = "";

    /// <summary>Faultline's own format if the first operation has an object <c>op</c>; else null.</summary>
    private string? _format;

    /// <summary>
    /// Whether a read has come with a value, even with null. Otherwise clients leave their values out.
    /// </summary>
    private bool _tellsValues;

    /// <summary>
    /// The operations of the workload as steps of a <see cref="ClientScript"/>, named by <c>step</c> or <c>f</c>.
    /// </summary>
    public IReadOnlyList<ScriptedOperation> Invocations => _invocations;

    /// <summary>The number of operations of the workload that have succeeded, for each <c>f</c>.</summary>
    public SortedDictionary<string, long> Successes { get; } = new(StringComparer.Ordinal);

    /// <summary>The number of lines that only look like operations, and went to the log as the file allows.</summary>
    public int SkippedLines { get; private set; }

    /// <summary>An element that a read has returned twice, as the file allows; null for none.</summary>
    public string? Duplicate { get; private set; }

    /// <summary>The end of a sentence that quotes the last error of an operation; empty if there is none.</summary>
    public string LastError => Quote(_error);

    /// <summary>Gets the end of a sentence that quotes an error; empty if that is empty.</summary>
    public static string Quote(string error) =>
        error is "" ? "" : $"; the last error is \"{Printable.Line(Shown(error))}\"";

    /// <summary>Gets the <c>f</c> of each operation that has succeeded since the last call.</summary>
    public string[] TakeAcknowledged()
    {
        string[] functions = [.. _acknowledged];
        _acknowledged.Clear();
        return functions;
    }

    /// <summary>Reads the operations so far.</summary>
    /// <param name="system">The name of the system, for messages.</param>
    /// <param name="withFinalReads">Whether the last final read of each target is among them.</param>
    /// <exception cref="BadInputException">Clients print what is no history.</exception>
    public History Read(string system, bool withFinalReads = true)
    {
        var lines = _history.FindAll(line => withFinalReads || line.Target is null);
        if (lines.Count == 0) return History.Empty;
        try
        {
            using var text = new StringReader(string.Concat(lines.Select(static line => line.Text + '\n')));
            return new History(
                [.. HistoryFile.Read(text, _format, cluster.Spec.Model?.Text).History.Entries.Select(Settle)]);
        }
        catch (HistoryFormatException error)
        {
            var line = error.Line > 0 ? lines[error.Line - 1].Text : "";
            throw new BadInputException(
                $"the clients of {system} print what is no history: {error.Message}: {line}", error);
        }
    }

    /// <summary>Gets whether a line is meant as an operation.</summary>
    /// <param name="line">The line.</param>
    /// <param name="isUnfinished">Whether it has no line end. Its program may have been killed in the middle.</param>
    public bool IsOperation(string line, bool isUnfinished)
    {
        if (!line.AsSpan().TrimStart().StartsWith('{')) return false;

        // An operation past a limit must be refused. In the log, it would be missing from the history without a word.
        var reader = new Utf8JsonReader(Encoding.UTF8.GetBytes(line),
            new JsonReaderOptions { MaxDepth = int.MaxValue });
        var (hasType, hasFunction) = (false, false);
        try
        {
            while (reader.Read())
            {
                if (reader is not { TokenType: JsonTokenType.PropertyName, CurrentDepth: 1 }) continue;
                hasType |= reader.ValueTextEquals("type"u8);
                hasFunction |= reader.ValueTextEquals("f"u8);
            }
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            if (!MayBeCut(line)) return !isUnfinished && Type().IsMatch(line) && IsRefused();
        }

        return hasType && (hasFunction || (Invocation().IsMatch(line) && IsRefused()));
    }

    /// <summary>Adds an operation.</summary>
    /// <param name="output">Who has printed it, and when.</param>
    /// <param name="line">The operation.</param>
    /// <param name="invoked">The processes that have begun an operation in the same write.</param>
    /// <exception cref="BadInputException">It cannot be read, or it comes too late.</exception>
    public void Add(ProgramOutput output, string line, HashSet<int> invoked)
    {
        var (client, time) = (output.Host, output.Time);
        var operation = ReadOperation(client, line);
        var key = (client, output.Start, operation["process"]?.ToString());
        if (!_processes.TryGetValue(key, out var process))
        {
            ref var next = ref _nextProcess[-client.Number - 1];
            _processes[key] = process = next;
            next += _nextProcess.Length;
        }

        var step = new OperationLine(client, process, time, $"{operation["type"]}", $"{operation["f"]}")
        {
            Key = $"{operation["key"]}",
            HasValue = operation["value"] is not null,
            Error = $"{operation["error"]}",
        };
        if (step.Type == "invoke")
        {
            invoked.Add(process);
        }
        else if (invoked.Contains(process))
        {
            throw new BadInputException(
                $"{client} prints its operations late, so that their order is lost: flush the output after each line, "
                + "as with `fflush(stdout)` or `print(..., flush=True)`");
        }

        // What has no answer may still take effect, so its process must not go on.
        if (step.Type == "info") _processes.Remove(key);
        operation["process"] = process;
        Add(step, operation);
    }

    private void Add(OperationLine step, JsonObject operation)
    {
        // A read outside the workload that is no final one only shows that reading works.
        var (mark, time) = (cluster.ReadTargets.Count > 0 ? operation[Operations.Mark] : null, step.Time);
        int? target = mark is JsonValue place && place.TryGetValue(out int number) ? number : null;
        if (step is { Function: "read", Type: not "invoke" })
        {
            _tellsValues |= step.Type == "ok" && operation.ContainsKey("value");
            var value =
                operation["value"] is JsonArray all ? Figures.Count(all.Count, "element") : $"{operation["value"]}";
            finalReads.Add(step, step.Type == "ok" ? value : null, target);
        }

        if (mark is null)
        {
            liveness.Add(step);
            var (name, seed) = ($"{operation["step"] ?? operation["f"]}", $"{operation["seed"]}");
            if (step.Type == "invoke") _invocations.Add(ClientScript.Step(time, step.Client, name, seed));
            if (step.Type == "ok") Acknowledge(step.Function);
        }

        if (mark is not null && target is null) return;
        if (step.Error is not "") _error = step.Error;
        if (_history.Count == 0 && operation["op"] is JsonObject) _format = "faultline";
        operation["time"] = _format is null ? time.Ticks * 100 : (decimal)time.Ticks / TimeSpan.TicksPerSecond;
        if (_format is not null) (operation["index"], operation["reason"]) = (_lines++, operation["error"]?.ToString());
        _history.Add((operation.ToJsonString(), target));

        // The reader does one thing at a time, so the last two lines of the target are this read.
        if (target is null || step.Type != "ok") return;
        var own = _history.FindAll(line => line.Target == target)[^2..];
        _history.RemoveAll(line => line.Target == target && !own.Contains(line));
    }

    private void Acknowledge(string function)
    {
        _acknowledged.Add(function);
        Successes[function] = Successes.GetValueOrDefault(function) + 1;
    }

    /// <summary>Names the client of an operation, and gives its result the meaning that it has in a run.</summary>
    private HistoryEntry Settle(HistoryEntry entry)
    {
        entry = entry.Named(cluster.NameOf(NodeId.Client((entry.Process % _nextProcess.Length) + 1)));
        var operation = KeyedOperation.WithoutKey(entry.Operation);

        // In a recorded history, a read of null may be one whose value is missing. A running client has found nothing.
        if (_tellsValues && entry is { IsAnswered: true, Result: null } && NothingFor(operation) is { } nothing)
            (entry.Outcome, entry.Result, entry.Reason) = (OperationOutcome.Ok, nothing, null);
        if (operation is SetRead && entry.Result is Elements { Values: var all }
            && cluster.Spec.Allowed.Has(Allowances.Duplicates))
        {
            Duplicate ??= all.CountBy(static one => one).FirstOrDefault(static same => same.Value > 1).Key;
            entry.Result = new Elements([.. all.Distinct()]);
        }

        return entry;
    }

    private static OperationResult? NothingFor(Operation read) => read switch
    {
        RegisterRead => new RegisterResult(true, null),
        KvGet => new KvResult(true, null),
        SetRead => new Elements([]),
        CounterRead => new CounterValue(0),
        _ => null,
    };

    /// <summary>
    /// Gets whether a line that only looks like an operation is bad input. Otherwise it counts the line.
    /// </summary>
    private bool IsRefused()
    {
        var isAllowed = cluster.Spec.Allowed.Has(Allowances.BadLines);
        if (isAllowed) SkippedLines++;
        return !isAllowed;
    }

    private static JsonObject ReadOperation(NodeId client, string line)
    {
        try
        {
            // Only writing shows half a character.
            var operation = JsonNode.Parse(line, documentOptions: Limited)!.AsObject();
            _ = operation.ToJsonString();
            return operation["type"] is null ? throw new JsonException("Its type is null.")
                : operation.ContainsKey("f") ? operation
                : throw new JsonException("It has no field f.");
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            var reason = MayBeCut(line)
                ? $"it is longer than {Figures.Bytes(InputLimits.PrintedLineBytes)}"
                : error.Message.Split(" LineNumber:")[0].TrimEnd('.');
            throw new BadInputException(
                $"{client} prints an operation that cannot be read ({reason}): {Shown(line)}", error);
        }
    }

    /// <summary>Longer lines come from <see cref="OutputLines"/> in parts.</summary>
    private static bool MayBeCut(string line) => Encoding.UTF8.GetByteCount(line) > InputLimits.PrintedLineBytes;

    private static string Shown(string text) => text.Length > MaxShown ? text[..MaxShown] + "..." : text;

    /// <summary>The type and the function of an operation, with any quotes or none.</summary>
    [GeneratedRegex("""^(?=.*\btype["':\s]+(invoke|ok|fail|info)\b).*[{,\s]["':]?f["':\s]""")]
    private static partial Regex Type();

    [GeneratedRegex("\"type\"\\s*:\\s*\"invoke\"")]
    private static partial Regex Invocation();
}
