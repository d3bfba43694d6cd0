using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Apis;
using Faultline.Workbench.Workloads.Sources.GraphQl;
using Faultline.Workbench.Workloads.Sources.JavaScript;
using Faultline.Workbench.Workloads.Sources.OpenApi;

namespace Faultline.Workbench.Workloads.Generating;

/// <summary>Finds the APIs of one site: in documents and schemas, or else in the scripts of its pages.</summary>
/// <param name="site">The site.</param>
/// <param name="files">The documents and schemas in files that no site has taken.</param>
/// <param name="scripts">Reads the scripts of the project; it returns null if some service has a document.</param>
internal sealed class ApiSurvey(Site site, UnplacedFiles files, Func<ScriptApi?> scripts)
{
    private readonly ApiFinder _documents = new(site);
    private readonly GraphQlFinder _graph = new(site);

    /// <summary>The GraphQL endpoints whose operations are not known, each with its refusal to tell.</summary>
    private readonly OrderedDictionary<string, SentStep> _silent = [];

    private bool _isDescribed;

    private Explorer Explorer => site.Explorer;

    /// <summary>Gets those in OpenAPI documents.</summary>
    public List<Api> FindDocuments()
    {
        var apis = new List<Api>();
        Explorer.Try($"the OpenAPI document of {site.Name}", () =>
        {
            apis.AddRange(files.TakeGiven(site));
            if (apis.Count == 0 || site.Leads.Given.Count > 0) apis.AddRange(_documents.Find());
            apis.AddRange(files.TakeOfProject(site, apis));
        });
        _isDescribed |= apis.Count > 0;
        return apis;
    }

    public List<Api> FindAll()
    {
        var apis = FindDocuments();
        Explorer.Try($"the GraphQL schema of {site.Name}", () => apis.AddRange(Introspect(_graph.Find())));
        Explorer.Try($"the scripts that call {site.Name}", () => apis.AddRange(Guess(readsAgain: false)));
        return apis;
    }

    /// <summary>Gets those that only a user with a session can find.</summary>
    /// <param name="known">The APIs so far.</param>
    public List<Api> FindAfterLogin(IReadOnlyList<Api> known)
    {
        var apis = new List<Api>();
        Explorer.Try($"the API of {site.Name} after the login", () =>
        {
            if (!_isDescribed) apis.AddRange(_documents.FindDenied());
            _isDescribed |= apis.Count > 0;
            apis.AddRange(Introspect([.. _silent.Keys]));
            if (known.Count + apis.Count > 0) return;
            site.Reload();
            if (site.StartPages.Any(StartPages.IsShell)) apis.AddRange(Guess(readsAgain: true));
        });
        return apis;
    }

    /// <summary>Gets whether a path has a GraphQL endpoint whose operations are not known yet.</summary>
    public bool IsEndpoint(string path) => _silent.ContainsKey(path);

    public void NoteGaps()
    {
        foreach (var (path, refusal) in _silent)
        {
            Explorer.Reach.Gaps.Add($"GraphQL at {site.Name}{Printable.Line(path)}: its introspection gets "
                + $"{Page.Describe(refusal.Reply)}. Give --requests its schema as a .graphql file");
        }
    }

    private List<Api> Introspect(List<string> endpoints)
    {
        var apis = new List<Api>();
        foreach (var path in endpoints)
        {
            var sent = _silent[path] = _graph.Introspect(path);
            if ((GraphTypes.OfIntrospection(sent.Reply.Body) ?? files.TakeSchema()) is not { } types) continue;
            _silent.Remove(path);
            apis.Add(new Api(site, new GraphOperations(types, path).All(), basePath: ""));
        }

        _isDescribed |= apis.Count > 0;
        return [.. apis.OrderByDescending(static api => api.Document.Operations.Count)];
    }

    private List<Api> Guess(bool readsAgain)
    {
        if (_isDescribed || scripts() is not { } source) return [];
        if (readsAgain) source.Read(site);
        var apis = Introspect(_graph.FindAmong(source.Endpoints));
        string[] endpoints = [.. _silent.Keys, .. apis.Select(static api => api.Endpoint).OfType<string>()];
        if (source.At(site, endpoints) is { } calls) apis.Insert(0, calls);
        if (_silent.Keys.FirstOrDefault() is not { } path) return apis;

        var written = ScriptedOperations.In(source.Documents, path);
        if (written.Operations.Count == 0) return apis;
        _silent.Remove(path);
        return [.. apis, new Api(site, written, basePath: "")];
    }
}
