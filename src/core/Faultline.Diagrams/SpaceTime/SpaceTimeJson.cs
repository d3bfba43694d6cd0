using System.Text;
using System.Text.Json;
using Faultline.Diagrams.Faults;
using Faultline.Simulation.Tracing;

namespace Faultline.Diagrams.SpaceTime;

/// <summary>A trace for the script of a page: arrays of numbers, and each text once.</summary>
/// <remarks>
/// Times are ticks of 100 ns from the window's beginning. Items and operations stand in the order of their beginnings, and the time and
/// the event of an item are given as differences to the item before. The serializer escapes what could end a script element.
/// </remarks>
internal static class SpaceTimeJson
{
    public static string Of(RunTrace trace, SpaceTimeLayout layout, TimeSpan runEnd)
    {
        using var stream = new MemoryStream();
        using (var json = new Utf8JsonWriter(stream))
        {
            json.WriteStartObject();
            json.WriteNumber("origin", trace.From.Ticks);
            json.WriteNumber("run", runEnd.Ticks);
            json.WriteNumber("length", (trace.Until - trace.From).Ticks);
            Row(json, "view", Offset(trace, layout.View.From), Offset(trace, layout.View.Until));
            json.WriteNumber("left", layout.Left);
            json.WriteNumber("top", layout.Top);
            json.WriteNumber("row", layout.RowHeight);
            Strings(json, "lines", trace.Lines);
            Write(json, "outages", trace.Outages, outage =>
                Row(json, outage.Line, Offset(trace, outage.From), Offset(trace, outage.Until)));
            Write(json, "gaps", trace.Gaps, gap => Row(json, Offset(trace, gap.From), Offset(trace, gap.Until)));
            Write(json, "faults", layout.Faults, placed => Row(
                json, [Offset(trace, placed.Fault.Start), Offset(trace, placed.Fault.End), placed.Lane],
                [$"{placed.Fault.Kind} {placed.Fault.Where}", FaultWords.Of(placed.Fault)]));
            Write(json, "moments", trace.Window.Moments, moment =>
                Row(json, [Offset(trace, moment.From), Offset(trace, moment.Until), moment.Operation ?? -1], [moment.Label]));
            WriteItems(json, trace);
            Row(json, "backwards", BackwardsOf(trace));
            WriteOperations(json, trace);
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(stream.GetBuffer(), 0, (int)stream.Length);
    }

    /// <summary>The places of messages that arrived before they were sent, by the clocks of their hosts.</summary>
    private static long[] BackwardsOf(RunTrace trace) =>
        [.. trace.Items.Index().Where(static entry => entry.Item.IsBackwards).Select(static entry => (long)entry.Index)];

    private static long Offset(RunTrace trace, TimeSpan time) => (time - trace.From).Ticks;

    private static void WriteItems(Utf8JsonWriter json, RunTrace trace)
    {
        var texts = new OrderedDictionary<string, int>(StringComparer.Ordinal);
        var names = new OrderedDictionary<string, int>(StringComparer.Ordinal);
        var (time, number) = (trace.From, 0L);
        Write(json, "items", trace.Items, item =>
        {
            texts.TryAdd(item.Text, texts.Count);

            // Of other things the words say it already.
            var name = item.IsMessage ? item.Name : "";
            names.TryAdd(name, names.Count);
            Row(json, (int)item.Kind, item.Line, item.Peer, (item.Start - time).Ticks, (item.End - item.Start).Ticks, item.Event - number,
                texts[item.Text], names[name]);
            (time, number) = (item.Start, item.Event);
        });
        Strings(json, "texts", texts.Keys);
        Strings(json, "names", names.Keys);
    }

    private static void WriteOperations(Utf8JsonWriter json, RunTrace trace) => Write(json, "operations", trace.Operations, operation =>
    {
        json.WriteStartArray();
        json.WriteNumberValue(operation.Index);
        json.WriteNumberValue(operation.Line);
        json.WriteNumberValue(operation.Number);
        json.WriteNumberValue(Offset(trace, operation.Start));
        json.WriteNumberValue(Offset(trace, operation.End));
        json.WriteStringValue(SpaceTimeLayout.StyleOf(operation.Outcome));
        json.WriteStringValue(operation.Text);
        json.WriteStartArray();
        foreach (var item in operation.Items) json.WriteNumberValue(item);
        json.WriteEndArray();
        json.WriteEndArray();
    });

    private static void Write<T>(Utf8JsonWriter json, string name, IEnumerable<T> values, Action<T> write)
    {
        json.WriteStartArray(name);
        foreach (var value in values) write(value);
        json.WriteEndArray();
    }

    private static void Strings(Utf8JsonWriter json, string name, IEnumerable<string> values) =>
        Write(json, name, values, json.WriteStringValue);

    private static void Row(Utf8JsonWriter json, params ReadOnlySpan<long> numbers) => Row(json, numbers, []);

    private static void Row(Utf8JsonWriter json, ReadOnlySpan<long> numbers, ReadOnlySpan<string> texts)
    {
        json.WriteStartArray();
        foreach (var number in numbers) json.WriteNumberValue(number);
        foreach (var text in texts) json.WriteStringValue(text);
        json.WriteEndArray();
    }

    private static void Row(Utf8JsonWriter json, string name, params ReadOnlySpan<long> numbers)
    {
        json.WritePropertyName(name);
        Row(json, numbers);
    }
}
