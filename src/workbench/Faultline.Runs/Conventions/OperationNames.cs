using System.Text.RegularExpressions;

namespace Faultline.Workbench.Conventions;

/// <summary>Guesses from its name or route what an operation does. A guess chooses requests and experiments.</summary>
internal static partial class OperationNames
{
    /// <summary>Gets whether a route begins a session, as <c>/users/sign_in</c> and <c>/api/token</c> do.</summary>
    public static bool IsLogin(string route) => Login.IsMatch(AsPath(route));

    /// <summary>Gets whether a route makes an account, as <c>/register</c> and <c>/api/users</c> do.</summary>
    public static bool IsSignUp(string route) => SignUp.IsMatch(AsPath(route));

    /// <summary>Gets whether a route makes the first account of an installation, as <c>/api/setup</c> does.</summary>
    public static bool IsWizard(string route) => Wizard.IsMatch(AsPath(route));

    /// <summary>Gets whether a route takes the token from a mail, as <c>/auth/verify-email</c> does.</summary>
    public static bool IsConfirmation(string route) => Confirmation.IsMatch(route);

    /// <summary>Gets whether a route ends a session, as <c>/sign_out</c> does.</summary>
    public static bool IsLogout(string route) => Logout.IsMatch(AsPath(route));

    /// <summary>
    /// Gets whether a route may do harm that no read shows: it ends a login, or freezes or moves an object, as
    /// <c>/repos/{id}/archive</c> does.
    /// </summary>
    public static bool IsHazard(string route) => Hazard.IsMatch(AsPath(route));

    /// <summary>Gets whether a route only prolongs a session, as <c>/auth/refresh</c> does.</summary>
    public static bool IsRenewal(string route) => Renewal.IsMatch(AsPath(route));

    /// <summary>Gets whether a route only reports what the user does, as <c>/users/me/track/page</c> does.</summary>
    public static bool IsTracking(string route) => Tracking.IsMatch(AsPath(route));

    /// <summary>Gets whether an operation deletes, as <c>POST /posts/*/delete</c> does.</summary>
    public static bool IsDeletion(string operation) => Deletion.IsMatch(AsPath(operation));

    /// <summary>
    /// Gets whether a <c>POST</c> may only read. <c>POST /orders/search</c> may, and <c>POST /users/find_or_create</c>
    /// may not.
    /// </summary>
    public static bool IsQuery(string operation) => Query.IsMatch(operation);

    /// <summary>Gets the name of an operation at a shared address: <c>buy</c> of <c>POST /api#buy</c>.</summary>
    public static string? ProcedureOf(string operation) => operation.Split('#', 2).ElementAtOrDefault(1);

    /// <summary>Gets the words that say what a procedure is about: <c>order</c> of <c>deleteOrders</c>.</summary>
    public static string[] SubjectOf(string procedure) =>
        [.. Nouns.WordsOf(procedure).Where(static word => !NoSubject.IsMatch(word))];

    /// <summary>Gets whether a procedure makes a new object, as <c>createOrder</c> and <c>orderCreate</c> do.</summary>
    public static bool IsCreation(string procedure) =>
        Nouns.WordsOf(procedure) is ["create" or "insert" or "new", ..] or [.., "create"];

    /// <summary>Gets whether a procedure only changes fields, as <c>updateOrder</c> does.</summary>
    public static bool IsUpdate(string procedure) =>
        Nouns.WordsOf(procedure) is ["update" or "edit" or "patch" or "rename", ..] or [.., "update" or "edit"];

    /// <summary>Gets whether a route may be only for administrators, as <c>/admin/users</c> is.</summary>
    public static bool IsForAdmins(string route) => route.Contains("admin", StringComparison.Ordinal);

    /// <summary>
    /// Gets whether an active object of a kind reacts to later requests, and perhaps to itself, as a <c>webhook</c>
    /// does.
    /// </summary>
    public static bool IsReactive(string noun) => noun is "hook" or "webhook" or "automation" or "trigger" or "monitor";

    /// <summary>Writes <c>/api#deleteOrder</c> as <c>/api/delete-order</c>.</summary>
    private static string AsPath(string route) => route.Split('#', 2) is [var address, var procedure]
        ? $"{address}/{string.Join('-', Nouns.WordsOf(procedure))}"
        : route;

    [GeneratedRegex("(?i)log_?-?(in|on)|sign_?-?in|/(access.)?tokens?/?$|/sessions?(/new)?/?$|/auth(enticate)?/?$|jwt")]
    private static partial Regex Login { get; }

    [GeneratedRegex("(?i)regist|sign_?-?up|/(users|accounts|customers|join)(/open)?/?$|create.?(user|account)$")]
    private static partial Regex SignUp { get; }

    [GeneratedRegex("(?i)set-?up|install|bootstrap|wizard|onboard|first.?(run|user|admin)|initial|/init/?$")]
    private static partial Regex Wizard { get; }

    [GeneratedRegex("(?i)verif|confirm|(?<!de)activat")]
    private static partial Regex Confirmation { get; }

    [GeneratedRegex(
        "^(create|insert|new|add|update|edit|set|unset|delete|remove|get|list|all|find|to|from|for|by|pk)$")]
    private static partial Regex NoSubject { get; }

    [GeneratedRegex("(?i)(auth|token|session|jwt)s?[/._-](refresh|renew)|(refresh|renew).?(token|session)"
        + "|^\\w+ /(api/)?renew$")]
    private static partial Regex Renewal { get; }

    [GeneratedRegex(@"(?i)[/._-](track|telemetry|analytics|beacon|heartbeat|keep-?alive|csp-report"
        + @"|(frontend|client)-metrics|(socket|engine)\.io|sockjs)([/?]|$)")]
    private static partial Regex Tracking { get; }

    [GeneratedRegex("(?i)(log|sign).?(out|off)")]
    private static partial Regex Logout { get; }

    [GeneratedRegex("(?i)(log|sign).?(out|off)|password|archive|/close$|[}*]/(rename|transfer)$|/(block|ban)s?/"
        + "|disable|deactivate|reset|shutdown|restart|[/-]refresh(.?token)?/?$|/cancel-")]
    private static partial Regex Hazard { get; }

    [GeneratedRegex(@"(?i)^DELETE |[/_=.-](delete|remove|destroy|unset)([/_-]|$)")]
    private static partial Regex Deletion { get; }

    [GeneratedRegex(@"^POST \S*[/:._#=](?i:filter|search|query|paginate|count|history|list|find|get)"
        + @"(?![_-]?(?i:or|and)[_A-Z-])([_A-Z-][\w-]*)?/?$")]
    private static partial Regex Query { get; }
}
