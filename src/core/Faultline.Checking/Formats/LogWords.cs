using Faultline.Model.Operations;

namespace Faultline.Checking.Formats;

/// <summary>Parses operations on logs with offsets, as Jepsen's kafka workload writes them.</summary>
/// <remarks>
/// An invocation is <c>[[:send k v] [:poll]]</c>, and its completion <c>[[:send k [offset v]] [:poll {k [[offset v] ...]}]]</c>.
/// <c>assign</c> and <c>subscribe</c> name the logs to poll.
/// </remarks>
internal static class LogWords
{
    /// <summary>Whether an operation of a kafka test neither sends nor polls: a client that crashes, or a look at the partitions.</summary>
    public static bool HasNoRecords(string? name) => name is "crash" or "debug-topic-partitions";

    public static Operation OperationOf(OperationCall call)
    {
        if (call.Name is "assign" or "subscribe")
        {
            return new LogAssign([.. (call.Value?.Items ?? []).Select(static log => log.ToString())])
            {
                IsSubscription = call.Name == "subscribe",
            };
        }

        var (sent, _) = RecordsOf(call);
        return new LogAccess([.. sent.Select(static record => record with { Offset = null })],
            StepsOf(call).Any(static step => step.Items[0].Name is "poll"));
    }

    public static OperationResult ResultOf(OperationCall call, Operation asked, int line)
    {
        if (asked is not LogAccess access) return Done.Instance;
        var (sent, polled) = RecordsOf(call);
        var logs = access.Sends.Select(static record => record.Log).ToHashSet();
        return sent.TrueForAll(record => logs.Contains(record.Log))
            ? new LogRecords(sent, polled)
            : throw call.Wrong($"this completion sends to another log than its invocation in line {line}: "
                + "give each client a process of its own");
    }

    private static (List<LogRecord> Sent, List<LogRecord> Polled) RecordsOf(OperationCall call)
    {
        var (sent, polled) = (new List<LogRecord>(), new List<LogRecord>());
        foreach (var step in StepsOf(call))
        {
            if (step.Items is [{ Name: "send" }, var log, var record]) sent.Add(RecordOf(log, record.Untagged));
            else if (step.Items[0].Name is "poll") AddPolled(step.Items.ElementAtOrDefault(1)?.Untagged);
            else throw Wrong(call, step);
        }

        return (sent, polled);

        void AddPolled(Form? found)
        {
            if (found is not { Kind: FormKind.Map }) return;
            for (var i = 0; i < found.Items.Count; i += 2)
                foreach (var record in found.Items[i + 1].Untagged.Items)
                    polled.Add(RecordOf(found.Items[i], record.Untagged));
        }
    }

    private static LogRecord RecordOf(Form log, Form record) => record is { IsSequence: true, Items: [var offset, var value] }
        ? new LogRecord(log.ToString(), offset.Kind == FormKind.Integer ? offset.Integer : null, value.ToString())
        : new LogRecord(log.ToString(), null, record.ToString());

    private static IEnumerable<Form> StepsOf(OperationCall call)
    {
        if (call.Value is null && call.Name is "poll") return [];
        if (call.Value is not { IsSequence: true } value) throw Wrong(call, call.Map);
        return value.Items.Select(step => step.Untagged is { IsSequence: true, Items.Count: > 0 } one ? one : throw Wrong(call, step));
    }

    private static HistoryFormatException Wrong(OperationCall call, Form step) =>
        call.Wrong($"{Quote.Of(step.ToString())} is not a valid step on a log: write [:send log value] or [:poll]");
}
