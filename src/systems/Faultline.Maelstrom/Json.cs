using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Faultline.Maelstrom;

/// <summary>How values are written and read.</summary>
internal static class Json
{
    private static readonly JsonDocumentOptions Limited = new() { MaxDepth = InputLimits.ValueDepth };
    private static readonly JsonDocumentOptions EachFieldOnce = Limited with { AllowDuplicateProperties = false };

    public static JsonSerializerOptions Options { get; } = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        MaxDepth = InputLimits.ValueDepth,
    };

    /// <summary>Reads a part of a text that <see cref="Parse"/> has accepted.</summary>
    public static JsonNode? Node(string text) => JsonNode.Parse(text, documentOptions: Limited);

    /// <summary>Gets whether a text is JSON up to a value that is nested past the limit.</summary>
    public static bool IsTooDeep(ReadOnlySpan<byte> text)
    {
        var reader = new Utf8JsonReader(text, new JsonReaderOptions { MaxDepth = int.MaxValue });
        try
        {
            while (reader.Read())
                if (reader.CurrentDepth >= InputLimits.ValueDepth)
                    return true;
        }
        catch (JsonException)
        {
            // It has another mistake first.
        }

        return false;
    }

    /// <summary>Reads a text. Of two fields with one name the last counts, as in the original.</summary>
    /// <exception cref="JsonException">It is no JSON.</exception>
    public static JsonDocument Parse(string text)
    {
        try
        {
            return JsonDocument.Parse(text, EachFieldOnce);
        }
        catch (JsonException)
        {
            return JsonDocument.Parse(Text(WithLastFields(JsonElement.Parse(text, Limited))), Limited);
        }
    }

    /// <summary>Writes a value.</summary>
    public static string Text(JsonNode? value) => value?.ToJsonString(Options) ?? "null";

    /// <summary>Gets a text as it stands between quotes.</summary>
    public static string Escape(string text) => text.AsSpan().ContainsAnyExceptInRange('0', 'z') || text.AsSpan().Contains('\\')
        ? JsonEncodedText.Encode(text, Options.Encoder).Value
        : text;

    /// <summary>Gets a value as operations have it: a text stays what it is, and all else is JSON.</summary>
    public static string Plain(JsonNode? value) => value switch
    {
        JsonValue text when text.TryGetValue<string>(out var plain) => plain,

        // Answers have thousands of numbers, and each writer costs more than its number.
        JsonValue read when read.TryGetValue<JsonElement>(out var element) => element.GetRawText(),
        _ => Text(value),
    };

    /// <summary>Gets a whole number; null if the value is none.</summary>
    public static long? Number(JsonNode? value) =>
        value is JsonValue number && number.TryGetValue<long>(out var whole) ? whole : null;

    private static JsonNode? WithLastFields(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object => new JsonObject(value.EnumerateObject().GroupBy(static field => field.Name, StringComparer.Ordinal)
            .Select(static fields => KeyValuePair.Create(fields.Key, WithLastFields(fields.Last().Value)))),
        JsonValueKind.Array => new JsonArray([.. value.EnumerateArray().Select(WithLastFields)]),
        _ => JsonValue.Create(value),
    };
}
