using Faultline.Workbench.Workloads.Sources.Apis;
using Faultline.Workbench.Workloads.Sources.Files;
using Faultline.Workbench.Workloads.Sources.GraphQl;
using Faultline.Workbench.Workloads.Sources.OpenApi;

namespace Faultline.Workbench.Workloads.Generating;

/// <summary>Gives each document or schema in a file to the first site that has its operations.</summary>
/// <param name="given">What the user has given.</param>
/// <param name="project">What the project's directory has.</param>
/// <param name="sites">The sites of the application.</param>
internal sealed class UnplacedFiles(GivenRequests given, ProjectFiles project, Func<IReadOnlyList<Site>> sites)
{
    private readonly List<(string Path, ApiDocument Document)> _given = [.. given.Documents];
    private readonly List<(string Path, ApiDocument Document)> _found = [.. project.Documents];
    private readonly List<(string Path, GraphTypes Types)> _schemas = [.. given.Schemas];
    private GraphTypes? _ofProject = project.Schema;

    /// <summary>Gets the user's documents for a site. One whose routes no site shows is for the first.</summary>
    public List<Api> TakeGiven(Site site)
    {
        var own = _given.FindAll(file => sites().Count < 2 || HasRoutes(site, file.Document)
            || !sites().Any(other => HasRoutes(other, file.Document)));
        _given.RemoveAll(own.Contains);
        return own.ConvertAll(file => ApiFinder.At(site, file.Document));
    }

    /// <summary>Gets the project's documents whose routes a site has, apart from copies of known ones.</summary>
    public List<Api> TakeOfProject(Site site, IEnumerable<Api> known)
    {
        var apis = new List<Api>();
        var names = known.SelectMany(static api => api.Document.Operations).Select(KeyOf).ToHashSet();
        foreach (var file in _found.ToList())
        {
            var operations = file.Document.Operations;
            var isOfStub =
                site.Explorer.Cluster.NodeSpecs.Any(node => node.Stub is { } stub && stub.Host == file.Document.Host);
            var isCopy = 2 * operations.Count(operation => names.Contains(KeyOf(operation))) > operations.Count;
            if (!isOfStub && !isCopy)
            {
                if (operations.Count == 0 || ApiFinder.BasePathAt(site, file.Document) is not { } basePath) continue;
                apis.Add(new Api(site, file.Document, basePath));
                names.UnionWith(operations.Select(KeyOf));
            }

            _found.Remove(file);
        }

        return apis;
    }

    /// <summary>Gets the next schema for an endpoint without introspection; null for none.</summary>
    public GraphTypes? TakeSchema()
    {
        if (_schemas is not [var first, ..])
        {
            (var found, _ofProject) = (_ofProject, null);
            return found;
        }

        _schemas.RemoveAt(0);
        return first.Types;
    }

    /// <summary>Names the files that no site has taken.</summary>
    public void NoteGaps(Reach reach)
    {
        reach.NoteSkipped("some files of the project", project.Skipped.Concat(_given.Concat(_found).Select(Explain)));
        var hasEndpoint = reach.Operations.Any(static operation => operation.Name.Contains('#'));
        foreach (var (path, _) in _schemas.Where(_ => !hasEndpoint))
            reach.Gaps.Add($"the operations of {path}: no GraphQL endpoint was found. Give --requests its URL too");
    }

    private static string Explain((string Path, ApiDocument Document) file) =>
        file.Document is { Operations: [], Skipped: [var reason, ..] }
            ? $"in {Printable.Line(file.Path)}, {reason}"
            : $"no service has the routes of {Printable.Line(file.Path)}";

    private static string KeyOf(ApiOperation operation) =>
        $"{operation.Method} {string.Join('/', PathBinder.ShapeOf(operation.Address).Split('/').TakeLast(2))}";

    private static bool HasRoutes(Site site, ApiDocument document) => ApiFinder.BasePathAt(site, document) is not null;
}
