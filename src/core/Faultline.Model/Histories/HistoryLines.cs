using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Faultline.Model.Operations;

namespace Faultline.Model.Histories;

/// <summary>Writes the lines of <see cref="HistoryJson"/> as UTF-8, without an object or a string for each.</summary>
internal static class HistoryLines
{
    private const int PartBytes = 1 << 18;

    private static readonly JsonEncodedText Index = JsonEncodedText.Encode("index");
    private static readonly JsonEncodedText Time = JsonEncodedText.Encode("time");
    private static readonly JsonEncodedText Process = JsonEncodedText.Encode("process");
    private static readonly JsonEncodedText Type = JsonEncodedText.Encode("type");

    /// <summary>The lines in their order, in parts of whole lines. A part is valid until the next one is asked for.</summary>
    /// <param name="history">The history.</param>
    /// <param name="from">The lowest index of a line.</param>
    /// <param name="until">The index before which the lines end.</param>
    public static IEnumerable<ReadOnlyMemory<byte>> Of(
        History history, long from = long.MinValue, long until = long.MaxValue)
    {
        var operations = (JsonTypeInfo<Operation>)OperationTypes.Json.GetTypeInfo(typeof(Operation));
        var results = (JsonTypeInfo<OperationResult>)OperationTypes.Json.GetTypeInfo(typeof(OperationResult));
        var part = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(part, new JsonWriterOptions { SkipValidation = true });
        foreach (var (place, isCompletion) in InOrder(history, from, until))
        {
            if (isCompletion) WriteCompletion(json, history.Entries[place], results);
            else WriteInvocation(json, history.Entries[place], operations);
            json.Flush();
            json.Reset();
            part.Write("\n"u8);
            if (part.WrittenCount < PartBytes) continue;
            yield return part.WrittenMemory;
            part.ResetWrittenCount();
        }

        yield return part.WrittenMemory;
    }

    /// <summary>The invocations and completions, each with the place of its entry.</summary>
    private static IEnumerable<(int Place, bool IsCompletion)> InOrder(History history, long from, long until)
    {
        var indexes = new long[2 * history.Entries.Count];
        var lines = new int[indexes.Length];
        var count = 0;
        for (var place = 0; place < history.Entries.Count; place++)
        {
            var entry = history.Entries[place];
            var (invoked, completed) = (entry.Invoked.Index, entry.Completed.Index);
            if (invoked >= from && invoked < until) (indexes[count], lines[count++]) = (invoked, 2 * place);
            if (completed >= from && completed < until) (indexes[count], lines[count++]) = (completed, (2 * place) + 1);
        }

        Array.Sort(indexes, lines, 0, count);
        return lines.Take(count).Select(static line => (line / 2, line % 2 == 1));
    }

    private static void WriteInvocation(Utf8JsonWriter json, HistoryEntry entry, JsonTypeInfo<Operation> operations)
    {
        Begin(json, entry.Invoked, entry.Process, "invoke"u8);
        if (entry.Scheduled != entry.Invoked.Time) json.WriteNumber("scheduled"u8, Seconds(entry.Scheduled));
        json.WritePropertyName("op"u8);
        JsonSerializer.Serialize(json, entry.Operation, operations);
        json.WriteEndObject();
    }

    private static void WriteCompletion(Utf8JsonWriter json, HistoryEntry entry, JsonTypeInfo<OperationResult> results)
    {
        Begin(json, entry.Completed, entry.Process, NameOf(entry.Outcome));
        if (entry.Result is { } result)
        {
            json.WritePropertyName("result"u8);
            JsonSerializer.Serialize(json, result, results);
        }

        if (entry.Reason is { } reason) json.WriteString("reason"u8, reason);
        json.WriteEndObject();
    }

    private static void Begin(Utf8JsonWriter json, HistoryMoment moment, int process, ReadOnlySpan<byte> type)
    {
        json.WriteStartObject();
        json.WriteNumber(Index, moment.Index);
        json.WriteNumber(Time, Seconds(moment.Time));
        json.WriteNumber(Process, process);
        json.WriteString(Type, type);
    }

    private static ReadOnlySpan<byte> NameOf(OperationOutcome outcome) => outcome switch
    {
        OperationOutcome.Ok => "ok"u8,
        OperationOutcome.Fail => "fail"u8,
        _ => "info"u8,
    };

    /// <summary>The seconds without zeros at their end. Dividing decimals gives the same, in many times the time.</summary>
    private static decimal Seconds(TimeSpan time)
    {
        var (digits, places) = (Math.Abs(time.Ticks), (byte)7);
        for (; places > 0 && digits % 10 == 0; places--) digits /= 10;
        return new decimal(unchecked((int)digits), (int)(digits >> 32), 0, time.Ticks < 0, places);
    }
}
