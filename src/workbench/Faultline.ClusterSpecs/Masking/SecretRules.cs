using System.Text.RegularExpressions;

namespace Faultline.Workbench.Masking;

/// <summary>Tells secrets from other values, and the values that identify themselves from common words.</summary>
internal static partial class SecretRules
{
    /// <summary>Defaults of images and manuals, and the words of Faultline's own results.</summary>
    private static readonly HashSet<string> Common = new(StringComparer.OrdinalIgnoreCase)
    {
        "password", "passwd", "secret", "example", "default", "changeme", "testing", "development", "production",
        "localhost", "database", "postgres", "postgresql", "mariadb", "mongodb", "rabbitmq", "elastic", "keycloak",
        "docker", "compose", "broken", "undecided", "exceeded", "recovered", "invariants", "faultline",
    };

    /// <summary>Gets whether a variable is a secret: its name says so, and its value is no switch or path.</summary>
    public static bool IsSecret(string name, string value)
    {
        var words = WordEnd.Replace(name, "_").ToUpperInvariant();
        return SecretName.IsMatch(words) && !AboutSecret.IsMatch(words) && !Switch.IsMatch(value) && !IsPath(value);
    }

    /// <summary>Gets the password of each URL or connection string in a value.</summary>
    public static IEnumerable<string> PasswordsIn(string value) =>
        Login.Matches(value).Select(static login => login.Groups["password"].Value);

    /// <summary>Gets whether a secret can also occur in texts that have nothing to do with it.</summary>
    public static bool IsCommon(string secret) => Common.Contains(secret)
        || secret.Length < (secret.All(char.IsAsciiDigit) ? 8 : secret.All(char.IsLetter) ? 6 : 4);

    /// <summary>Gets whether a value that is no secret can only have come from its variable.</summary>
    public static bool IsDistinctive(string value) => value.Any(char.IsLetter) && !Common.Contains(value)
        && value.Length >= (value.All(char.IsLower) ? 13 : 8) && !IsPath(value);

    /// <summary>Gets whether a variable names an account or a database, which all logs mention.</summary>
    public static bool IsAccount(string name) => Account.IsMatch(name);

    /// <summary>Gets whether a word stands where a password does, as in <c>password=WORD</c>.</summary>
    public static bool IsPassword(ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        BeforePassword.IsMatch(before) || (after is ['@', ..] && BeforeLogin.IsMatch(before));

    private static bool IsPath(string value) =>
        value is ['/', ..] && (Path.Exists(value) || value.StartsWith("/run/secrets/", StringComparison.Ordinal));

    [GeneratedRegex(@"[\W_]+|(?<=[a-z])(?=[A-Z])")]
    private static partial Regex WordEnd { get; }

    [GeneratedRegex(
        @"PASSW(OR)?D|PASSPHRASE|SECRET|TOKEN(?!IZ)|CREDENTIAL|(^|_)(API|ACCESS|PRIVATE|MASTER|LICENSE)?KEYS?\d*(_|$)"
        + @"|(?<!BY|COM)PASS\d*(_|$)|(_PWD|(^|_)(PW|PAT|AUTH|AUTHORIZATION|SALT|COOKIE))\d*$")]
    private static partial Regex SecretName { get; }

    /// <summary>Such a variable says where a secret is, or how it is treated.</summary>
    [GeneratedRegex(
        @"_(FILE|PATH|DIR|NAME|PREFIX|TYPE|METHOD|ALGORITHM|ENCRYPTION|LENGTH|SIZE|COUNT|TTL|TIMEOUT|SERIALIZER"
        + @"|CONVERTER)$|(^|_)(MAX|NUM)_|^(FAULTLINE|GIT_CONFIG)_KEY")]
    private static partial Regex AboutSecret { get; }

    [GeneratedRegex(@"^\s*(|0|1|true|false|yes|no|on|off|none|null)\s*\z", RegexOptions.IgnoreCase)]
    private static partial Regex Switch { get; }

    [GeneratedRegex(@"(^|_)(USER|USERNAME|DB|DATABASE)$", RegexOptions.IgnoreCase)]
    private static partial Regex Account { get; }

    [GeneratedRegex(
        @"://[^/:@\s]*:(?<password>[^/\s]+)@|(?:^|[;?& ])(?:password|pwd|token|api_?key)=(?<password>[^;&\s'""]+)",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking)]
    private static partial Regex Login { get; }

    [GeneratedRegex(
        @"((pass(word|wd|phrase)?|pwd|secret|token|_key)[""']? ?[=:] ?|--[\w-]*(pass(word)?|token|secret) |Bearer )"
        + @"[""']?\z",
        RegexOptions.IgnoreCase | RegexOptions.RightToLeft)]
    private static partial Regex BeforePassword { get; }

    [GeneratedRegex(@"://[^/:@\s]{0,100}:\z", RegexOptions.RightToLeft)]
    private static partial Regex BeforeLogin { get; }
}
