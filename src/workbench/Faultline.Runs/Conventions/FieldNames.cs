using System.Text.RegularExpressions;

namespace Faultline.Workbench.Conventions;

/// <summary>Guesses which value a field of a request needs.</summary>
internal static partial class FieldNames
{
    /// <summary>
    /// Gets the fields that stand for a body that a script builds elsewhere. Errors name what else it needs.
    /// </summary>
    public static IReadOnlyList<string> Usual { get; } = ["name", "title", "text", "value", "description"];

    /// <summary>Gets whether a field limits a listing, as <c>per_page</c> does.</summary>
    public static bool IsPageSize(string field) => PageSize.IsMatch(field);

    /// <summary>Gets whether a field tells one request from another, as <c>Idempotency-Key</c> does.</summary>
    public static bool IsRequestKey(string field) => RequestKey.IsMatch(field);

    /// <summary>Gets whether a field repeats the version of its object, as <c>lock_version</c> does.</summary>
    public static bool IsVersion(string field) => Version.IsMatch(field);

    /// <summary>Gets whether a switch is better on, as <c>is_active</c> and <c>accept_terms</c> are.</summary>
    public static bool IsEnabling(string field) => Enabling.IsMatch(field);

    /// <summary>Gets whether a field is an amount, as <c>quantity</c> is.</summary>
    public static bool IsAmount(string field) => Amount.IsMatch(field);

    /// <summary>Gets whether a field has the state of an object, as <c>order_status</c> has.</summary>
    public static bool IsState(string field) => Nouns.WordsOf(field) is [.., "state" or "status"];

    /// <summary>
    /// Gets whether a field of JSON says which operation is meant, as <c>action</c> does and <c>type</c> does not.
    /// </summary>
    public static bool IsCommand(string field) => field is "action" or "op" or "operation" or "cmd" or "command";

    /// <summary>Gets whether a field names one of two parties, as <c>from_account_id</c> does.</summary>
    public static bool IsParty(string field) => Party.IsMatch(field);

    /// <summary>Gets whether even the least request should have a field, such as <c>title</c>.</summary>
    public static bool IsMainText(string field) => field is "title" or "description" or "body";

    /// <summary>Gets whether a field gives its object another name, as <c>new_name</c> does.</summary>
    public static bool IsNewValue(string field) => Nouns.WordsOf(field) is ["new", ..];

    /// <summary>Gets whether a field tells an action its object, as <c>run_id</c> and <c>name</c> do.</summary>
    public static bool IsSubject(string field) => Nouns.IsId(field) || field is "name" or "version";

    /// <summary>Gets whether a field never refers to another object, as <c>email</c> does not.</summary>
    public static bool IsNeverReference(string field) =>
        Nouns.Plain(field) is "email" or "content" or "body" or "message" or "key";

    /// <summary>Gets whether a field refers to an object that has the same field, as <c>sku</c> does.</summary>
    public static bool IsArticleCode(string field) => Nouns.Plain(field) is "sku" or "code" or "isbn";

    /// <summary>Gets whether a field names a format, as <c>content_type</c> does.</summary>
    public static bool IsFormat(string field) => Nouns.WordsOf(field) is [.., "content", "type"] or [.., "format"];

    /// <summary>
    /// Gets whether a field takes a public key, as a <c>key</c> does whose description has <c>SSH</c>.
    /// </summary>
    public static bool IsPublicKey(string field, string? description) =>
        Nouns.Of(field) == "key" && description?.Contains("SSH", StringComparison.Ordinal) == true;

    /// <summary>
    /// Gets whether a field repeats a value of a response that is no id, as <c>lock_version</c> and <c>page_token</c>
    /// do.
    /// </summary>
    public static bool IsEchoed(string field) => Nouns.Of(field) is "version" or "token" or "tag";

    /// <summary>
    /// Gets whether a parameter of a query or a cookie is a secret, as <c>api_key</c> is. There, <c>key</c> is usually
    /// that of an object or of a sort order.
    /// </summary>
    public static bool IsSecretParameter(string name) => SecretParameter.IsMatch(name);

    [GeneratedRegex("(?i)^(limit|max_?results|page_?size|per_?page)$")]
    private static partial Regex PageSize { get; }

    [GeneratedRegex("(?i)idempoten|request.?id")]
    private static partial Regex RequestKey { get; }

    [GeneratedRegex("(?i)^((lock|expected|row)_?)?(version|revision|sha|etag)$")]
    private static partial Regex Version { get; }

    [GeneratedRegex("(?i)init|^(is_?)?(active|enabled|published)$|agree|accept")]
    private static partial Regex Enabling { get; }

    [GeneratedRegex(
        "(?i)^(stock(_?(on_?hand|quantity|count|level))?|quantity|qty|amount|balance|price|count|seats|capacity"
        + "|total|credits?)$")]
    private static partial Regex Amount { get; }

    [GeneratedRegex(
        "(?i)^(from|to|source|target|destination|sender|recipient|head|base)(_?(id|account|account_?id))?$")]
    private static partial Regex Party { get; }

    [GeneratedRegex("(?i)password|passwd|pwd|secret|token|api_?key")]
    private static partial Regex SecretParameter { get; }
}
