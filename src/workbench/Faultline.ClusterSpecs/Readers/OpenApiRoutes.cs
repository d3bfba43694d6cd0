using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Faultline.Programs.Http;
using Faultline.Programs.Outside;
using Faultline.Workbench.Files;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Specs;
using Microsoft.OpenApi;
using Microsoft.OpenApi.Reader;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Readers;

/// <summary>Gives each operation of an OpenAPI document its first successful response.</summary>
/// <remarks>It follows no reference to another file or a URL.</remarks>
internal sealed partial class OpenApiRoutes(string path, string text)
{
    private const string Form = "an OpenAPI document: it must be a mapping with `openapi` and `paths`";

    /// <summary>The JSON pointer of the part that is being read.</summary>
    private string _pointer = "";

    /// <exception cref="BadInputException">The document is invalid.</exception>
    public static List<StubRoute> Read(string path) =>
        InputFile.ReadRecorded(path, text => new OpenApiRoutes(path, text).Read());

    private List<StubRoute> Read()
    {
        try
        {
            // A path without parameters has precedence.
            var routes = RoutesOf(Parse()).OrderBy(static route => route.Path.Count('{')).ToList();
            return routes.Count > 0 ? routes : throw new FormatException("it has no operations");
        }
        catch (Exception error) when (error is not (BadInputException or OutOfMemoryException))
        {
            // The library reports unexpected values with exceptions of many types.
            var reason = Printable.Line(error.Message).Split(". ")[0].TrimEnd('.');
            var position = error is JsonException { LineNumber: { } line } syntax && IsJson
                ? new Position(path, line + 1, syntax.BytePositionInLine + 1 ?? 1)
                : PositionOfPointer();
            throw position.Error($"this is not valid OpenAPI ({reason}): correct it, or give the stub `responses`");
        }
    }

    private bool IsJson =>
        text.AsSpan().TrimStart().StartsWith('{') && Path.GetExtension(path) is not (".yaml" or ".yml");

    private OpenApiDocument Parse()
    {
        // Our own YAML parser limits what aliases expand to, and its errors have lines.
        var yaml = IsJson ? null : YamlMap.Parse(path, text, Form);
        var json = JsonNode.Parse(yaml is null ? text : YamlJson.Of(yaml, yaml.Node))!;
        var settings = new OpenApiReaderSettings { RuleSet = ValidationRuleSet.GetEmptyRuleSet() };
        var result = new OpenApiJsonReader().Read(json, new Uri("https://stub.invalid/"), settings);
        var error = result.Diagnostic?.Errors.FirstOrDefault();
        _pointer = error?.Pointer ?? "";
        return error is null && result.Document is { } document ? document : throw new FormatException(error?.Message);
    }

    private IEnumerable<StubRoute> RoutesOf(OpenApiDocument document)
    {
        foreach (var (name, item) in document.Paths ?? [])
        {
            foreach (var (method, operation) in item.Operations ?? [])
            {
                _pointer = $"#/paths/{name.Replace("/", "~1", StringComparison.Ordinal)}/{method.Method}";
                var response = ResponseOf(operation);
                var servers = new[] { operation.Servers, item.Servers, document.Servers }
                    .FirstOrDefault(static list => list?.Count > 0) ?? [new OpenApiServer()];
                foreach (var prefix in servers.Select(PrefixOf).Distinct())
                    yield return new StubRoute(method.Method.ToUpperInvariant(), prefix + name, response);
            }
        }
    }

    private static string PrefixOf(OpenApiServer server)
    {
        var url = server.Url ?? "";
        foreach (var (name, variable) in server.Variables ?? new Dictionary<string, OpenApiServerVariable>())
            url = url.Replace($"{{{name}}}", variable.Default, StringComparison.Ordinal);
        return Origin.Replace(url, "").TrimEnd('/');
    }

    private static HttpResponse ResponseOf(OpenApiOperation operation)
    {
        var (code, response) = (operation.Responses ?? []).Where(static entry => entry.Key is not ['4' or '5', ..])
            .OrderBy(static entry => entry.Key, StringComparer.Ordinal).FirstOrDefault();
        SchemaExample.RequireResolved(response);
        var status = Parsers.Whole(200, 399)(code ?? "", out var number) ? number : 200;
        if (response?.Content is not { Count: > 0 } contents) return new HttpResponse(status);

        static bool IsJsonType(string type) => type.Contains("json", StringComparison.Ordinal) || type == "*/*";
        var (type, content) = contents.OrderByDescending(static entry => IsJsonType(entry.Key)).First();
        var example = content.Example ?? content.Examples?.Values.FirstOrDefault()?.Value;
        var body = IsJsonType(type) ? SchemaExample.Of(example, content.Schema) : $"{example}";
        return new HttpResponse(status, body).WithDefault("Content-Type", type == "*/*" ? "application/json" : type);
    }

    private Position PositionOfPointer()
    {
        var file = YamlMap.Parse(path, IsJson ? text.Replace('\t', ' ') : text, Form);
        YamlNode node = file.Node;
        foreach (var step in _pointer.Split('/').Skip(1))
        {
            var name = step.Replace("~1", "/", StringComparison.Ordinal);
            var child = (node as YamlMappingNode)?.Children
                .FirstOrDefault(entry => name.Equals($"{entry.Key}", StringComparison.OrdinalIgnoreCase)).Value;
            if (child is null) break;
            node = child;
        }

        return file.PositionOf(node);
    }

    [GeneratedRegex("^([^/]*//)?[^/]*")]
    private static partial Regex Origin { get; }
}
