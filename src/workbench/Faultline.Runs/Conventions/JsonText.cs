using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Faultline.Workbench.Conventions;

/// <summary>Reads the JSON of requests and responses. No input makes it throw.</summary>
internal static partial class JsonText
{
    /// <summary>Gets the value of a text; null if it is no JSON.</summary>
    public static JsonElement? Parse(string text)
    {
        if (text.AsSpan().TrimStart() is not ['{' or '[' or '"' or '-' or (>= '0' and <= '9'), ..]) return null;
        try
        {
            return JsonElement.Parse(WithoutHalfCharacters(text));
        }
        catch (Exception error) when (error is JsonException or ArgumentException)
        {
            return null;
        }
    }

    /// <summary>Strings with half of a surrogate pair could not be read later.</summary>
    public static string WithoutHalfCharacters(string text) =>
        Escape.Replace(text, static match => match.Length == 6 ? "?" : match.Value);

    public static bool IsScalar(this JsonElement value) =>
        value.ValueKind is not (JsonValueKind.Object or JsonValueKind.Array);

    /// <summary>Gets a string without its quotes, and any other value as it is written.</summary>
    public static string Text(this JsonElement value) =>
        value.ValueKind == JsonValueKind.String ? value.GetString()! : value.GetRawText();

    /// <summary>Gets a member of an object; null if there is none.</summary>
    public static JsonElement? Member(this JsonElement value, string name) =>
        value.ValueKind == JsonValueKind.Object && value.TryGetProperty(name, out var member) ? member : null;

    public static IEnumerable<JsonProperty> Members(this JsonElement value) =>
        value.ValueKind == JsonValueKind.Object ? value.EnumerateObject() : Enumerable.Empty<JsonProperty>();

    public static IEnumerable<JsonElement> Items(this JsonElement value) =>
        value.ValueKind == JsonValueKind.Array ? value.EnumerateArray() : Enumerable.Empty<JsonElement>();

    /// <summary>Gets the JSONPath of a member.</summary>
    public static string PathOf(string parent, string name) =>
        Plain.IsMatch(name) ? $"{parent}.{name}" : $"{parent}['{name}']";

    /// <summary>Gets all scalars of a text, each with its JSONPath and its nearest key.</summary>
    public static IEnumerable<JsonLeaf> Leaves(string text) => Parse(text) is { } root ? Leaves(root) : [];

    /// <inheritdoc cref="Leaves(string)"/>
    public static IEnumerable<JsonLeaf> Leaves(JsonElement root) => Leaves(root, "$", "");

    /// <summary>Gets whether a JSONPath has only names and indexes, and so can be followed.</summary>
    public static bool IsPath(string path) => PathPart.Replace(WithoutRoot(path), "") is "";

    /// <summary>Follows a JSONPath of names and indexes; null if it leads nowhere.</summary>
    public static JsonElement? Find(string text, string path)
    {
        var value = Parse(text);
        foreach (Match part in PathPart.Matches(WithoutRoot(path)))
        {
            value = int.TryParse(part.Groups["index"].ValueSpan, CultureInfo.InvariantCulture, out var index)
                ? value?.Items().Cast<JsonElement?>().ElementAtOrDefault(index < 0 ? ^-index : index)
                : value?.Member(part.Groups["name"].Value);
        }

        return value is { ValueKind: JsonValueKind.Null } ? null : value;
    }

    private static string WithoutRoot(string path) =>
        (path.StartsWith('$') ? path[1..] : $".{path}").Replace(".[", "[", StringComparison.Ordinal);

    private static IEnumerable<JsonLeaf> Leaves(JsonElement value, string path, string key) => value.ValueKind switch
    {
        JsonValueKind.Object =>
            value.Members().SelectMany(member => Leaves(member.Value, PathOf(path, member.Name), member.Name)),
        JsonValueKind.Array => value.Items().SelectMany((item, index) => Leaves(item, $"{path}[{index}]", key)),
        _ => [new JsonLeaf(path, key, value.Text(), value.ValueKind)],
    };

    [GeneratedRegex(@"(?i)\\\\|\\ud[89ab]..\\ud[c-f]..|\\ud[89a-f][0-9a-f]{2}")]
    private static partial Regex Escape { get; }

    [GeneratedRegex(@"^[\w-]+\z")]
    private static partial Regex Plain { get; }

    [GeneratedRegex("""\[(?<index>-?[0-9]{1,8}):?\]|\['(?<name>[^']*)'\]|\["(?<name>[^"]*)"\]|\.(?<name>[^.\[*(]+)""")]
    private static partial Regex PathPart { get; }
}

/// <summary>A scalar in JSON.</summary>
internal sealed record JsonLeaf(string Path, string Key, string Value, JsonValueKind Kind);
