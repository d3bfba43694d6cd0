using System.Text.Json;
using System.Text.Json.Nodes;
using Faultline.Workbench.Conventions;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Faultline.Workbench.Workloads.Sources.OpenApi;

/// <summary>Turns the text of an OpenAPI document into JSON, and repairs the usual slips of its authors.</summary>
/// <remarks>
/// The library's reader gives up a whole part at such a slip.
/// </remarks>
internal sealed class ApiText
{
    private const int MaxDepth = 100, MaxNodes = 3_000_000;

    private readonly Dictionary<string, (JsonNode? Node, int Size)> _anchors = [];
    private int _nodes;

    /// <exception cref="Exception">The text is no mapping of JSON or YAML, or is too large.</exception>
    public static JsonObject Parse(string text, Func<string, string?>? readBeside)
    {
        var root = Read(text)!.AsObject();
        if (root["swagger"] is not null) root["swagger"] = "2.0";
        else root["openapi"] = $"{root["openapi"]}" is ['3', '.', >= '1' and <= '9', ..] ? "3.2.0" : "3.0.3";
        root["info"] = new JsonObject { ["title"] = "", ["version"] = "" };
        root.Remove("host");
        root.Remove("responses");
        new ApiReferences(root, path => readBeside?.Invoke(path) is { } other ? Read(other) : null).Resolve();
        CutLoops(root, root);
        return root;
    }

    private static JsonNode? Read(string text)
    {
        text = text.TrimStart('\uFEFF');
        return text.AsSpan().TrimStart() is ['{', ..] ? ReadJson(text) : new ApiText().ReadYaml(text);
    }

    private static List<JsonObject> ObjectsIn(JsonNode? node) => node switch
    {
        JsonObject map => [.. map.Select(static pair => pair.Value).OfType<JsonObject>()],
        JsonArray list => [.. list.OfType<JsonObject>()],
        _ => [],
    };

    /// <summary>Removes each reference that only leads to further references, without an end.</summary>
    private static void CutLoops(JsonObject node, JsonObject root)
    {
        const int longestChain = 12;
        var target = node;
        for (var length = 0; target?["$ref"] is JsonValue reference; length++)
        {
            target = $"{reference}".Split('/').Skip(1)
                .Aggregate((JsonObject?)root, static (map, key) => map?[key] as JsonObject);
            if (length < longestChain) continue;
            node.Remove("$ref");
            break;
        }

        foreach (var (_, value) in node)
            foreach (var child in value is JsonObject map ? [map] : ObjectsIn(value))
                CutLoops(child, root);
    }

    private static JsonNode? ReadJson(string text)
    {
        var options = new JsonDocumentOptions
        {
            AllowTrailingCommas = true,
            CommentHandling = JsonCommentHandling.Skip,
            MaxDepth = MaxDepth,
        };
        try
        {
            return NodeOf(JsonElement.Parse(text, options));
        }
        catch (JsonException error) when (error.LineNumber is { } line)
        {
            throw new FormatException($"line {line + 1} is no valid JSON, or is nested too deeply", error);
        }
    }

    /// <summary>The last of two equal keys counts, and one without a value does not.</summary>
    private static JsonNode? NodeOf(JsonElement element)
    {
        if (element.IsScalar()) return JsonValue.Create(element);
        if (element.ValueKind == JsonValueKind.Array) return new JsonArray([.. element.Items().Select(NodeOf)]);
        var map = new JsonObject();
        foreach (var member in element.Members())
            if (NodeOf(member.Value) is { } value)
                map[member.Name] = value;
        return map;
    }

    private static JsonNode? NodeOf(Scalar scalar) => scalar.Value switch
    {
        var text when scalar.Style != ScalarStyle.Plain => text,
        "" or "~" or "null" => null,
        "true" or "True" or "false" or "False" => bool.Parse(scalar.Value),
        var text when JsonText.Parse(text) is { ValueKind: JsonValueKind.Number } number => JsonValue.Create(number),
        var text => text,
    };

    /// <summary>The parser reads ahead, so the mistake is in the line that it has reached, or in a later one.</summary>
    private static string DescribeMistake(string text, long reached, Exception error)
    {
        var found = error as YamlException;
        var line = Math.Max(reached, found?.Start.Line ?? 0);
        var last = Math.Max(line, found?.End.Line ?? 0) + 1;
        var lines = text.Split('\n');
        for (var number = reached; number <= Math.Min(last, lines.Length); number++)
        {
            var start = lines[number - 1].AsSpan().TrimStart(' ');
            if (start is ['\t', ..] && !start.IsWhiteSpace())
                return $"line {number} has a tab, and YAML is indented with spaces";
        }

        return $"line {line} is no valid YAML{(found is null ? "" : $": {found.Message}")}";
    }

    private static int DepthOf(JsonNode? node) => node switch
    {
        JsonObject map => 1 + map.Select(static pair => DepthOf(pair.Value)).DefaultIfEmpty().Max(),
        JsonArray list => 1 + list.Select(DepthOf).DefaultIfEmpty().Max(),
        _ => 0,
    };

    private JsonNode? ReadYaml(string text)
    {
        var parser = new Parser(new StringReader(text));
        try
        {
            parser.Consume<StreamStart>();
            parser.Consume<DocumentStart>();
            return ReadNode(parser, depth: 0);
        }
        catch (Exception error) when (error is YamlException or InvalidOperationException)
        {
            throw new FormatException(DescribeMistake(text, parser.Current?.End.Line ?? 1, error), error);
        }
    }

    private JsonNode? ReadNode(Parser parser, int depth)
    {
        var before = _nodes++;
        if (depth > MaxDepth || _nodes > MaxNodes) throw new FormatException("it is too deep or too large");
        if (parser.TryConsume<AnchorAlias>(out var alias))
        {
            var (anchored, size) = _anchors.GetValueOrDefault(alias.Value.Value);
            _nodes += size;

            // Aliases within aliases can nest far deeper than the text does.
            if (depth + DepthOf(anchored) > MaxDepth) throw new FormatException("it is too deep or too large");
            return anchored?.DeepClone();
        }

        var start = parser.Consume<YamlDotNet.Core.Events.NodeEvent>();
        var node = start switch
        {
            Scalar scalar => NodeOf(scalar),
            SequenceStart => ReadSequence(parser, depth + 1),
            _ => ReadMapping(parser, depth + 1),
        };
        if (!start.Anchor.IsEmpty) _anchors[start.Anchor.Value] = (node, _nodes - before);
        return node;
    }

    private JsonArray ReadSequence(Parser parser, int depth)
    {
        var items = new List<JsonNode?>();
        while (!parser.TryConsume<SequenceEnd>(out _)) items.Add(ReadNode(parser, depth));
        return new JsonArray([.. items]);
    }

    private JsonObject ReadMapping(Parser parser, int depth)
    {
        var map = new JsonObject();
        while (!parser.TryConsume<MappingEnd>(out _))
        {
            var key = $"{ReadNode(parser, depth)}";
            var value = ReadNode(parser, depth);
            if (key != "<<" && value is not null) map[key] = value;
            if (key != "<<") continue;
            foreach (var merged in value is JsonObject single ? [single] : ObjectsIn(value))
                foreach (var (name, inherited) in merged)
                    map.TryAdd(name, inherited?.DeepClone());
        }

        return map;
    }
}
