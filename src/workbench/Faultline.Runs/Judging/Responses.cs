using System.Text.RegularExpressions;

namespace Faultline.Workbench.Judging;

/// <summary>Tells an operation that got a response from one that met an outage.</summary>
/// <remarks>
/// A correct "no" is a response: a lock is taken, a comparison fails, a queue is empty. A client prints it as
/// <c>fail</c>, as it does a refused connection, so the function and the error must decide.
/// </remarks>
internal sealed partial class Responses
{
    /// <summary>
    /// The number of items that each queue must have, by its key, and when it last may have had none.
    /// </summary>
    private readonly Dictionary<string, (int Least, TimeSpan EmptyAt)> _queues = [];

    /// <summary>Takes the end of an operation.</summary>
    /// <param name="end">The line with its outcome.</param>
    /// <param name="asked">The end of its client's previous operation of this function.</param>
    public bool IsResponse(OperationLine end, TimeSpan asked)
    {
        var takes = end.Function is "dequeue" or "pop" or "delete-min";
        var (least, emptyAt) = _queues.GetValueOrDefault(end.Key);
        var before = least;
        if (end is { Type: "ok", Function: "enqueue" or "push" or "insert" }) least++;
        if (takes && (end.Type == "info" || end is { Type: "ok", HasValue: true })) least--;
        if (end is { Function: "drain", Type: not "fail" }) least = 0;
        if (least != before) _queues[end.Key] = (least, emptyAt = Math.Min(least, before) <= 0 ? end.Time : emptyAt);
        if (end.Type != "fail") return end.Type == "ok";
        return end.Function switch
        {
            "read" or "get" => Absent.IsMatch(end.Error),
            "write" or "put" or "add" or "append" or "enqueue" or "push" or "insert" or "increment" => false,
            _ => !Outage.IsMatch(end.Error) && (!takes || least <= 0 || emptyAt > asked),
        };
    }

    [GeneratedRegex(@"(?i)not.?found|no.such.key|not.exist|\b404\b")]
    private static partial Regex Absent { get; }

    [GeneratedRegex(
        @"(?i)refused|reset|time.?out|timed.out|deadline|unavailable|unreachable|no.route|broken.pipe|closed"
        + @"|connect|\beof\b|\b5\d\d\b|leader|primary|master|read.?only|quorum|internal")]
    private static partial Regex Outage { get; }
}

/// <summary>The beginning or the end of an operation, as a client has printed it.</summary>
/// <param name="Client">The client.</param>
/// <param name="Process">Its process in the history.</param>
/// <param name="Time">The virtual time.</param>
/// <param name="Type"><c>invoke</c>, <c>ok</c>, <c>fail</c> or <c>info</c>.</param>
/// <param name="Function">The field <c>f</c>.</param>
internal sealed record OperationLine(NodeId Client, int Process, TimeSpan Time, string Type, string Function)
{
    /// <summary>Gets the key of its object; empty for none.</summary>
    public string Key { get; init; } = "";

    /// <summary>Gets whether it has a value other than null.</summary>
    public bool HasValue { get; init; }

    /// <summary>Gets its error; empty for none.</summary>
    public string Error { get; init; } = "";
}
