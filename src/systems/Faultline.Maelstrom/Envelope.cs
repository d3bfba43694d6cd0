using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using MemoryPack;

namespace Faultline.Maelstrom;

/// <summary>A message between programs: a line of JSON with a sender, a receiver and a body.</summary>
/// <param name="From">The sender, such as <c>n1</c>.</param>
/// <param name="To">The receiver.</param>
/// <param name="Content">The body, as JSON.</param>
[MemoryPackable]
public sealed partial record Envelope(
    [property: BoundedText] string From, [property: BoundedText] string To, [property: BoundedText] string Content) : Message
{
    /// <inheritdoc/>
    public override string ToString() => Content;

    /// <inheritdoc/>
    public override string TypeName() => Body()["type"] is { } type ? Json.Plain(type) : "message";

    /// <summary>Creates a message.</summary>
    internal static Envelope Create(string from, string to, JsonObject body) => new(from, to, body.ToJsonString(Json.Options));

    /// <summary>Gets the line that the receiver reads.</summary>
    /// <param name="id">The number of the message among those that the receiver gets.</param>
    internal string Line(long id) => $$"""{"id":{{id}},"src":"{{Json.Escape(From)}}","dest":"{{Json.Escape(To)}}","body":{{Content}}}""";

    /// <summary>Gets the body.</summary>
    internal JsonObject Body() => (JsonObject)JsonNode.Parse(Content)!;
}

/// <summary>How values are written and read.</summary>
internal static class Json
{
    public static JsonSerializerOptions Options { get; } = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Writes a value.</summary>
    public static string Text(JsonNode? value) => value?.ToJsonString(Options) ?? "null";

    /// <summary>Gets a text as it stands between quotes.</summary>
    public static string Escape(string text) => JsonEncodedText.Encode(text, Options.Encoder).Value;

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
}
