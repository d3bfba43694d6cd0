using System.Text.RegularExpressions;

namespace Faultline.Workbench.Conventions;

/// <summary>Guesses where a site has its pages and documents, and what is at a target.</summary>
internal static partial class PathNames
{
    /// <summary>Gets the usual pages with a form to log in.</summary>
    public static IReadOnlyList<string> LoginPages { get; } =
        ["/login", "/admin/", "/accounts/login/", "/users/sign_in", "/wp-login.php"];

    /// <summary>Gets the usual paths of an OpenAPI document, or of a page that shows one.</summary>
    public static IReadOnlyList<string> ApiDocuments { get; } =
    [
        "/openapi.json", "/swagger.json", "/swagger/v1/swagger.json", "/openapi/v1.json", "/v3/api-docs", "/docs",
        "/api-docs", "/api/openapi.json", "/api/v1/openapi.json", "/api/schema/", "/api/docs", "/openapi.yaml",
        "/swagger", "/api/swagger", "/swagger/doc.json", "/api-json", "/documentation/json", "/v2/api-docs",
        "/q/openapi", "/openapi", "/apispec_1.json", "/server/specs/oas", "/api/swagger.json", "/swagger.yaml",
        "/openapi/", "/openapi.yml", "/docs/openapi.json", "/docs/swagger.json", "/docs/json", "/redoc", "/schema/",
        "/api/openapi", "/api/openapi.yaml", "/api/docs.json", "/api-docs.json", "/api-docs/v1/swagger.yaml",
        "/v1/openapi.json", "/api/v1/docs", "/api/v1/schema", "/api/v1/swagger.json", "/api/v2/openapi.json",
        "/api/v2/schema", "/api/v1/_openapi",
        .. InEach(["/api", "/doc", "/docs"], ["openapi", "openapi.json", "swagger.json", "spec.json", "spec.yaml"]),
    ];

    /// <summary>Gets the same below the path of an application that is not at the root.</summary>
    public static IReadOnlyList<string> NearDocuments { get; } =
        ["openapi.json", "swagger.json", "docs", "v3/api-docs", "api/openapi.json", "swagger/v1/swagger.json"];

    /// <summary>Gets the usual paths of a GraphQL endpoint.</summary>
    public static IReadOnlyList<string> GraphQlEndpoints { get; } =
        ["/graphql", "/graphql/", "/api/graphql", "/v1/graphql", "/gql", "/query"];

    /// <summary>Gets the usual paths of an application that leaves the root to something else.</summary>
    public static IReadOnlyList<string> StartPages { get; } = ["/admin/", "/app/", "/ui/", "/dashboard/", "/web/"];

    /// <summary>Gets the usual prefixes of the routes of an API.</summary>
    public static IReadOnlyList<string> ApiPrefixes { get; } = ["/api", "/api/v1"];

    /// <summary>Gets whether a path is named after GraphQL, as <c>/api/graphql</c> is.</summary>
    public static bool IsGraphQl(string path) => GraphQl.IsMatch(path);

    /// <summary>Gets whether a path may have an OpenAPI document, as <c>/api/v2/schema</c> may.</summary>
    public static bool MayBeDocument(string path) => Document.IsMatch(path);

    /// <summary>Gets the paths in source code that may have a document or an endpoint.</summary>
    public static IEnumerable<string> ApisIn(string source) =>
        ApiInSource.Matches(source).Select(static path => path.Value);

    /// <summary>
    /// Gets whether a route is one that a framework generates for each table, as <c>/admin/auth/user/add/</c> is.
    /// </summary>
    public static bool IsAdministration(string route) => Administration.IsMatch(route);

    /// <summary>Gets whether a target is a file without data, as <c>/app.css?v=2</c> is.</summary>
    public static bool IsStatic(string target) => StaticFile.IsMatch(target);

    /// <summary>
    /// Gets whether a route ends with a program, and so with no slug, as <c>/wp-admin/edit.php</c> does.
    /// </summary>
    public static bool IsServerScript(string route) => ServerScript.IsMatch(route);

    /// <summary>
    /// Gets the parameters that are part of a route: <c>action=edit</c> of <c>/index.php?action=edit&amp;id=7</c>.
    /// </summary>
    public static IEnumerable<string> RoutingIn(string target) =>
        Routing.Matches(target).Select(static pair => pair.Value);

    /// <summary>
    /// Leaves out a title beside an action, where it names an object: <c>/?title=Home&amp;action=edit</c> becomes
    /// <c>/?action=edit</c>.
    /// </summary>
    public static string WithoutObject(string route) => ActedOn.Replace(route, "");

    /// <summary>
    /// Gets the links of a page that may lead to an OpenAPI document, such as <c>"/v1/openapi"</c>. Swagger UI and
    /// Redoc can be given one of any name, as in <c>url: "/shop.yaml"</c>.
    /// </summary>
    public static IEnumerable<string> DocumentLinksIn(string page) =>
        ViewerSetting.Matches(page).Concat(Link.Matches(page)).Select(static link => link.Groups[1].Value);

    /// <summary>Gets the documents that Swagger UI offers, as in <c>urls: [{ url: "/a" }]</c>.</summary>
    public static IEnumerable<string> DocumentListIn(string page) =>
        ListedUrl.Matches(ViewerList.Match(page).Value).Select(static link => link.Groups[1].Value);

    /// <summary>
    /// Gets whether a target may have a document or name one. Of the files, only one like <c>/swagger-ui-init.js</c>
    /// may.
    /// </summary>
    public static bool MayLeadToDocument(string target) =>
        !IsStatic(target) || target.Contains("init", StringComparison.Ordinal);

    private static IEnumerable<string> InEach(string[] directories, string[] names) =>
        directories.SelectMany(directory => names.Select(name => $"{directory}/{name}"));

    [GeneratedRegex(
        @"(?i)^[^?]*\.(css|m?js|map|png|jpe?g|gif|svg|ico|webp|woff2?|ttf|pdf|zip|gz|atom|rss|csv|mp[34]|wasm)(\?|$)")]
    private static partial Regex StaticFile { get; }

    [GeneratedRegex(@"(?i)^/[\w/.-]{0,60}(graphql|gql)/?\z")]
    private static partial Regex GraphQl { get; }

    [GeneratedRegex("(?i)openapi|swagger|docs?\\b|schema|spec\\b")]
    private static partial Regex Document { get; }

    [GeneratedRegex("""
        (?<=["'`\ ])/[\w/.-]{0,60}?(graphql|gql|[-_]api|(openapi|swagger)(\.json|\.ya?ml)?|schema)/?(?=["'`])
        """)]
    private static partial Regex ApiInSource { get; }

    [GeneratedRegex(@"^([A-Z]+ )?(/[\w-]+)?/([a-z]+_|django-)?admin/[^/?]+/[^/?]")]
    private static partial Regex Administration { get; }

    [GeneratedRegex(@"^[^?]*\.(php|cgi|pl|jsp|do|action|aspx)(\?|$)")]
    private static partial Regex ServerScript { get; }

    [GeneratedRegex(
        "(?<=[?&])_?(action|do|route|module|controller|page|tab|title|view|task|op|r)=[A-Za-z][A-Za-z_/:.-]*")]
    private static partial Regex Routing { get; }

    [GeneratedRegex("title=[^&]*&(?=action=)")]
    private static partial Regex ActedOn { get; }

    [GeneratedRegex("""
        (?i)["']((?:https?:|\.)?/[^"'\s<>]{0,200}?(?:openapi|swagger|api-?docs?|/schema|spec\b)[^"'\s<>]{0,100})["']
        """)]
    private static partial Regex Link { get; }

    [GeneratedRegex("""(?i)url["']?\s{0,9}[:=]\s{0,9}["']([^"'\s<>]{1,200}\.(?:json|ya?ml))["']""")]
    private static partial Regex ViewerSetting { get; }

    [GeneratedRegex("""\burls["']?\s{0,9}:\s{0,9}\[[^\]]{1,9000}\]""")]
    private static partial Regex ViewerList { get; }

    [GeneratedRegex("""\burl["']?\s{0,9}:\s{0,9}["']([^"'\s<>]{1,200})["']""")]
    private static partial Regex ListedUrl { get; }
}
