using System.Text.RegularExpressions;

namespace Faultline.Workbench.Conventions;

/// <summary>Guesses which values of a response are tokens, which must be masked.</summary>
internal static partial class TokenNames
{
    /// <summary><c>refresh_token</c> and <c>sid</c> are. <c>token_type</c> is not.</summary>
    public static bool Includes(string name) => TokenName.IsMatch(name);

    /// <summary>Gets whether a body may have such a name. That saves the parsing of most responses.</summary>
    public static bool MayBeIn(string body) => TokenField.IsMatch(body);

    /// <summary>Gets whether a field, a cookie or a route has the token against forged requests.</summary>
    public static bool IsCsrf(string name) => Csrf.IsMatch(name);

    /// <summary>Gets the headers in which frameworks expect the value of such a field or cookie.</summary>
    public static string[] CsrfHeadersFor(string name) => name.Contains("xsrf", StringComparison.OrdinalIgnoreCase)
        ? ["X-XSRF-Token", "X-XSRFToken"]
        : ["X-CSRF-Token", "X-CSRFToken"];

    /// <summary>Gets whether a field has the token that renews a session, as <c>refresh_token</c> has.</summary>
    public static bool IsRefresh(string field) => Nouns.WordsOf(field) is ["refresh"] or [.., "refresh", "token"];

    /// <summary>Gets whether a field may take the token from a mail, as <c>code</c> may.</summary>
    public static bool IsOfMail(string field) => Nouns.WordsOf(field) is [.., "token" or "code" or "key" or "otp"];

    [GeneratedRegex("(?i)[cx]srf")]
    private static partial Regex Csrf { get; }

    [GeneratedRegex(@"(?i)(token|secret|jwt|api[-_]?key|authorization|^access|^refresh|^session|^sid)\z")]
    private static partial Regex TokenName { get; }

    [GeneratedRegex("(?i)token|secret|jwt|key|authorization|access|refresh|session|sid")]
    private static partial Regex TokenField { get; }
}
