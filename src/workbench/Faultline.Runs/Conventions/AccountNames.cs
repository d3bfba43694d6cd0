using System.Text.RegularExpressions;

namespace Faultline.Workbench.Conventions;

/// <summary>Guesses which fields and variables have the parts of an account.</summary>
internal static partial class AccountNames
{
    /// <summary>The user of a password for which no variable names one.</summary>
    public const string UsualUser = "admin";

    private const string UsualEmail = "admin@example.com";

    /// <summary>Gets the fields of a login or a sign-up that no document describes.</summary>
    public static IReadOnlyList<string> UsualFields { get; } = ["email", "username", "password"];

    /// <summary>Gets the accounts with which applications often come. They are tried only inside a run.</summary>
    /// <param name="service">The name of the service, which some take as the password.</param>
    public static (string User, string Email, string Password)[] DefaultsOf(string service) =>
    [
        (UsualUser, UsualUser, "admin"), (UsualUser, UsualEmail, "password"), (UsualEmail, UsualEmail, "admin"),
        (UsualUser, UsualEmail, "changeme"), (UsualUser, UsualEmail, service), ("root", "root@example.com", "root"),
        ("root", "root@example.com", "password"),
    ];

    /// <summary>Finds an account in a log, as in <c>Login with username: admin password: x7Fq2</c>.</summary>
    /// <returns>Null if no line ends with a password.</returns>
    public static (string User, string Password)? PrintedIn(string log)
    {
        if (PrintedPassword.Match(log) is not { Success: true } password) return null;
        var user = PrintedUser.Match(log) is { Success: true } named ? named.Groups["value"].Value : UsualUser;
        return (user, password.Groups["value"].Value);
    }

    /// <summary>Gets whether a field takes a password, as <c>user[password]</c> and <c>pwd</c> do.</summary>
    public static bool IsPassword(string field) =>
        Nouns.WordsOf(field).Any(static word => word is "password" or "passwd" or "pwd" or "pass" or "retype");

    /// <summary>Gets whether a field takes an e-mail address, as <c>user_email</c> does.</summary>
    public static bool IsEmail(string field) => Nouns.WordsOf(field) is [.., "email" or "mail"] or ["email", ..];

    /// <summary>Gets whether a field takes the name of a user, as <c>login</c> and <c>user_name</c> do.</summary>
    public static bool IsUser(string field) =>
        Nouns.WordsOf(field) is [.., "user" or "username" or "login" or "log" or "identifier" or "identity"]
            or [.., "user" or "wp", "name"] or ["name"];

    /// <summary>
    /// Gets whether a field of the response to a login has its token. <c>access_token</c> has, and <c>refresh_token</c>
    /// has not.
    /// </summary>
    public static bool IsToken(string field) => TokenField.IsMatch(field);

    /// <summary>Gets whether a variable has a password, as <c>ADMIN_PASSWORD</c> has.</summary>
    public static bool IsPasswordVariable(string variable) => PasswordVariable.IsMatch(variable);

    /// <summary>Gets what the variables of one account begin with: <c>ADMIN</c> for <c>ADMIN_PASSWORD</c>.</summary>
    public static string PrefixOf(string passwordVariable) => PasswordVariable.Replace(passwordVariable, "");

    /// <summary>
    /// Gets whether the rest of a variable after that prefix names an e-mail address, as <c>_EMAIL</c> does.
    /// </summary>
    public static bool IsEmailEnding(string ending) => Nouns.Plain(ending) is "email" or "mail";

    /// <summary>Gets whether the rest of a variable after that prefix names a user, as <c>_LOGIN</c> does.</summary>
    public static bool IsUserEnding(string ending) =>
        Nouns.Plain(ending) is "user" or "username" or "login" or "name" or "";

    /// <summary>Gets whether a variable has the key of an API, as <c>API_KEY</c> has.</summary>
    public static bool IsKeyVariable(string variable) => KeyVariable.IsMatch(variable);

    /// <summary>Gets whether a variable is for a store or an outside service, as <c>DB_PASSWORD</c> is.</summary>
    public static bool IsOfInfrastructure(string variable) => OfInfrastructure.IsMatch(variable);

    /// <summary>Gets whether a variable is for an administrator, as <c>ADMIN_PASSWORD</c> is.</summary>
    public static bool IsOfAdmin(string variable) => variable.Contains("ADMIN", StringComparison.OrdinalIgnoreCase);

    [GeneratedRegex("""(?im)\bpassword\b[^:=\n]{0,80}[:=] *['"]?(?<value>[^\s'"{}]{4,64})['"]?\r?$""")]
    private static partial Regex PrintedPassword { get; }

    [GeneratedRegex("""(?i)\buser(name)?( is)?( *[:=] *['"]?| ['"])(?<value>[\w.@-]{2,64})""")]
    private static partial Regex PrintedUser { get; }

    [GeneratedRegex("(?i)^(?!refresh|csrf)(.*token|jwt|access|(api_?)?key|)$")]
    private static partial Regex TokenField { get; }

    [GeneratedRegex("(?i)(_*(password|passwd)|_+(pass|pwd))$")]
    private static partial Regex PasswordVariable { get; }

    [GeneratedRegex("(?i)(api|admin|master|access|auth)_*(key|token|secret)$")]
    private static partial Regex KeyVariable { get; }

    [GeneratedRegex(
        "(?i)(^|_)(db|pg|database|postgres|mysql|maria|mongo|redis|rabbit|amqp|smtp|mail|aws|s3|stripe|ldap)")]
    private static partial Regex OfInfrastructure { get; }
}
