using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Faultline.Simulation.Clients;

namespace Faultline.Workbench.Programs;

/// <summary>Joins the operations that client programs print into one history.</summary>
/// <param name="clients">The number of clients.</param>
internal sealed class PrintedHistory(int clients)
{
    private const int MaxShown = 200;

    private static readonly JsonDocumentOptions Limited =
        new() { AllowDuplicateProperties = false, MaxDepth = InputLimits.ValueDepth };

    private readonly StringBuilder _history = new();
    private readonly List<ScriptedOperation> _invocations = [];

    /// <summary>The number of each process. Modulo the number of clients, it is that of its client, less one.</summary>
    private readonly Dictionary<(string Host, string? Process), int> _processes = [];

    private readonly int[] _nextProcess = [.. Enumerable.Range(0, clients)];

    /// <summary>The operations of all clients, one per line, in the order in which they happened.</summary>
    public string Text => _history.ToString();

    /// <summary>The same as steps of a <see cref="ClientScript"/>, named by <c>step</c> or <c>f</c>.</summary>
    public IReadOnlyList<ScriptedOperation> Invocations => _invocations;

    /// <summary>Gets whether a line is meant as an operation.</summary>
    public static bool IsOperation(string line)
    {
        if (!line.StartsWith('{')) return false;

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
            if (!MayBeCut(line)) return false;
        }

        return hasType && hasFunction;
    }

    /// <summary>Adds an operation.</summary>
    /// <param name="client">The client that has printed it.</param>
    /// <param name="time">The virtual time.</param>
    /// <param name="line">The operation.</param>
    /// <param name="invoked">The processes that have begun an operation in the same write.</param>
    /// <exception cref="BadInputException">It cannot be read, or it comes too late.</exception>
    public void Add(NodeId client, TimeSpan time, string line, HashSet<int> invoked)
    {
        var operation = ReadOperation(client, line);
        var key = (client.ToString(), operation["process"]?.ToString());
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
            _invocations.Add(ClientScript.Step(time, client, $"{operation["step"] ?? operation["f"]}"));
        }
        else if (invoked.Contains(process))
        {
            throw new BadInputException(
                $"{client} prints its operations late, so that their order is lost: flush the output after each line, "
                + "as with `fflush(stdout)` or `print(..., flush=True)`");
        }

        // What has no answer may still take effect, so its process must not go on.
        if (type == "info") _processes.Remove(key);
        operation["process"] = process;
        operation["time"] = time.Ticks * 100;
        _history.Append(operation.ToJsonString()).Append('\n');
    }

    private static JsonObject ReadOperation(NodeId client, string line)
    {
        try
        {
            // Only writing shows half a character.
            var operation = JsonNode.Parse(line, documentOptions: Limited)!.AsObject();
            _ = operation.ToJsonString();
            return operation["type"] is not null ? operation : throw new JsonException("Its type is null.");
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            var reason = MayBeCut(line)
                ? $"it is longer than {Figures.Bytes(InputLimits.PrintedLineBytes)}"
                : error.Message.TrimEnd('.');
            var shown = line.Length > MaxShown ? line[..MaxShown] + "..." : line;
            throw new BadInputException($"{client} prints an operation that cannot be read ({reason}): {shown}", error);
        }
    }

    /// <summary>Longer lines come from <see cref="Faultline.Programs.OutputLines"/> in parts.</summary>
    private static bool MayBeCut(string line) => Encoding.UTF8.GetByteCount(line) > InputLimits.PrintedLineBytes;
}
