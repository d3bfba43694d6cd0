using System.Text.RegularExpressions;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sources.Forms;

namespace Faultline.Workbench.Workloads.Generating;

/// <summary>Finds the pages at which an application begins, which need not be at <c>/</c>.</summary>
internal static partial class StartPages
{
    private const int MaxLooks = 16, MaxOfKind = 4, FewLinks = 5;

    /// <summary>Gets the user's pages, the root, and the front ends to which anything else leads.</summary>
    public static List<Reply> Of(Site site)
    {
        var pages = site.Leads.Given.Select(site.Read).Append(site.Root).Where(IsPage).ToList();
        if (pages.Exists(IsShell)) return pages;

        // A site of ordinary pages has its links. Only a front end in JavaScript hides behind them.
        var hasPages = pages.Count > 0;
        var hidden = Hidden.Matches(site.Read("/robots.txt").Body).Select(static rule => rule.Groups[1].Value);
        var targets = LinksOf(site.Root).Take(MaxOfKind)
            .Concat(hidden.Take(MaxOfKind))
            .Concat(site.Leads.Mentioned.Where(static path => !PathNames.MayBeDocument(path)).Take(MaxOfKind))
            .Concat(PathNames.StartPages);
        foreach (var target in targets.Distinct().Where(IsHarmless).Take(MaxLooks))
        {
            // A link of any name may end a session.
            var page = site.Explorer.SendAnonymously(site.Get(target));
            var isNew = IsPage(page) && !pages.Exists(known => known.Body == page.Body || known.Url == page.Url);
            if (isNew && (!hasPages || IsShell(page))) pages.Add(page);
        }

        return pages;
    }

    /// <summary>Gets whether a page is little more than the scripts that draw it.</summary>
    public static bool IsShell(Reply page)
    {
        var html = new Page(page.Body);
        return SiteMap.HasFrontEnd(html, page) && html.Document.Links.Length < FewLinks
            && html.Document.QuerySelector("form[method=post i]") is null;
    }

    private static bool IsPage(Reply reply) => reply.IsHtml && (reply.IsSuccess || Site.HasLoginForm(reply));

    private static bool IsHarmless(string target) =>
        target != "/" && !PathNames.IsStatic(target) && !OperationNames.IsHazard(target);

    private static IEnumerable<string> LinksOf(Reply page) => !page.IsHtml ? [] : new Page(page.Body).Document.Links
        .Select(link => Site.TargetOf(link.GetAttribute("href") ?? "", page)).OfType<string>()
        .Where(static target => !target.Contains('?')).Distinct().OrderBy(static target => target.Length);

    [GeneratedRegex(@"(?im)^disallow: *(/[\w-]+/)\s*$")]
    private static partial Regex Hidden { get; }
}
