using System.Text.RegularExpressions;

namespace Faultline.Workbench.Conventions;

/// <summary>Guesses what the fields and attributes of a form are for.</summary>
internal static partial class FormNames
{
    /// <summary>Selects the forms that post, and the links and buttons that a script turns into one.</summary>
    public const string Selector = "form[method=post i], a[data-method], a[data-turbo-method], "
        + "[data-url][data-confirm], [hx-post], [hx-put], [hx-delete]";

    /// <summary>Gets the XPaths at which a page may have its token against forged requests.</summary>
    public static IReadOnlyList<string> TokenPaths { get; } =
        ["//meta[@name='csrf-token']/@content", "//*/@data-csrf-token"];

    /// <summary>Gets the attributes that may have the target of an element, other than <c>action</c>.</summary>
    public static IReadOnlyList<string> TargetAttributes { get; } =
        ["hx-post", "hx-put", "hx-delete", "data-url", "href"];

    /// <summary>
    /// Gets whether a fixed field tells its target what to do. <c>action=add</c> does, and <c>id=7</c> does not.
    /// </summary>
    public static bool IsCommand(string pair) => Command.IsMatch(pair);

    /// <summary>
    /// Gets whether a hidden field may differ each time that its page is read, as <c>_wpnonce</c> and
    /// <c>lock_version</c> do.
    /// </summary>
    public static bool IsFresh(string field) =>
        HeaderNames.IsCredential(field) || IsToken(field) || Nouns.Of(field) is "version";

    /// <summary>Gets whether a field has a token against forged requests, as <c>_wpnonce</c> has.</summary>
    public static bool IsToken(string field) => Token.IsMatch(field);

    /// <summary>Gets whether an object or a user is found by a field, such as <c>project[identifier]</c>.</summary>
    public static bool IsKey(string field) =>
        Nouns.WordsOf(field) is [.., "username" or "login" or "identifier" or "slug"];

    /// <summary>Gets whether a field of text is needed and takes a number, as <c>time_entry[hours]</c> does.</summary>
    public static bool IsHours(string field) => Nouns.Of(field) == "hour";

    [GeneratedRegex(
        @"^(_?action|do|op|task|cmd|method|intent|[a-z]+_page|form_(id|name|type))=[A-Za-z][A-Za-z_.-]{0,40}\z")]
    private static partial Regex Command { get; }

    [GeneratedRegex("(?i)[cx]srf|nonce")]
    private static partial Regex Token { get; }
}
