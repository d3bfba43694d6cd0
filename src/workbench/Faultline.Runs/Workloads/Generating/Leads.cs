using System.Text.RegularExpressions;
using Faultline.Workbench.Workloads.Entering;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads.Generating;

/// <summary>The targets at which a site may have a start page, a document or an endpoint.</summary>
/// <param name="Given">Those of the URLs that the user has given.</param>
/// <param name="Endpoints">Those to which the user's own requests send GraphQL.</param>
/// <param name="Mentioned">Those in the service's log and environment, and in the project's source.</param>
internal sealed partial record Leads(
    IReadOnlyList<string> Given, IReadOnlyList<string> Endpoints, IReadOnlyList<string> Mentioned)
{
    private const int MaxOwnUrls = 8, LengthOfStart = 256 << 10;

    /// <summary>Gets the paths of its own URLs that a service has printed at its start, or has as settings.</summary>
    public static IEnumerable<string> MentionedBy(Site site)
    {
        var cluster = site.Explorer.Cluster;
        var log = site.Explorer.LogOf(site.Node);
        var settings = Accounts.VariablesOf(cluster, site.Node).Select(static variable => variable.Value);
        var text = string.Join('\n', settings.Append(log[..Math.Min(log.Length, LengthOfStart)]));
        string[] hosts = ["localhost", "127.0.0.1", "0.0.0.0", "[::]", "[::1]", .. Routes.NamesOf(cluster, site.Node)];
        return Url.Matches(text).Where(url => hosts.Contains(url.Groups["host"].Value))
            .Select(static url => url.Groups["path"].Value.TrimEnd('.')).Distinct().Take(MaxOwnUrls);
    }

    [GeneratedRegex(@"https?://(?<host>[\w.-]{1,60}|\[::1?\])(:[0-9]{1,5})?(?<path>/[A-Za-z0-9_/.-]{1,80})")]
    private static partial Regex Url { get; }
}
