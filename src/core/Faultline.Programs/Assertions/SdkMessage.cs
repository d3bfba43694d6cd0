using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Faultline.Programs.Assertions;

/// <summary>What a program reports in the JSON of Antithesis's SDKs: an object whose key says what it is.</summary>
internal abstract partial record SdkMessage
{
    /// <summary>How the keys of the protocol begin. Any other key is the name of an event.</summary>
    private const string Prefix = "antithesis_";

    private const string AssertKey = Prefix + "assert", SetupKey = Prefix + "setup";
    private const int MaxText = 1_000;

    private static readonly JsonReaderOptions Options = new() { MaxDepth = InputLimits.ValueDepth };

    /// <summary>Gets the first bytes of such a key.</summary>
    public static ReadOnlySpan<byte> KeyStart => "\"antithesis_"u8;

    [GeneratedRegex("""NaN|-?Infinity|"(?>[^"\\]+|\\.)*"?""")]
    private static partial Regex TextOrNoNumber { get; }

    /// <summary>Reads the object at the beginning of a text, and further messages that follow it.</summary>
    /// <returns>What their keys say; null if one is no JSON, or if there is no key.</returns>
    public static List<SdkMessage>? Parse(ReadOnlySpan<byte> bytes)
    {
        // Details can quote any data: bytes that are no UTF-8, and numbers that JSON lacks and Python writes.
        var text = TextOrNoNumber.Replace(
            Encoding.UTF8.GetString(bytes), static match => match.Value[0] == '"' ? match.Value : "null");
        ReadOnlySpan<byte> rest = Encoding.UTF8.GetBytes(text);
        var messages = new List<SdkMessage?>();
        try
        {
            do
            {
                var reader = new Utf8JsonReader(rest, Options);
                using var document = JsonDocument.ParseValue(ref reader);
                messages.AddRange(document.RootElement.EnumerateObject().Select(Read));
                rest = rest[(int)reader.BytesConsumed..];
            }
            while (rest.IndexOf(KeyStart) >= 0);
            return messages.Count > 0 ? [.. messages.OfType<SdkMessage>()] : null;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>Gets what a text means that is no JSON. Only one that a verdict depends on is an error.</summary>
    public static SdkMessage OfOther(ReadOnlySpan<byte> bytes)
    {
        var text = Encoding.UTF8.GetString(bytes);
        return text.Contains(AssertKey, StringComparison.Ordinal) || text.Contains(SetupKey, StringComparison.Ordinal)
            ? new Bad("is no JSON", Cut(text))
            : new Event(Cut(text));
    }

    /// <summary>
    /// Refuses an assertion that is not a line by itself. Without a word, its failure would be missed.
    /// </summary>
    public static SdkMessage Astray(ReadOnlySpan<byte> bytes) =>
        new Bad("is not one line of JSON by itself", Cut(Encoding.UTF8.GetString(bytes).Trim()));

    private static SdkMessage? Read(JsonProperty entry) => entry.Name switch
    {
        AssertKey => ReadAssertion(entry.Value),
        SetupKey => Text(entry.Value, "status") == "complete" ? new Setup() : null,
        Prefix + "guidance" => MessageOf(entry.Value) is { } message && ValueOf(entry.Value) is { } value
            ? new Guidance(message, value)
            : null,
        Prefix + "sdk" => null,
        _ => new Event(Cut($"{entry.Name} {entry.Value.GetRawText()}")),
    };

    private static SdkMessage ReadAssertion(JsonElement fields)
    {
        var mustHit = Truth(fields, "must_hit") ?? true;
        AssertionKind? kind = Text(fields, "assert_type") switch
        {
            "always" => mustHit ? AssertionKind.Always : AssertionKind.AlwaysOrUnreachable,
            "sometimes" => AssertionKind.Sometimes,
            "reachability" => mustHit ? AssertionKind.Reachable : AssertionKind.Unreachable,
            _ => null,
        };
        if (MessageOf(fields) is not { } message) return Refused("has no message");
        if (kind is null) return Refused("needs the assert_type always, sometimes or reachability");
        if (((string[])["hit", "must_hit"]).Any(name => Field(fields, name) is not null && Truth(fields, name) is null))
            return Refused("needs true or false for hit and must_hit");
        var location = Field(fields, "location") ?? default;
        var place = Text(location, "file") is not [_, ..] file ? ""
            : Number(location, "begin_line") is > 0 and var line ? FormattableString.Invariant($"{file}:{line}")
            : file;
        if (Truth(fields, "hit") == false) return new Declaration(message, kind.Value, place);
        var condition = kind is AssertionKind.Reachable or AssertionKind.Unreachable
            ? true
            : Truth(fields, "condition");
        var details = Field(fields, "details")?.GetRawText() is { } json and not "{}" ? Cut(json) : "";
        return condition is null
            ? Refused("needs the condition true or false")
            : new Evaluation(message, kind.Value, place, condition.Value, details);

        Bad Refused(string reason) => new(reason, Cut(fields.GetRawText()));
    }

    /// <summary>Gets the difference of two numbers, or how many of some conditions are true.</summary>
    private static double? ValueOf(JsonElement fields) =>
        (Text(fields, "guidance_type"), Field(fields, "guidance_data")) switch
        {
            ("numeric", { } data) when Number(data, "left") - Number(data, "right") is { } gap
                && double.IsFinite(gap) => gap,
            ("boolean", { ValueKind: JsonValueKind.Object } data) =>
                data.EnumerateObject().Count(static one => one.Value.ValueKind == JsonValueKind.True),
            _ => null,
        };

    private static string? MessageOf(JsonElement fields) =>
        Text(fields, "message") is [_, ..] message ? message : Text(fields, "id") ?? Text(fields, "message");

    private static JsonElement? Field(JsonElement fields, string name) =>
        fields.ValueKind == JsonValueKind.Object && fields.TryGetProperty(name, out var value)
            && value.ValueKind != JsonValueKind.Null
            ? value
            : null;

    private static string? Text(JsonElement fields, string name) =>
        Field(fields, name) is { ValueKind: JsonValueKind.String } value ? Cut(value.GetString()!) : null;

    private static bool? Truth(JsonElement fields, string name) =>
        Field(fields, name) is { ValueKind: JsonValueKind.True or JsonValueKind.False } value
            ? value.GetBoolean()
            : null;

    private static double? Number(JsonElement fields, string name) =>
        Field(fields, name) is { ValueKind: JsonValueKind.Number } value && value.TryGetDouble(out var number)
            ? number
            : null;

    private static string Cut(string text) => Printable.Line(text.Length <= MaxText
        ? text
        : text[..(char.IsLowSurrogate(text[MaxText]) ? MaxText - 1 : MaxText)] + "…");

    /// <summary>An entry of a catalog: the assertion exists.</summary>
    internal sealed record Declaration(string Message, AssertionKind Kind, string Place) : SdkMessage;

    /// <summary>An assertion has been reached.</summary>
    internal sealed record Evaluation(string Message, AssertionKind Kind, string Place, bool Condition, string Details)
        : SdkMessage;

    internal sealed record Guidance(string Message, double Value) : SdkMessage;

    /// <summary>The set-up is complete.</summary>
    internal sealed record Setup : SdkMessage;

    /// <summary>Something for the log.</summary>
    internal sealed record Event(string Words) : SdkMessage;

    /// <summary>An assertion or the end of the set-up, in a form that cannot be used.</summary>
    internal sealed record Bad(string Reason, string Words) : SdkMessage;
}
