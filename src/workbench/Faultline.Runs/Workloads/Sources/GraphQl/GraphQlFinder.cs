using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads.Sources.GraphQl;

/// <summary>Finds the GraphQL endpoints of a site, and asks them for their types.</summary>
internal sealed class GraphQlFinder(Site site)
{
    private const int MaxCandidates = 30;

    private const string Probe = "{ __typename }";

    private readonly HashSet<string> _tried = [];

    /// <summary>
    /// Gets the endpoints among the user's paths, the usual ones, and those that the project mentions.
    /// </summary>
    public List<string> Find() => FindAmong(
    [
        .. site.Leads.Endpoints, .. site.Leads.Given, .. PathNames.GraphQlEndpoints,
        .. site.Leads.Mentioned.Where(static path => PathNames.IsGraphQl(path) || Nouns.Of(path) == "api"),
    ]);

    /// <summary>Gets the endpoints among some paths that were not tried yet.</summary>
    public List<string> FindAmong(IEnumerable<string> paths)
    {
        var found = new List<string>();
        foreach (var path in paths.Where(path => _tried.Count < MaxCandidates && _tried.Add(path)))
        {
            if (!IsEndpoint(path)) continue;
            found.Add(path);
            _tried.Add(path.EndsWith('/') ? path[..^1] : $"{path}/");
        }

        return found;
    }

    public SentStep Introspect(string path) => Post(path, GraphTypes.Introspection);

    /// <summary>A <c>POST</c> to another kind of route could be a write, so a <c>GET</c> comes first.</summary>
    private bool IsEndpoint(string path)
    {
        if (site.Leads.Endpoints.Contains(path)) return true;
        var reply = site.Read($"{path}?query=%7B__typename%7D");
        if (!reply.IsHtml && reply is { Status: not 404, IsRedirected: false } && ProtocolSigns.IsGraphQl(reply.Body))
            return true;

        var isPlausible = PathNames.IsGraphQl(path) || site.Leads.Given.Contains(path) || reply.Status is 400 or 405;
        if (!isPlausible) return false;
        var sent = Post(path, Probe);
        var isEndpoint = sent.Reply is { IsHtml: false, Status: not 404 } && ProtocolSigns.IsGraphQl(sent.Reply.Body);
        if (!isEndpoint && sent.Reply.IsSuccess && sent.HasWritten) site.Explorer.Undo();

        // A server that denies every path has no endpoint there for all we know.
        var isGuarded = PathNames.IsGraphQl(path) && sent.Reply.Status is 401 or 403;
        return isEndpoint || (isGuarded && !Site.IsDenial(Post($"{path}-none", Probe).Reply));
    }

    private SentStep Post(string path, string query) => site.Explorer.Send(site.Request("POST", path) with
    {
        Headers = [.. site.Headers, ("Content-Type", "application/json")],
        Body = $"{{ \"query\": \"{query}\" }}",
        IsQuery = true,
    });
}
