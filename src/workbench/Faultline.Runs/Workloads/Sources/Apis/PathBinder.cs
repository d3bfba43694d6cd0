using System.Text.RegularExpressions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sources.OpenApi;
using Microsoft.OpenApi;

namespace Faultline.Workbench.Workloads.Sources.Apis;

/// <summary>A route with values for its parameters.</summary>
/// <param name="Text">The path with expressions.</param>
/// <param name="Seen">The path as it is now, without a last slash.</param>
internal sealed record ApiPath(string Text, string Seen)
{
    /// <summary>Gets the parameter with which it ends, and its value; null if it ends with a fixed part.</summary>
    public (string Name, ApiValue Value)? Last { get; init; }

    /// <summary>Gets the innermost object that it names; null for none.</summary>
    public KnownObject? Owner { get; init; }

    /// <summary>Gets the reads that have shown its objects to exist.</summary>
    public IReadOnlyList<Step> Proofs { get; init; } = [];
}

/// <summary>Fills in routes from left to right. Where the document has a GET for a part, that verifies it.</summary>
internal sealed partial class PathBinder(Site site, ApiDocument document, string basePath, KnownObjects objects)
{
    private const int MaxCandidates = 8;

    private readonly ILookup<string, ApiOperation> _reads =
        document.Operations.Where(static one => one.Method == "GET").ToLookup(static read => ShapeOf(read.Route));

    private readonly Dictionary<string, bool> _exists = [];
    private readonly HashSet<string> _listed = [];

    /// <summary>Gets or sets whether it may add listings to the state of the workload.</summary>
    public bool Learns { get; set; } = true;

    /// <summary>Gets a route without the names of its parameters.</summary>
    public static string ShapeOf(string route) => Parameter.Replace(route, "{}").TrimEnd('/');

    /// <summary>Gets some path of a route. It need not exist.</summary>
    public static string SampleOf(string route) => Parameter.Replace(route, "1");

    /// <summary>Gets the read of a route; null if the document has none.</summary>
    public ApiOperation? ReadOf(string route) => _reads[ShapeOf(route)].FirstOrDefault();

    /// <summary>Creates a step that reads a path.</summary>
    public Step Read(ApiOperation read, string path) =>
        site.Get(basePath + path.TrimEnd('/') + (read.Route.EndsWith('/') ? "/" : ""), basePath + read.Route);

    /// <summary>Forgets what was missing, because writes may have created it.</summary>
    public void ForgetMisses()
    {
        _listed.RemoveWhere(collection => !objects.In(collection).Any());
        foreach (var (path, exists) in _exists)
            if (!exists)
                _exists.Remove(path);
    }

    /// <summary>Learns the objects of a listing, unless that was done.</summary>
    public void List(ApiOperation read, ApiPath path)
    {
        if (!Learns || !_listed.Add(path.Seen)) return;
        var sent = site.Explorer.Send(Read(read, path.Text));
        if (sent.HasWorked) objects.Words.Take(sent.Reply);
        if (objects.AddListed(sent, path.Seen)) site.Explorer.Keep(sent.Step with { IsSetup = true });
    }

    /// <summary>Gets the ways to fill in the route of an operation. They differ in the last parameters.</summary>
    public List<ApiPath> Bind(ApiOperation operation)
    {
        List<ApiPath> paths = [new("", "")];
        foreach (Match part in Part.Matches(operation.Route))
        {
            var (fixedPart, parameters) = (part.Groups["fixed"].Value, part.Groups["parameters"]);
            if (part.Length == 0) break;
            paths = paths.ConvertAll(path => path with
            {
                Text = path.Text + fixedPart,
                Seen = (path.Seen + fixedPart).TrimEnd('/'),
                Last = fixedPart == "/" ? path.Last : null,
            });
            if (parameters.Length > 0 && paths.Count > 0) paths = Extend(paths[0], operation, parameters);
        }

        return paths;
    }

    private List<ApiPath> Extend(ApiPath parent, ApiOperation operation, Group parameters)
    {
        var collection = operation.Route[..parameters.Index];
        var route = collection + parameters.Value;
        if (objects.In(parent.Seen).Count() < 2 && ReadOf(collection) is { } listing) List(listing, parent);

        var known = Candidates(parent, operation, collection, parameters.Value).ToList();
        var isLast = ShapeOf(route) == ShapeOf(operation.Route);
        var invented = Fill(parent, parameters.Value, owner: null, name => Invent(operation, name))!;
        var mayCreate = isLast && operation.Method is "PUT" or "POST";
        if (ReadOf(route) is not { } read) return [.. known.Take(3), invented];

        var proven = known.Append(invented).Where(path => Exists(read, path)).Take(3)
            .Select(path => path with { Proofs = [.. path.Proofs, Read(read, path.Text)] }).ToList();
        if (!mayCreate) return proven.Count > 0 || !isLast ? proven : [known.FirstOrDefault(invented)];

        var unproven = known.ExceptBy(proven.Select(static path => path.Seen), static path => path.Seen).Take(2);
        return operation.Method == "POST" ? [invented, .. proven] : [.. proven.Take(2), .. unproven, invented];
    }

    private IEnumerable<ApiPath> Candidates(ApiPath parent, ApiOperation operation, string collection, string part)
    {
        var names = Parameter.Matches(part).Select(static match => match.Groups[1].Value).ToList();
        var owners = objects.In(parent.Seen).Take(3)
            .Concat(names.AsEnumerable().Reverse().SelectMany(name => objects.Named(Nouns.Of(name)).Take(4)))
            .Concat(objects.Named(Nouns.OfRoute(collection)).Take(3))
            .Concat(objects.All.Where(one => Nouns.Of(names[0]) != "" && one.Fields.ContainsKey(Nouns.Plain(names[0])))
                .Take(2))
            .Concat(objects.Rows.Where(row => row.Noun == Nouns.OfRoute(collection)).Take(2))
            .ToList();
        return Enumerable.Range(0, 2).SelectMany(rank => owners.Select(owner => Fill(parent, part, owner, name =>
                SchemaOf(operation, name).Choices.Select(ApiValue.Of).FirstOrDefault()
                ?? owner.IdentitiesFor(name, SchemaOf(operation, name).IsNumber).ElementAtOrDefault(rank))))
            .OfType<ApiPath>().DistinctBy(static path => path.Seen).Take(MaxCandidates);
    }

    private static IOpenApiParameter? ParameterOf(ApiOperation operation, string name) =>
        operation.Parameters.FirstOrDefault(one => one.Name == name && one.In == ParameterLocation.Path);

    private static ApiSchema SchemaOf(ApiOperation operation, string name) => new(ParameterOf(operation, name)?.Schema);

    private static ApiPath? Fill(ApiPath parent, string part, KnownObject? owner, Func<string, ApiValue?> valueOf)
    {
        var values = new OrderedDictionary<string, ApiValue>();
        foreach (Match parameter in Parameter.Matches(part))
        {
            if (valueOf(parameter.Groups[1].Value) is not { } value) return null;
            values[parameter.Groups[1].Value] = value;
        }

        return parent with
        {
            Text = parent.Text
                + Parameter.Replace(part, match => Expressions.ForUrl(values[match.Groups[1].Value].Text)),
            Seen = $"{parent.Seen}/{Parameter.Replace(part, match => values[match.Groups[1].Value].Seen)}",
            Last = (values.Last().Key, values.Last().Value),
            Owner = owner,
        };
    }

    private ApiValue Invent(ApiOperation operation, string name)
    {
        var schema = SchemaOf(operation, name);
        var values = site.Explorer.Values;
        if ((ParameterOf(operation, name)?.Example
            ?? schema.Choices.Concat(schema.Examples).FirstOrDefault()) is { } given)
            return ApiValue.Of(given);
        if (schema.IsNumber || (Nouns.IsId(name) && schema.Format is null)) return ApiValue.Of($"{schema.Clamp(1)}");
        return ApiValue.Of(
            values.Typical(name, schema.Format) ?? (operation.Method is "PUT" or "POST" ? values.Next() : "1"));
    }

    private bool Exists(ApiOperation read, ApiPath path)
    {
        if (_exists.TryGetValue(path.Seen, out var exists)) return exists;
        return _exists[path.Seen] = site.Explorer.Send(Read(read, path.Text)).HasWorked;
    }

    [GeneratedRegex(@"\{([^{}]*)\}")]
    private static partial Regex Parameter { get; }

    /// <summary>Parameters in a row, as in <c>{owner}/{repo}</c>, name one object.</summary>
    [GeneratedRegex(@"(?<fixed>[^{]*)(?<parameters>\{[^{}]*\}([/.]\{[^{}]*\})*)?")]
    private static partial Regex Part { get; }
}
