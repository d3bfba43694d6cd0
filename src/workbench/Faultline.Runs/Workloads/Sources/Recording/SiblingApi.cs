using System.Text.Json;
using System.Text.Json.Nodes;
using Faultline.Programs.Protocols;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Apis;
using Faultline.Workbench.Workloads.Sources.OpenApi;
using Microsoft.OpenApi;

namespace Faultline.Workbench.Workloads.Sources.Recording;

/// <summary>
/// Guesses the siblings of recorded creations, such as <c>PATCH /tags/{id}</c> from <c>POST /tags</c>, and lets the
/// generator try them.
/// </summary>
internal sealed class SiblingApi(Site site)
{
    private const int MaxKinds = 30, MaxDepth = 4;

    private readonly Api _api = new(site, new ApiDocument(), basePath: "");

    private List<ApiOperation> Operations => _api.Document.Operations;

    /// <param name="recorded">The recorded steps that have worked at the site.</param>
    public void Explore(IEnumerable<SentStep> recorded)
    {
        var creations = recorded.Where(sent => IsCreation(sent) && site.Explorer.IsKept(sent.Step));
        foreach (var kind in creations.GroupBy(static sent => sent.Step.Key).Take(MaxKinds))
        {
            var routes = kind.Select(AddObject).OfType<string>().ToList();
            if (routes is [var route, ..]) AddSiblings(route, kind.First());
        }

        if (Operations.TrueForAll(static operation => operation.IsRead)) return;
        var reach = site.Explorer.Reach;
        var guesses = Operations.ConvertAll(_api.NameOf).FindAll(name => reach.Find(site.Node, name) is null);
        new ApiExplorer(_api).Run(mayWrite: true, logins: []);

        // Nothing says that the others exist.
        foreach (var name in guesses.Where(name => reach.Find(site.Node, name) is { Worked: false }))
            reach.Forget(site.Node, name);
    }

    /// <summary>Describes a recorded body. Its texts are free, its ids refer to objects, and the rest stays.</summary>
    public static OpenApiSchema SchemaOf(JsonElement value, int depth = 0)
    {
        if (value.ValueKind == JsonValueKind.Array)
            return new() { Type = JsonSchemaType.Array, Items = SchemaOf(value[0], depth + 1) };
        if (value.IsScalar())
        {
            if (!SampleValues.IsOwn(value.Text())) return new() { Enum = [JsonNode.Parse(value.GetRawText())!] };
            var format = value.Text().Contains('@') ? "email" : value.Text().Contains("://") ? "url" : null;
            return new() { Type = JsonSchemaType.String, Format = format };
        }

        var properties = new Dictionary<string, IOpenApiSchema>();
        var required = new HashSet<string>();
        foreach (var member in value.Members().Where(member => depth < MaxDepth && HasContent(member.Value)))
        {
            var isReference = Nouns.IsId(member.Name) && member.Value.IsScalar();
            var isText = member.Value.ValueKind == JsonValueKind.String && SampleValues.IsFreeText(member.Name);
            properties[member.Name] = isReference ? new OpenApiSchema()
                : isText && !SampleValues.IsOwn(member.Value.Text()) ? new() { Type = JsonSchemaType.String }
                : SchemaOf(member.Value, depth + 1);
            if (!isReference && !isText) required.Add(member.Name);
        }

        return new() { Type = JsonSchemaType.Object, Properties = properties, Required = required };
    }

    private static bool HasContent(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Array => value.GetArrayLength() > 0 && HasContent(value[0]),
        JsonValueKind.Object => value.Members().Any(),
        _ => value.ValueKind != JsonValueKind.Null && value.Text() is not "",
    };

    private static bool IsCreation(SentStep sent) =>
        sent is { Step: { Method: "POST", IsRead: false, IsLogin: false, Procedure: null }, Request: { } request }
        && JsonText.Parse(request.Http.Body) is { ValueKind: JsonValueKind.Object }
        && !Nouns.IsAction(sent.Step.Operation) && !sent.Step.Operation.Contains('.');

    /// <summary>Makes a created object known, with the outer objects in its path.</summary>
    /// <returns>The route of such an object; null if nothing identifies it.</returns>
    private string? AddObject(SentStep sent)
    {
        var seen = Routes.SegmentsOf(sent.Request!.Http.Target);
        var written = Routes.SegmentsOf(sent.Step.Url);
        if (seen.Length != written.Length) return null;
        var (route, path) = ("", "");
        foreach (var (text, value) in written.Zip(seen))
        {
            var isId = text != value || Names.Stable(value) != value;
            if (isId && !_api.Objects.In(path).Any(known => known.Id?.Seen == value))
            {
                var fields = new Dictionary<string, ApiValue> { ["id"] = new(text, value, IsString: true) };
                _api.Objects.AddCreated(new KnownObject(Nouns.OfRoute(route), path, fields));
            }

            route += isId ? $"/{{{Nouns.OfRoute(route)}_id}}" : $"/{value}";
            path += $"/{value}";
        }

        var created = KnownObjects.ObjectOf(sent, new ApiPath(path, path));
        if (!created.IdentitiesFor("id", isNumber: false).Any()) return null;
        _api.Objects.AddCreated(created);
        return route + "/{id}" + (sent.Request.Http.Target.Split('?')[0].EndsWith('/') ? "/" : "");
    }

    private void AddSiblings(string route, SentStep creation)
    {
        var schema = SchemaOf(JsonText.Parse(creation.Request!.Http.Body)!.Value);
        Operations.Add(new("GET", route, []));
        ApiOperation[] writes =
        [
            new("PATCH", route, []) { MediaType = "application/json", Schema = schema },
            new("PUT", route, []) { MediaType = "application/json", Schema = schema },
            new("DELETE", route, []),
        ];
        var reach = site.Explorer.Reach;
        Operations.AddRange(writes.Where(write => reach.Find(site.Node, write.Name) is not { Worked: true }));
    }
}
