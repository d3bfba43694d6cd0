using System.Globalization;
using System.Text.Json;
using Faultline.Model.Operations;
using Faultline.Workbench.Stages;

namespace Faultline.Web.Runs;

/// <summary>Parts of a run for the page's script, which reads hundreds of thousands of messages: rows of values, not objects.</summary>
internal static class FramesJson
{
    public static void Write(Utf8JsonWriter output, StageFrames frames)
    {
        var names = new Dictionary<string, int>(StringComparer.Ordinal);
        output.WriteStartObject();
        output.WriteNumber("from", frames.From.TotalSeconds);
        output.WriteNumber("until", frames.Until.TotalSeconds);
        output.WriteBoolean("isLast", frames.IsLast);
        output.WriteNumber("leftOut", frames.MessagesLeftOut);
        if (frames.Error is { } error) output.WriteString("error", Printable.Line(error));

        if (frames.Service is { } service)
        {
            output.WriteStartObject("service");
            output.WriteNumber("rate", service.Rate);
            output.WriteNumber("availability", service.Availability);
            output.WriteString("median", Figures.Milliseconds(service.Median.TotalMilliseconds));
            output.WriteString("slowest", Figures.Milliseconds(service.Slowest.TotalMilliseconds));
            output.WriteNumber("waiting", service.Waiting);
            output.WriteEndObject();
        }

        Rows("hosts", frames.Hosts, static host => [host.Host.ToString(), host.IsUp, host.Leads, host.Index]);
        Rows("messages", frames.Messages, message =>
        {
            if (!names.TryGetValue(message.Name, out var name)) names.Add(message.Name, name = names.Count);
            return
            [
                message.Sent.TotalSeconds, message.Arrived?.TotalSeconds ?? -1, message.From.ToString(), message.To.ToString(), name,
                message.IsLost ? 1 : 0,
            ];
        });
        Rows("changes", frames.Changes, static change =>
        [
            change.Time.TotalSeconds, Name(change.Kind), change.Host.IsNone ? "" : change.Host.ToString(), change.Text, change.Index,
        ]);
        Rows("operations", frames.Operations, static operation =>
        [
            operation.Invoked.TotalSeconds, operation.Completed.TotalSeconds, operation.Host.ToString(),
            operation.Outcome switch { OperationOutcome.Ok => "ok", OperationOutcome.Fail => "failed", _ => "unknown" },
            operation.Text, operation.Index,
        ]);
        output.WriteStartArray("names");
        foreach (var name in names.Keys) output.WriteStringValue(Printable.Line(name));
        output.WriteEndArray();
        output.WriteEndObject();

        void Rows<T>(string name, IReadOnlyList<T> rows, Func<T, object?[]> cells)
        {
            output.WritePropertyName(name);
            Write(output, rows, cells);
        }
    }

    /// <summary>
    /// Writes rows of values. Texts may come from nodes and programs, so none keeps a control character.
    /// </summary>
    public static void Write<T>(Utf8JsonWriter output, IReadOnlyList<T> rows, Func<T, object?[]> cells)
    {
        output.WriteStartArray();
        foreach (var row in rows)
        {
            output.WriteStartArray();
            foreach (var cell in cells(row))
            {
                if (cell is bool truth) output.WriteBooleanValue(truth);
                else if (cell is double number) output.WriteNumberValue(number);
                else if (cell is int or long) output.WriteNumberValue(Convert.ToInt64(cell, CultureInfo.InvariantCulture));
                else output.WriteStringValue(cell is null ? null : Printable.Line((string)cell));
            }

            output.WriteEndArray();
        }

        output.WriteEndArray();
    }

    private static string Name(StageChangeKind kind) => kind switch
    {
        StageChangeKind.Up => "up",
        StageChangeKind.Down => "down",
        StageChangeKind.Leads => "leads",
        StageChangeKind.Follows => "follows",
        StageChangeKind.Decides => "decides",
        StageChangeKind.FaultBegins => "begins",
        StageChangeKind.FaultHeals => "heals",
        _ => "news",
    };
}
