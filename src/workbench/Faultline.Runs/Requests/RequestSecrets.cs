using System.Text.RegularExpressions;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Requests.Generating;

namespace Faultline.Workbench.Requests;

/// <summary>Tells the <see cref="Mask"/> of the credentials and session tokens of a workload.</summary>
internal static partial class RequestSecrets
{
    private const int ShortestToken = 12;

    /// <summary>Gets whether a header says who the user is.</summary>
    public static bool IsCredential(string header) => Credential.IsMatch(header);

    /// <summary>Adds those that are written in a step.</summary>
    public static void Add(Step step)
    {
        foreach (var (name, value) in step.Headers.Where(static header => IsCredential(header.Name)))
            Add(name, Scheme.Replace(value, ""));
        foreach (Match secret in SecretField.Matches($"{step.Url}\n{step.Body}"))
            Add(secret.Groups["name"].Value, secret.Groups["value"].Value);
    }

    /// <summary>Adds the tokens and cookies with which a login has responded.</summary>
    public static void Add(Reply login)
    {
        var tokens = JsonText.Leaves(login.Body).Where(static leaf => IsCredential(leaf.Key))
            .Select(static leaf => leaf.Value).Concat(CookiesOf(login).Select(static cookie => cookie.Value));
        foreach (var token in tokens.Where(static token => token.Length >= ShortestToken)) Add("SESSION_TOKEN", token);
    }

    public static IEnumerable<(string Name, string Value)> CookiesOf(Reply reply) => reply.Fields
        .Where(static header => header.Name.Equals("Set-Cookie", StringComparison.OrdinalIgnoreCase))
        .Select(static header => header.Value.Split(';')[0].Split('=', 2)).Select(static pair => (pair[0], pair[^1]));

    private static void Add(string name, string value)
    {
        if (value.Contains("{{", StringComparison.Ordinal) || SampleValues.IsOwn(value)) return;
        Mask.Values.AddSecret(name.ToUpperInvariant().Replace('-', '_'), value, isLiteral: true);
    }

    [GeneratedRegex("(?i)auth(?!or$)|token|secret|session|cookie|jwt|^access$|(api|master|access)[-_]?key")]
    private static partial Regex Credential { get; }

    [GeneratedRegex(@"(?i)^(basic [^: ]*[: ]|(basic|bearer|token|jwt) )")]
    private static partial Regex Scheme { get; }

    [GeneratedRegex("""
        (?i)(?<name>password|passwd|pwd|secret|token|api_?key)\w{0,20}
        ( "\s*:\s*"(?<value>(\\.|[^"\\])+) | (%5D|\])?=(?<value>[^&\s"]+) | \]?"\r?\n\r?\n(?<value>[^\r\n]+) )
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex SecretField { get; }
}
