using System.Text.RegularExpressions;

namespace Faultline.Workbench.Conventions;

/// <summary>Guesses what the names in the JavaScript of a page mean.</summary>
internal static partial class ScriptNames
{
    /// <summary>Gets whether a script is not the application's own, as <c>/js/jquery.min.js</c> is not.</summary>
    public static bool IsLibrary(string target) => Library.IsMatch(target);

    /// <summary>Gets whether a script may send requests, as one with <c>fetch</c> does.</summary>
    public static bool SendsRequests(string script) => Client.IsMatch(script);

    /// <summary>Gets the paths that a page reads by itself: <c>/items</c> of <c>fetch("/items")</c>.</summary>
    public static IEnumerable<string> PathsReadBy(string page) =>
        Fetched.Matches(page).Select(static call => call.Groups["url"].Value);

    /// <summary>Gets whether a setting has the prefix of all routes, as <c>baseURL</c> has.</summary>
    public static bool IsBasePath(string setting) => BaseSetting.IsMatch(setting);

    /// <summary>Gets whether an option of a call has its URL, as <c>endpoint</c> has.</summary>
    public static bool IsUrl(string option) => UrlOption.IsMatch(option);

    /// <summary>Gets whether an option of a call has its method, as <c>type</c> has.</summary>
    public static bool IsMethod(string option) => option is "method" or "type";

    /// <summary>Gets whether an option of a call has its body, as <c>data</c> has.</summary>
    public static bool IsBody(string option) => option is "body" or "data" or "json";

    /// <summary>
    /// Gets whether any function that is given a route probably requests it, as with <c>/api/items</c>.
    /// </summary>
    public static bool IsApiRoute(string route) => route.Contains("api/", StringComparison.Ordinal);

    /// <summary>
    /// Gets the method of a call by tRPC's client: <c>POST</c> for <c>useMutation</c>; null for none.
    /// </summary>
    public static string? TrpcMethodOf(string function) => function switch
    {
        "mutate" or "useMutation" or "mutationOptions" => "POST",
        "query" or "useQuery" or "queryOptions" => "GET",
        _ => null,
    };

    /// <summary>Gets whether a variable is true or false, as <c>done</c> is.</summary>
    public static bool IsBoolean(string variable) => variable is "checked" or "done" or "completed";

    [GeneratedRegex(@"(?i)node_modules|/@|jquery|bootstrap|polyfill|vendor|\.css(\?|$)")]
    private static partial Regex Library { get; }

    [GeneratedRegex(@"\b(fetch|import|XMLHttpRequest|WebSocket|axios|ajax|post)\b")]
    private static partial Regex Client { get; }

    [GeneratedRegex("""(\b(fetch|get|getJSON)\(|hx-get=)["'`](?<url>/[^"'`$\s]*)["'`]""")]
    private static partial Regex Fetched { get; }

    [GeneratedRegex("(?i)^(base|api|prefix)_?(url|path)$|^(api_?)?(root|base|prefix)$")]
    private static partial Regex BaseSetting { get; }

    [GeneratedRegex("^(url|relativeUrl|path|endpoint)$")]
    private static partial Regex UrlOption { get; }
}
