using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Faultline.Programs.Http;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Apis;
using Microsoft.OpenApi;
using Microsoft.OpenApi.Reader;

namespace Faultline.Workbench.Workloads.Sources.OpenApi;

/// <summary>The operations of an API, as far as they can be read from OpenAPI 2 to 3.2 or another source.</summary>
internal sealed partial class ApiDocument
{
    public const int MaxOperations = 5_000;

    private static readonly Uri Location = new("http://document.invalid/");
    private static readonly string[] Methods = ["get", "post", "put", "patch", "delete", "query"];

    public List<ApiOperation> Operations { get; } = [];

    /// <summary>Gets the method and the route of each operation that cannot be read.</summary>
    public List<ApiOperation> Unreadable { get; } = [];

    /// <summary>Gets the length of its text.</summary>
    public int Length { get; private init; }

    /// <summary>Gets the parts that cannot be read, each with its reason.</summary>
    public List<string> Skipped { get; } = [];

    /// <summary>Gets the path of its first server, such as <c>/api/v1</c>. The host does not count.</summary>
    public string BasePath { get; private set; } = "";

    /// <summary>Gets the host of its first server; null for none.</summary>
    public string? Host { get; private set; }

    /// <summary>Gets the headers in which it takes API keys.</summary>
    public IReadOnlyList<string> KeyHeaders { get; private set; } = [];

    /// <summary>Reads JSON or YAML.</summary>
    /// <param name="text">The text.</param>
    /// <param name="readBeside">Gets the text of a file to which it refers, by a relative path; null for none.</param>
    /// <returns>The document; null if the text does not claim to be one.</returns>
    public static ApiDocument? Parse(string text, Func<string, string?>? readBeside = null)
    {
        if (!Signature.IsMatch(text)) return null;
        var document = new ApiDocument { Length = text.Length };
        document.Try("the document", () => document.Read(ApiText.Parse(text, readBeside)));
        return document;
    }

    private static int RankOf(string mediaType) => mediaType switch
    {
        "application/json" => 0,
        _ when mediaType.Contains("json", StringComparison.Ordinal) || mediaType == "*/*" => 1,
        FormBody.UrlEncodedType => 2,
        "multipart/form-data" => 3,
        _ => 4,
    };

    private static ApiOperation OperationOf(string method, string prefix, string route, IOpenApiPathItem item)
    {
        var operation = item.Operations![new HttpMethod(method)];
        var parameters = (operation.Parameters ?? []).Concat(item.Parameters ?? [])
            .Where(static one => one is { Name: not null, In: not null }).DistinctBy(static one => (one.Name, one.In));
        var content = operation.RequestBody?.Content?.OrderBy(static pair => RankOf(pair.Key)).FirstOrDefault();
        var (type, body) = content.GetValueOrDefault();
        var path = prefix + route.Split('#', '?')[0].Replace(" ", "%20", StringComparison.Ordinal);
        return new ApiOperation(method, path, [.. parameters])
        {
            Procedure = route.Split('#', 2).ElementAtOrDefault(1) is [_, ..] name
                && PlainName.IsMatch(name) ? name : null,
            MediaType = type?.Contains('*', StringComparison.Ordinal) == true ? "application/json" : type,
            Schema = body?.Schema,
            Example = body?.Example ?? body?.Examples?.Values.FirstOrDefault()?.Value,
        };
    }

    private void Read(JsonObject root)
    {
        var settings = new OpenApiReaderSettings
        {
            RuleSet = ValidationRuleSet.GetEmptyRuleSet(),
            DefaultContentType = ["application/json"],
        };
        var (document, diagnostic) = new OpenApiJsonReader().Read(root, Location, settings);
        if (document?.Paths is null)
            throw new FormatException(diagnostic?.Errors.FirstOrDefault()?.Message ?? "no paths");
        var shared = BasePathOf(root["basePath"]?.ToString(), document.Servers);
        var hasOwnServers = document.Paths.Values.Any(static item => item.Servers?.Count > 0
            || item.Operations?.Values.Any(static operation => operation.Servers?.Count > 0) == true);
        BasePath = hasOwnServers ? "" : shared;
        Host = HttpRequest.UrlOf(document.Servers?.FirstOrDefault()?.Url ?? "")?.Host;
        KeyHeaders =
        [
            .. (document.Components?.SecuritySchemes?.Values ?? [])
                .Where(static scheme => scheme is { Type: SecuritySchemeType.ApiKey, In: ParameterLocation.Header })
                .Select(static scheme => scheme.Name).OfType<string>(),
        ];
        foreach (var (route, item) in root["paths"] as JsonObject ?? [])
        {
            if (item is not JsonObject methods || !route.StartsWith('/')) continue;
            if (methods.ContainsKey("$ref"))
                Skipped.Add($"`{Printable.Line(route)}` refers to a place that is missing");
            var further = (methods["additionalOperations"] as JsonObject ?? []).Select(static pair => pair.Key);
            foreach (var method in Methods.Where(methods.ContainsKey).Concat(further.Where(IsMethod)))
                ReadOperation(method.ToUpperInvariant(), route);
        }

        void ReadOperation(string method, string route)
        {
            var name = $"`{method} {Printable.Line(route)}`";
            if (!Try(name, () => Add(OperationOf(method, PrefixOf(method, route), route, document.Paths[route]))))
                Unreadable.Add(new ApiOperation(method, route, []));
        }

        string PrefixOf(string method, string route)
        {
            if (!hasOwnServers) return "";
            var item = document.Paths[route];
            var servers = item.Operations![new HttpMethod(method)].Servers is [_, ..] own ? own : item.Servers;
            return servers is [_, ..] ? BasePathOf(null, servers) : shared;
        }
    }

    private static bool IsMethod(string name) => name.Length is >= 3 and <= 16 && name.All(char.IsAsciiLetter);

    private static string BasePathOf(string? written, IList<OpenApiServer>? servers)
    {
        var server = servers?.FirstOrDefault();
        var url = written ?? server?.Url ?? "";
        foreach (var (name, variable) in server?.Variables ?? new Dictionary<string, OpenApiServerVariable>())
            url = url.Replace($"{{{name}}}", variable.Default, StringComparison.Ordinal);
        return string.Concat(Routes.SegmentsOf(url).Where(static part => !part.Contains('{', StringComparison.Ordinal))
            .Select(static part => $"/{part}"));
    }

    private void Add(ApiOperation operation)
    {
        if (Operations.Count == MaxOperations) throw new FormatException($"the limit is {MaxOperations} operations");
        if (operation.Schema is OpenApiSchemaReference { Target: null })
            throw new FormatException("the schema of its body is missing");
        Operations.Add(operation);
    }

    /// <summary>The libraries throw exceptions of many types at invalid documents.</summary>
    private bool Try(string part, Action read)
    {
        try
        {
            read();
            return true;
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            var isVague = error is KeyNotFoundException or NullReferenceException;
            Skipped.Add($"{part} is invalid{(isVague ? "" : $": {Page.Excerpt(error.Message, 160).TrimEnd('.')}")}");
            return false;
        }
    }

    [GeneratedRegex("""(?m)(^\uFEFF?['"]?|[{,]\s*")(openapi|swagger)['"]?\s*:\s*['"]?[23]""")]
    private static partial Regex Signature { get; }

    [GeneratedRegex(@"^[A-Za-z0-9_.=-]{1,80}\z")]
    private static partial Regex PlainName { get; }
}
