using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads.Entering;

/// <summary>Tells the user which doors of a site have stayed closed, and what to write.</summary>
internal static class LoginAdvice
{
    private const int MaxRefusals = 3;

    /// <param name="site">The site.</param>
    /// <param name="denied">A request that is denied; null if only pages ask for a login.</param>
    /// <param name="doors">The doors that were tried.</param>
    /// <param name="hasSignedUp">Whether an account was created, although it cannot log in.</param>
    public static string For(Site site, Step? denied, IReadOnlyList<IDoor> doors, bool hasSignedUp)
    {
        var example = denied is null ? "" : $", such as `{denied.Operation}`";
        List<string> sentences = [$"what needs a login at {site.Name}{example}"];
        var refusals = doors.SelectMany(static door => door.Refusals).GroupBy(static sent => sent.Step.Operation);
        sentences.AddRange(refusals.Take(MaxRefusals).Select(static same => Describe(same.Last())));
        if (hasSignedUp && !MailLinks.CanArrive(site))
            sentences.Add("A new account cannot log in. If it waits for a mail, add a stub with `mail: true`");

        var login = doors.Select(static door => door.LoginOf(Account.Placeholder))
            .FirstOrDefault(static steps => steps.Count > 0);
        sentences.Add(login is null
            ? "No login was found. Give --header 'Authorization: Bearer TOKEN', or give --requests a file with a login"
            : $"Give {site.Name} the variables ADMIN_USER and ADMIN_PASSWORD, or give --requests a file with the lines "
                + string.Join(", ", LinesOf(login).Select(static line => line is "" ? "an empty line" : $"`{line}`")));
        sentences.Add("A `setup` command can create the account");
        return string.Join(". ", sentences);
    }

    /// <summary>Gets the lines of an <c>.http</c> file for a login, and for the read that gives it a token.</summary>
    public static IEnumerable<string> LinesOf(List<Step> steps)
    {
        foreach (var read in steps.SkipLast(1))
            foreach (var line in (string[])[$"# @name {read.Name}", $"GET {read.Url}", "###"])
                yield return line;

        var login = steps[^1];
        yield return "# @login";
        yield return $"{login.Method} {login.Url}";
        foreach (var (name, value) in login.Headers) yield return $"{name}: {value}";
        yield return "";
        yield return Page.OneLine(login.Body);
    }

    private static string Describe(SentStep refusal) =>
        $"`{refusal.Step.Operation}` gets {Page.Describe(refusal.Reply).TrimEnd('.')}";
}
