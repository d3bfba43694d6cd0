using System.Globalization;
using System.Text.Json.Nodes;
using Faultline.Workbench.Workloads.Sources.Apis;

namespace Faultline.Workbench.Workloads.Sources.OpenApi;

/// <summary>Rewrites a document so that it has only the references and keywords that the library can read.</summary>
/// <remarks>
/// A schema from another file or from deep inside this one becomes a component. Any other part is copied to the place
/// of its reference. Responses are left out, since real ones say more.
/// </remarks>
/// <param name="root">The document.</param>
/// <param name="load">Reads a file by its path from the document's directory; null if it is missing.</param>
internal sealed class ApiReferences(JsonObject root, Func<string, JsonNode?> load)
{
    private const int MaxFiles = 2_000, MaxCopiedNodes = 3_000_000, MaxChain = 12, MaxDepth = 100;

    /// <summary>Paths are resolved as those of a URL. These segments stand for the directories above.</summary>
    private static readonly Uri Home = new("http://document.invalid/_/_/_/_/_/_/document");

    private readonly Dictionary<Uri, JsonNode?> _files = new() { [Home] = root };
    private readonly Dictionary<string, string> _components = [];
    private readonly Queue<(JsonNode? Schema, Uri File)> _due = [];
    private int _copied;

    private bool IsSwagger => root["swagger"] is not null;

    private string Prefix => IsSwagger ? "#/definitions/" : "#/components/schemas/";

    private JsonObject Schemas =>
        IsSwagger ? MemberOf(root, "definitions") : MemberOf(MemberOf(root, "components"), "schemas");

    /// <exception cref="FormatException">The copies would be too large.</exception>
    public void Resolve()
    {
        foreach (var (_, schema) in Schemas) _due.Enqueue((schema, Home));
        VisitPart(root["paths"], Home, depth: 0);
        while (_due.TryDequeue(out var next)) VisitSchema(next.Schema, next.File);
        foreach (var unused in (string[])["pathItems", "mediaTypes", "responses", "callbacks"])
            (root["components"] as JsonObject)?.Remove(unused);
        root.Remove("webhooks");
    }

    private static JsonObject MemberOf(JsonObject parent, string name) =>
        parent[name] as JsonObject ?? (JsonObject)(parent[name] = new JsonObject());

    private static List<JsonNode?> ChildrenOf(JsonNode? node) => node switch
    {
        JsonObject map => [.. map.Select(static pair => pair.Value)],
        JsonArray list => [.. list],
        _ => [],
    };

    private static int SizeOf(JsonNode? node) => 1 + ChildrenOf(node).Sum(SizeOf);

    private static JsonNode? ChildOf(JsonNode? node, string escaped)
    {
        var key = Uri.UnescapeDataString(escaped).Replace("~1", "/").Replace("~0", "~");
        if (node is JsonObject map) return map[key];
        var isIndex = int.TryParse(key, CultureInfo.InvariantCulture, out var index);
        return isIndex ? (node as JsonArray)?.ElementAtOrDefault(index) : null;
    }

    /// <summary>Writes a tuple and a file of version 3.1 as the library can read them.</summary>
    private static void RewriteKeywords(JsonObject schema)
    {
        if ((schema["prefixItems"] ?? schema["items"]) is JsonArray items)
        {
            schema.Remove("prefixItems");
            schema.Remove("items");
            schema["format"] = ApiSchema.TupleFormat;
            schema["properties"] = new JsonObject(
                items.Select(static (item, index) => KeyValuePair.Create($"item{index}", item?.DeepClone())));
        }

        var isText = $"{schema["contentMediaType"] as JsonValue}" is "" or "application/json";
        if (!isText && schema["contentEncoding"] is null) schema["format"] = "binary";
    }

    private void VisitPart(JsonNode? node, Uri file, int depth)
    {
        if (depth > MaxDepth) throw new FormatException("it is too deep or too large");
        if (node is not JsonObject part)
        {
            foreach (var item in ChildrenOf(node)) VisitPart(item, file, depth + 1);
            return;
        }

        for (var links = 0; links < MaxChain && Follow(part, file) is (JsonObject target, var source); links++)
        {
            var copy = Copy(target).AsObject();
            part.Remove("$ref");
            foreach (var (key, value) in copy) part.TryAdd(key, value?.DeepClone());
            file = source;
        }

        part.Remove("callbacks");
        if (part.ContainsKey("responses")) part["responses"] = new JsonObject();
        foreach (var (key, value) in part.ToList())
        {
            if (key == "schema") _due.Enqueue((value, file));
            else if (key is not ("example" or "value")) VisitPart(value, file, depth + 1);
        }
    }

    private void VisitSchema(JsonNode? node, Uri file)
    {
        if (node is JsonObject schema)
        {
            RewriteKeywords(schema);
            if (schema["$ref"] is JsonValue reference && !IsOfComponent($"{reference}", file))
                schema["$ref"] = Prefix + ComponentFor(schema, file);
        }

        foreach (var child in ChildrenOf(node)) VisitSchema(child, file);
    }

    private bool IsOfComponent(string reference, Uri file) => file == Home
        && reference.StartsWith(Prefix, StringComparison.Ordinal) && reference.IndexOf('/', Prefix.Length) < 0;

    private string ComponentFor(JsonObject reference, Uri file)
    {
        if (Follow(reference, file) is not (JsonObject target, var source)) return "missing-component";
        var key = $"{source}#{$"{reference["$ref"]}".Split('#', 2).ElementAtOrDefault(1)}";
        if (_components.TryGetValue(key, out var known)) return known;

        var name = _components[key] = FormattableString.Invariant($"copied-component-{_components.Count}");
        _due.Enqueue((Schemas[name] = Copy(target), source));
        return name;
    }

    /// <summary>Gets the part to which another refers, and its file; null for none.</summary>
    private (JsonNode? Target, Uri File)? Follow(JsonObject part, Uri from)
    {
        if (part["$ref"] is not JsonValue reference) return null;
        var pieces = $"{reference}".Split('#', 2);
        var file = from;
        if (pieces[0] is not "" && !Uri.TryCreate(from, pieces[0], out file)) return null;
        var isRelative = file.AbsoluteUri.StartsWith("http://document.invalid/_/", StringComparison.Ordinal);
        if (isRelative && !_files.ContainsKey(file) && _files.Count <= MaxFiles)
            _files[file] = load(Uri.UnescapeDataString($"{Home.MakeRelativeUri(file)}"));
        var keys = (pieces.ElementAtOrDefault(1) ?? "").Split('/').Skip(1);
        return (keys.Aggregate(_files.GetValueOrDefault(file), ChildOf), file);
    }

    private JsonNode Copy(JsonNode node)
    {
        _copied += SizeOf(node);
        return _copied > MaxCopiedNodes ? throw new FormatException("it is too deep or too large") : node.DeepClone();
    }
}
