using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sources.Apis;
using Faultline.Workbench.Workloads.Sources.OpenApi;
using Microsoft.OpenApi;

namespace Faultline.Workbench.Workloads.Sources.JavaScript;

/// <summary>Learns an API that has no document from the scripts of a project's start pages.</summary>
/// <remarks>One service often serves the page and another the API, so each site is asked which routes it has.</remarks>
internal sealed class ScriptApi
{
    private const int MaxScripts = 40, MaxText = 32 << 20, MaxCalls = 200, MaxLooks = 6, MaxBasePaths = 5;
    private const int LongestName = 80;

    private readonly List<ScriptCall> _calls = [], _procedures = [];
    private readonly List<string> _basePaths = [], _endpoints = [];
    private readonly HashSet<string> _read = [];
    private int _length;

    public ScriptApi(IEnumerable<Site> sites)
    {
        foreach (var site in sites) Read(site);
    }

    /// <summary>Gets the paths at which the scripts may use GraphQL.</summary>
    public IEnumerable<string> Endpoints => _endpoints.Where(PathNames.IsGraphQl).Distinct();

    /// <summary>Gets the texts in the scripts that look like GraphQL.</summary>
    public List<string> Documents { get; } = [];

    /// <summary>Reads the scripts of a site's start pages that are not known yet.</summary>
    public void Read(Site site)
    {
        foreach (var page in site.StartPages) ReadScripts(site, page);
    }

    /// <summary>Gets the API that the scripts call at a site; null if they write nothing there.</summary>
    /// <param name="site">The site.</param>
    /// <param name="graphQl">Its GraphQL endpoints, whose operations are found in another way.</param>
    public Api? At(Site site, IReadOnlyList<string> graphQl)
    {
        var trpc = _endpoints.Find(static path => !PathNames.IsGraphQl(path));
        var procedures = trpc is null ? [] : _procedures.Select(call => call with { Route = trpc + call.Route });
        var calls = _calls.Concat(procedures)
            .Where(call => !PathNames.IsStatic(call.Route) && call.Route != trpc && !graphQl.Contains(call.Route))
            .GroupBy(static call => (call.Method, call.Route, call.Procedure))
            .Select(static same => same.MaxBy(static call => call.Body?.Properties?.Count ?? 0)!)
            .Take(MaxCalls).ToList();
        if (calls.TrueForAll(static call => call.Method == "GET") || BasePathAt(site, calls) is not { } basePath)
            return null;

        var document = new ApiDocument();
        var operations = calls.OrderBy(static call => call.Method is null)
            .SelectMany(call => MethodsOf(site, basePath, call), OperationOf);
        document.Operations.AddRange(operations.DistinctBy(static operation => operation.Name));
        return new Api(site, document, basePath);
    }

    private static Reply Send(Site site, string method, string route) =>
        site.Explorer.Send(site.Request(method, PathBinder.SampleOf(route))).Reply;

    /// <summary>Most frameworks list the methods of a route in their response to <c>OPTIONS</c>.</summary>
    private static IEnumerable<string> MethodsOf(Site site, string basePath, ScriptCall call)
    {
        if (call.Method is { } known) return [known];
        var reply = Send(site, "OPTIONS", basePath + call.Route);
        var allowed = reply["Allow"] ?? (reply.Status == 404 ? "GET" : "GET, POST");
        string[] methods = ["GET", "POST", "PUT", "PATCH", "DELETE"];
        return methods.Where(method => allowed.Contains(method, StringComparison.Ordinal));
    }

    private static ApiOperation OperationOf(ScriptCall call, string method)
    {
        var operation = new ApiOperation(method, call.Route, []) { IsGuessed = true, Procedure = call.Procedure };
        if (method is "GET" or "DELETE") return operation;
        var end = call.Route[call.Route.TrimEnd('/').LastIndexOf('/')..];
        var isAboutAccount = OperationNames.IsLogin(end) || OperationNames.IsSignUp(end);
        var fields = isAboutAccount ? AccountNames.UsualFields : FieldNames.Usual;
        var usual = fields.ToDictionary(static name => name, static IOpenApiSchema (_) => new OpenApiSchema());
        return operation with { MediaType = "application/json", Schema = call.Body ?? new() { Properties = usual } };
    }

    /// <summary>Gets the prefix with which the site has most of the routes; null if it has none of them.</summary>
    private string? BasePathAt(Site site, List<ScriptCall> calls)
    {
        var routes = calls.Where(static call => !OperationNames.IsHazard(call.Route))
            .OrderBy(static call => (call.Route.Contains('{', StringComparison.Ordinal), call.Method != "GET"))
            .Select(static call => call.Route).Distinct().Take(MaxLooks).ToList();
        var (path, count) = _basePaths.Prepend("").Distinct().Take(MaxBasePaths).Union(PathNames.ApiPrefixes)
            .Select(path => (path, Count: routes.Count(route => Exists(path + route)))).MaxBy(static one => one.Count);
        return count > 0 ? path : null;

        bool Exists(string route) =>
            Send(site, "GET", route) is { Status: 405 } or { Status: not (0 or 404), IsHtml: false };
    }

    private void ReadScripts(Site site, Reply page)
    {
        var targets = new List<string>();
        foreach (var element in new Page(page.Body).Document.Scripts)
        {
            if (element.GetAttribute("src") is { } link) Follow([link], page);
            else site.Explorer.Try($"a script in the start page of {site.Name}", () => ReadInline(element.Text));
        }

        for (var next = 0; next < Math.Min(targets.Count, MaxScripts); next++)
        {
            if (!_read.Add(site.Origin + targets[next])) continue;
            var name = $"the script `{Page.Excerpt(targets[next], LongestName)}` of {site.Name}";
            var reply = site.Read(targets[next]);
            if (reply is { IsSuccess: true, IsHtml: false }) site.Explorer.Try(name, () => ReadFile(name, reply));
        }

        // A script element can also have a template or data, so one that cannot be parsed needs no note.
        void ReadInline(string text) => Follow(Read(text)?.Imports ?? [], page);

        void ReadFile(string name, Reply reply)
        {
            var script = reply.IsCut ? null : Read(reply.Body);
            if (script is { IsParsed: true })
            {
                Follow(script.Imports, reply);
                return;
            }

            var reason = script is null ? "the scripts are too large" : "it cannot be parsed as JavaScript";
            site.Explorer.Reach.Gaps.Add(
                $"the requests from {name}: {reason}. Give them to --requests, or run your tests after --");
        }

        void Follow(List<string> links, Reply from)
        {
            var own = links.Select(link => Site.TargetOf(link, from)).OfType<string>();
            targets = [.. targets.Union(own.Where(static target => !ScriptNames.IsLibrary(target)))];
        }
    }

    /// <returns>The script; null if it would exceed the limit for all scripts together.</returns>
    private PageScript? Read(string text)
    {
        if (_length + text.Length > MaxText) return null;
        _length += text.Length;
        var script = new PageScript(text);
        _calls.AddRange(script.Calls);
        _procedures.AddRange(script.Procedures);
        _basePaths.AddRange(script.BasePaths);
        _endpoints.AddRange(script.Endpoints);
        Documents.AddRange(script.Documents);
        return script;
    }
}
