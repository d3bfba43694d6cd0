using System.Text.Json;
using System.Text.Json.Nodes;

namespace Faultline.Programs.Engine;

/// <summary>The parameter <c>filters</c> of Docker's API.</summary>
internal sealed class EngineFilter(Dictionary<string, string[]> wanted)
{
    private static readonly string[] Keys = ["label", "status", "health", "type", "event"];

    /// <returns>The filter; null if it is invalid, or has a key that is not imitated.</returns>
    public static EngineFilter? Parse(string? text)
    {
        try
        {
            using var json = JsonDocument.Parse(text is null or "" ? "{}" : text);
            var wanted = new Dictionary<string, string[]>();
            foreach (var entry in json.RootElement.EnumerateObject()) wanted[entry.Name] = ValuesOf(entry.Value);
            return wanted.Keys.All(Keys.Contains) ? new EngineFilter(wanted) : null;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    public bool HasStatus => wanted.ContainsKey("status");

    public bool Matches(ListedContainer container, JsonObject labels) =>
        Allows("status", container.Status) && Allows("health", container.Health ?? "none")
        && Array.TrueForAll(wanted.GetValueOrDefault("label", []), label => Has(labels, label));

    public bool Matches(string action) =>
        Allows("type", "container") && (Allows("event", action) || Allows("event", action.Split(':')[0]));

    private static bool Has(JsonObject labels, string label) =>
        labels.Any(own => label == own.Key || label == $"{own.Key}={own.Value}");

    private static string[] ValuesOf(JsonElement values) => values.ValueKind == JsonValueKind.Array
        ? [.. values.EnumerateArray().Select(static value => value.ToString())]
        : [.. values.EnumerateObject().Select(static value => value.Name)];

    private bool Allows(string key, string value) => wanted.GetValueOrDefault(key)?.Contains(value) ?? true;
}
