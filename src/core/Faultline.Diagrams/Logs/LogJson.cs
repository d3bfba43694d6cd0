using System.Buffers;
using System.Text;
using System.Text.Json;
using Faultline.Simulation.Tracing;

namespace Faultline.Diagrams.Logs;

/// <summary>A log for the script of a page.</summary>
/// <remarks>
/// Each line is four values in one array: the ticks since the line before, its host, its kind and its text. The
/// serializer escapes what could end a script element.
/// </remarks>
internal static class LogJson
{
    private const int MaxLetters = 4_000;

    public static string Of(IReadOnlyList<LogLine> lines, TimeSpan focus)
    {
        var (bytes, hosts, time) = (new ArrayBufferWriter<byte>(), new OrderedDictionary<string, int>(), TimeSpan.Zero);
        using (var json = new Utf8JsonWriter(bytes))
        {
            json.WriteStartObject();
            json.WriteNumber("focus", focus.Ticks);
            json.WriteStartArray("lines");
            foreach (var line in lines)
            {
                hosts.TryAdd(line.Host, hosts.Count);
                json.WriteNumberValue((line.Time - time).Ticks);
                json.WriteNumberValue(hosts[line.Host]);
                json.WriteNumberValue((int)line.Kind);
                json.WriteStringValue(
                    Printable.Lines(line.Text.Length > MaxLetters ? line.Text[..MaxLetters] + "…" : line.Text));
                time = line.Time;
            }

            json.WriteEndArray();
            json.WriteStartArray("hosts");
            foreach (var host in hosts.Keys) json.WriteStringValue(host);
            json.WriteEndArray();
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(bytes.WrittenSpan);
    }
}
