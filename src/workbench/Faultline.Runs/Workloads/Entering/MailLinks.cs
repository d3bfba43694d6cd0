using Faultline.Workbench.Workloads.Generating;

namespace Faultline.Workbench.Workloads.Entering;

/// <summary>Confirms a new account with the link or the code in the mail that a stub has received for it.</summary>
internal static class MailLinks
{
    private const int MaxTries = 2;

    /// <summary>A job may take longer in another run.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(2);

    /// <summary>Gets the time within which most applications send a mail.</summary>
    public static TimeSpan UsualDelay { get; } = TimeSpan.FromSeconds(10);

    public static bool CanArrive(Site site) =>
        site.Explorer.Cluster.NodeSpecs.Any(static node => node.Stub is { IsMailSink: true });

    /// <param name="site">The site at which the account has signed up.</param>
    /// <param name="account">The account.</param>
    /// <param name="apis">The APIs, which may take a token.</param>
    /// <param name="pages">Gets the pages, which may take a link.</param>
    public static void Follow(Site site, Account account, IEnumerable<ApiDoor> apis, Func<FormDoor> pages)
    {
        if (!CanArrive(site) || site.Explorer.AwaitMail(account.Email) is not var (mail, waited)) return;
        var delay = TimeSpan.FromSeconds(Math.Ceiling(waited.TotalSeconds)) * 2 + Margin;
        foreach (var token in ExpressionsFor("token", mail.Tokens.Count()))
            if (apis.Any(api => api.Confirm(account, token, delay)))
                return;

        foreach (var (link, written) in ExpressionsFor("link", mail.Links.Count()).Zip(mail.Links))
            if (pages().Open(site.Get(link, Step.RouteOf(written)) with { Delay = delay }, account))
                return;

        IEnumerable<string> ExpressionsFor(string part, int count) => Enumerable.Range(1, Math.Min(count, MaxTries))
            .Select(number => FormattableString.Invariant($"{Expressions.Mail}{account.Email} {part} {number}"))
            .Select(Expressions.Of);
    }
}
