using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Apis;

namespace Faultline.Workbench.Workloads.Sources.OpenApi;

/// <summary>Finds the OpenAPI documents of a site: where the user says, through its pages, or at usual paths.</summary>
internal sealed class ApiFinder(Site site)
{
    private const int MaxRequests = 100, MaxListed = 12;

    private readonly List<string> _denied = [];

    /// <summary>Gets the APIs that the site describes.</summary>
    public List<Api> Find()
    {
        var given = site.Leads.Given.SelectMany(target => FindAmong([target])).ToList();
        if (given.Count > 0) return given;
        if (ApiDocument.Parse(site.Root.Body) is { } atRoot) return [At(site, atRoot, "/")];
        if (ListedBy(site.Root) is [_, ..] listed) return listed;

        var folders = site.StartPages.Select(static page => Site.TargetOf(".", page)).OfType<string>()
            .Where(static folder => folder != "/");
        string[] targets =
        [
            .. LinksOf(site.Root), .. site.StartPages.SelectMany(LinksOf),
            .. site.Leads.Mentioned.Where(PathNames.MayBeDocument), .. PathNames.ApiDocuments,
            .. folders.SelectMany(static folder => PathNames.NearDocuments.Select(name => folder + name)),
        ];
        return FindAmong([.. targets.Distinct()]);
    }

    /// <summary>Tries the targets again that have asked for a login.</summary>
    public List<Api> FindDenied() => FindAmong([.. _denied]);

    /// <summary>Gets a document at the path below which its routes are, or else at the one that it names.</summary>
    public static Api At(Site site, ApiDocument document, string? target = null) =>
        new(site, document, BasePathAt(site, document, target) ?? document.BasePath) { Target = target };

    /// <summary>Finds the path below which a site has the routes; null for none. A proxy may change a part.</summary>
    public static string? BasePathAt(Site site, ApiDocument document, string? target = null)
    {
        var plain = document.Operations.Where(static one => one is { Depth: 0, Route: not "/" })
            .Where(static one => !OperationNames.IsHazard(one.Route)).ToList();
        var reads = plain.FindAll(static operation => operation.IsRead);
        var routes = (reads.Count > 0 ? reads : plain).Select(static operation => operation.Route).Take(3).ToList();
        var folders = Routes.SegmentsOf(target ?? "").SkipLast(1).Select(static segment => $"/{segment}").ToList();
        string[] candidates = [document.BasePath, "", string.Concat(folders), .. folders.Take(1)];
        return candidates.Union(PathNames.ApiPrefixes).FirstOrDefault(path => routes.Exists(route =>
            site.Explorer.Send(site.Get(path + route)).Reply is { Status: not (0 or 404), IsHtml: false }));
    }

    /// <summary>Reads a document again with other headers; null unless it then has more operations.</summary>
    public static Api? Wider(Api api, IReadOnlyList<(string Name, string Value)> headers)
    {
        if (api.Target is null) return null;
        var reply = api.Site.Explorer.Send(api.Site.Get(api.Target) with { Headers = headers }).Reply;
        var isLonger = reply.IsSuccess && WithoutScript(reply.Body).Length > api.Document.Length;
        var document = isLonger ? DocumentIn(api.Site, reply) : null;
        return document?.Operations.Count > api.Document.Operations.Count
            ? new Api(api.Site, document, api.BasePath)
            : null;
    }

    private static ApiDocument? DocumentIn(Site site, Reply reply) =>
        ApiDocument.Parse(WithoutScript(reply.Body), path =>
            Site.TargetOf(path, reply) is { } target && site.Read(target) is { IsSuccess: true, IsHtml: false } other
                ? other.Body
                : null);

    private static IEnumerable<string> LinksOf(Reply page) => PathNames.DocumentLinksIn(page.Body)
        .Select(link => Site.TargetOf(link, page)).OfType<string>()
        .Where(PathNames.MayLeadToDocument)
        .Distinct().Take(4);

    /// <summary>Swagger UI for Express has the document inside a script.</summary>
    private static string WithoutScript(string body)
    {
        if (body.Split("\"swaggerDoc\":", 2) is not [_, var rest]) return body;
        var end = rest.LastIndexOf("\"customOptions\"", StringComparison.Ordinal);
        return end < 0 ? "" : rest[..end].TrimEnd().TrimEnd(',');
    }

    /// <summary>Reads all documents that a page offers. Each may have another part of the API.</summary>
    private List<Api> ListedBy(Reply page)
    {
        var targets = PathNames.DocumentListIn(page.Body).Select(link => Site.TargetOf(link, page)).OfType<string>()
            .Distinct().ToList();
        if (targets.Count > MaxListed)
        {
            site.Explorer.Reach.Gaps.Add(
                $"the documents of {site.Name} after the first {MaxListed}: give --requests their URLs");
        }

        var apis = new List<Api>();
        foreach (var target in targets.Take(MaxListed))
        {
            var reply = site.Read(target);
            if (reply is { IsSuccess: true, IsHtml: false } && DocumentIn(site, reply) is { } document)
                apis.Add(At(site, document, target));
        }

        return apis;
    }

    private List<Api> FindAmong(List<string> targets)
    {
        for (var next = 0; next < Math.Min(targets.Count, MaxRequests); next++)
        {
            var reply = site.Read(targets[next]);
            if (Site.IsDenial(reply) && !_denied.Contains(targets[next])) _denied.Add(targets[next]);
            if (!reply.IsSuccess || (reply.Body == site.Root.Body && targets.Count > 1)) continue;
            if (!reply.IsHtml && DocumentIn(site, reply) is { } document) return [At(site, document, targets[next])];
            if (ListedBy(reply) is [_, ..] listed) return listed;

            var links = LinksOf(reply).Except(targets.Take(next + 1)).ToList();
            targets.RemoveAll(links.Contains);
            targets.InsertRange(next + 1, links);
        }

        return [];
    }
}
