using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Apis;

namespace Faultline.Workbench.Workloads.Entering;

/// <summary>Gives the requests for an API the token against forged requests, as its front end would.</summary>
/// <remarks>The token is in a cookie, in the start page, or in the response to an operation of its own.</remarks>
internal static class CsrfTokens
{
    /// <summary>Gets the reads that give a token.</summary>
    public static IEnumerable<Step> ReadsOf(Api api) => api.Document.Operations
        .Where(static read => read is { Method: "GET", Depth: 0 } && TokenNames.IsCsrf(read.Route)).Take(1)
        .Select(read => api.Site.Get(api.BasePath + read.Route));

    /// <summary>Fetches the token. A login usually changes it, so its steps are sent again with each login.</summary>
    public static void Take(Api api)
    {
        var site = api.Site;
        var pages = site.StartPages.Prepend(site.Root).Where(HasToken).Take(1)
            .Select(page => site.Get(site.Root == page ? "/" : Site.TargetOf(page.Url, page) ?? "/"));
        foreach (var read in ReadsOf(api).Concat(pages).Take(1))
        {
            var sent = site.Explorer.Send(read);
            if (!sent.HasWorked) continue;
            site.Explorer.Keep(sent.Step with { IsLogin = true, IsSetup = true });
            site.Tokens = site.Tokens with { Csrf = TokenIn(sent) ?? site.Tokens.Csrf };
        }

        var cookie = site.Explorer.Client.CookiesOf(site.User).Names.FirstOrDefault(TokenNames.IsCsrf);
        if (cookie is not null) Send(site, cookie, Expressions.Of($"$cookie {cookie}"));
        if (site.Tokens.Csrf is { } token) Send(site, "csrf", token);
    }

    private static void Send(Site site, string source, string token) =>
        site.Set(TokenNames.CsrfHeadersFor(source).Select(header => (header, token)));

    private static bool HasToken(Reply page) =>
        PathOfToken(page) is not null
            || ReplySecrets.CookiesOf(page).Any(static cookie => TokenNames.IsCsrf(cookie.Name));

    private static string? PathOfToken(Reply page)
    {
        var html = page.IsHtml ? new Page(page.Body) : null;
        return FormNames.TokenPaths.FirstOrDefault(path => html?.Find(path) is not (null or ""));
    }

    private static string? TokenIn(SentStep sent)
    {
        if (PathOfToken(sent.Reply) is { } path) return Expressions.OfBody(sent.Step.Name, path);
        var strings = SessionTokens.Find(sent, static _ => true).ToList();
        return SessionTokens.Find(sent, static key => TokenNames.IsCsrf(key) || key == "token").FirstOrDefault()
            ?? (strings is [var only] && TokenNames.IsCsrf(sent.Step.Url) ? only : null);
    }
}
