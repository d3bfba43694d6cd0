using System.Globalization;
using Faultline.Diagrams.Text;
using Faultline.Model.Operations;

namespace Faultline.Reports.Promises;

/// <summary>The words on the bars of operations.</summary>
/// <param name="operations">All operations of the drawing.</param>
/// <param name="servers">The node that responded to each operation, where that is known.</param>
internal sealed class OperationLabels(
    IReadOnlyList<HistoryEntry> operations, IReadOnlyDictionary<HistoryEntry, string> servers)
{
    private const int MaxRequest = 34, MaxResponse = 34, MaxName = 20;

    /// <summary>Formats a time, such as <c>13.095 s</c>. It rounds down, as the tables of the report do.</summary>
    public static string Seconds(TimeSpan time) =>
        (time.Ticks / TimeSpan.TicksPerMillisecond / 1000m).ToString("0.000", CultureInfo.InvariantCulture) + " s";

    /// <summary>Shortens a text to one line of at most a length.</summary>
    public static string Cut(string text, int length)
    {
        var line = Printable.Line(text);
        if (line.Length <= length) return line;
        return line[..(length - (char.IsHighSurrogate(line[length - 2]) ? 2 : 1))] + "…";
    }

    /// <summary>The client of an operation: <c>c3</c> also for its later processes, such as <c>c3.2</c>.</summary>
    public static string ClientOf(HistoryEntry entry) =>
        entry.Who.Split('.') is [['c', >= '0' and <= '9', ..] client, _] ? client : entry.Who;

    /// <summary>The name of a client or a node, short enough for the drawing.</summary>
    public static string Name(string name) => Cut(name, MaxName);

    /// <summary>The request with the values of its response, such as <c>get k1 → 4</c>.</summary>
    public string Values(HistoryEntry entry) => (OperationWords.Outcome(entry), entry.Result) switch
    {
        (OperationOutcome.Info, _) => $"{Request(entry)} → unknown",
        (OperationOutcome.Ok, TransactionResult) => Cut(entry.Answer, MaxRequest + MaxResponse),
        (OperationOutcome.Ok, Elements found) when entry.Answer.Length > MaxResponse =>
            $"{Request(entry)} → {Summary(found)}",
        _ when IsAcknowledgement(entry) => Request(entry),
        _ => $"{Request(entry)} → {Cut(entry.Answer, MaxResponse)}",
    };

    /// <summary>Who responded and when, such as <c>acknowledged by n1 at 13.095 s</c>.</summary>
    public string Response(HistoryEntry entry)
    {
        if (!OperationAxis.Ends(entry)) return $"sent at {Seconds(entry.Invoked.Time)}";
        var (what, by) = IsAcknowledgement(entry) ? ("acknowledged", "by") : ("response", "from");
        var server = ServerOf(entry) is { } name ? $" {by} {name}" : "";
        return $"{what}{server} at {Seconds(entry.Completed.Time)}";
    }

    /// <summary>The node that responded; null if that is unknown.</summary>
    public string? ServerOf(HistoryEntry entry) =>
        OperationAxis.Ends(entry) && servers.TryGetValue(entry, out var name) ? Name(name) : null;

    private static bool IsAcknowledgement(HistoryEntry entry) =>
        entry.Outcome == OperationOutcome.Ok && (entry.Result is null || entry.Answer == "done")
        && entry.Result is not (KvResult { Value: not null } or RegisterResult { Value: not null } or Taken);

    private static string Request(HistoryEntry entry) => Cut(entry.Operation.ToString()!, MaxRequest);

    /// <summary>Says of a large set what matters: whether it has the element that the other operations add.</summary>
    private string Summary(Elements found)
    {
        var count = Figures.Count(found.Values.Count, "element");
        var added = operations.Select(static entry => KeyedOperation.WithoutKey(entry.Operation))
            .OfType<SetAdd>().Select(static add => add.Value).Distinct().ToList();
        if (added is not [var value]) return count;
        return found.Values.Count(element => element == value) switch
        {
            0 => $"{count}, without {Name(value)}",
            1 => $"{count}, with {Name(value)}",
            var times => $"{count}, {Name(value)} {Figures.Count(times)} times",
        };
    }
}
