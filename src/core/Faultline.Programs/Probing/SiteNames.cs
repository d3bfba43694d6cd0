using System.Text.RegularExpressions;
using Faultline.Programs.Supervision;

namespace Faultline.Programs.Probing;

/// <summary>Finds the host names and paths under which a project expects its visitors.</summary>
internal static partial class SiteNames
{
    private const int MaxSites = 12;

    /// <summary>Gets candidates for a node. A proxy passes the name on, so the settings of all nodes count.</summary>
    public static IEnumerable<(string Host, string Path)> For(Supervisor node, Supervisor[] all)
    {
        var routes = node.Version.EngineSockets.Any() ? all.SelectMany(InLabels) : [];
        var sites = routes.Concat(all.Prepend(node).SelectMany(InEnvironment));
        return sites.Distinct().Take(MaxSites);
    }

    /// <summary>Reads the rules of Traefik's routers.</summary>
    private static IEnumerable<(string, string)> InLabels(Supervisor node)
    {
        foreach (var (name, rule) in node.Policy.Listing?.Labels ?? [])
        {
            if (name.Split('.') is not ["traefik", "http", "routers", _, "rule"]) continue;
            var host = HostRule.Match(rule);
            var path = PathRule.Match(rule);
            yield return (host.Success ? host.Value : "localhost", path.Success ? path.Value : "/");
        }
    }

    private static IEnumerable<(string, string)> InEnvironment(Supervisor node)
    {
        // Other hosts inherit the variables of the user's shell.
        if (node.Version.Image is null) return [];
        return node.Version.Environment.Where(static variable => Setting.IsMatch(variable.Key))
            .OrderBy(static variable => variable.Key, StringComparer.Ordinal)
            .Select(static variable => Domain.Match(variable.Value.Split('@')[^1]))
            .Where(static domain => domain.Success).Select(static domain => (domain.Value, "/"));
    }

    [GeneratedRegex(@"(?<=(?<!!)\bHost\(.)[A-Za-z0-9.-]+")]
    private static partial Regex HostRule { get; }

    [GeneratedRegex(@"(?<=(?<!!)\bPath(Prefix)?\(.)/[A-Za-z0-9/._~-]*")]
    private static partial Regex PathRule { get; }

    [GeneratedRegex("(ALLOWED_?HOSTS|VIRTUAL_HOST|SERVER_NAME|DOMAINS?|(APP|SITE|PUBLIC|ROOT|EXTERNAL)_(URL|HOST))$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Setting { get; }

    [GeneratedRegex(@"([a-z0-9][a-z0-9-]{0,62}\.){1,5}[a-z]{2,20}")]
    private static partial Regex Domain { get; }
}
