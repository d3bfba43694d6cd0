using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Faultline.Programs;
using Faultline.Simulation.Clients;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Programs;

/// <summary>Joins the operations that client programs print into one history.</summary>
/// <param name="clients">The number of clients.</param>
/// <param name="liveness">Is told of each operation.</param>
internal sealed partial class PrintedHistory(int clients, Liveness liveness)
{
    private const int MaxShown = 200;

    private static readonly JsonDocumentOptions Limited =
        new() { AllowDuplicateProperties = false, MaxDepth = InputLimits.ValueDepth };

    private readonly StringBuilder _history = new();
    private readonly List<ScriptedOperation> _invocations = [];

    /// <summary>The number of each process. Modulo the number of clients, it is that of its client, less one.</summary>
    private readonly Dictionary<(NodeId Host, int Start, string? Process), int> _processes = [];

    private readonly int[] _nextProcess = [.. Enumerable.Range(0, clients)];

    private long _lines;

    /// <summary>The operations of all clients, one per line, in the order in which they happened.</summary>
    public string Text => _history.ToString();

    /// <summary>
    /// The format of <see cref="Text"/>: Faultline's own if the first operation has an object <c>op</c>; else null.
    /// </summary>
    public string? Format { get; private set; }

    /// <summary>The same as steps of a <see cref="ClientScript"/>, named by <c>step</c> or <c>f</c>.</summary>
    public IReadOnlyList<ScriptedOperation> Invocations => _invocations;

    public Liveness Liveness => liveness;

    /// <summary>Whether a line that only looks like an operation goes to the log.</summary>
    public bool SkipsBadLines { get; init; }

    /// <summary>The end of a sentence that quotes the last error of an operation; empty if there is none.</summary>
    public string LastError { get; private set; } = "";

    /// <summary>Gets whether a line is meant as an operation.</summary>
    public bool IsOperation(string line)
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
            if (!MayBeCut(line)) return !SkipsBadLines && Type().IsMatch(line);
        }

        return hasType && (hasFunction || (!SkipsBadLines && Invocation().IsMatch(line)));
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
            next += clients;
        }

        var type = operation["type"]!.ToString();
        if (type == "invoke")
        {
            invoked.Add(process);
            _invocations.Add(
                ClientScript.Step(time, client, $"{operation["step"] ?? operation["f"]}", $"{operation["seed"]}"));
        }
        else if (invoked.Contains(process))
        {
            throw new BadInputException(
                $"{client} prints its operations late, so that their order is lost: flush the output after each line, "
                + "as with `fflush(stdout)` or `print(..., flush=True)`");
        }

        liveness.Add(client, process, time, type, $"{operation["f"]}");
        if (operation["error"] is { } error) LastError = $"; the last error is \"{Printable.Line(Shown($"{error}"))}\"";

        // What has no answer may still take effect, so its process must not go on.
        if (type == "info") _processes.Remove(key);
        operation["process"] = process;
        if (_history.Length == 0 && operation["op"] is JsonObject) Format = "faultline";
        operation["time"] = Format is null ? time.Ticks * 100 : (decimal)time.Ticks / TimeSpan.TicksPerSecond;
        if (Format is not null) (operation["index"], operation["reason"]) = (_lines++, operation["error"]?.ToString());
        _history.Append(operation.ToJsonString()).Append('\n');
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
