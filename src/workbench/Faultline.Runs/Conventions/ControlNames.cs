using System.Text.RegularExpressions;

namespace Faultline.Workbench.Conventions;

/// <summary>Guesses from its name or its icon what a control of a page does.</summary>
/// <remarks>A guess only orders the tries. In another language, the kind and the look of a control decide.</remarks>
internal static partial class ControlNames
{
    /// <summary>Gets whether it stores what was entered, as <c>Save</c> does.</summary>
    public static bool Commits(string name) => Commit.IsMatch(name);

    /// <summary>Gets whether it may send a form, as <c>Continue</c> may.</summary>
    public static bool MaySubmit(string name) => Commits(name) || Submit.IsMatch(name);

    /// <summary>Gets whether it leads to a write, as <c>New tag</c> does.</summary>
    public static bool Opens(string name) => Opening.IsMatch(name);

    /// <summary>Gets whether it removes something, as <c>Delete</c> does.</summary>
    public static bool Removes(string name) => Removal.IsMatch(name);

    /// <summary>Gets whether it leaves a dialog, as <c>Cancel</c> does.</summary>
    public static bool Leaves(string name) => Leaving.IsMatch(name);

    /// <summary>Gets whether it only changes what is shown, as <c>Search</c> does.</summary>
    public static bool OnlyShows(string name) => Showing.IsMatch(name);

    /// <summary>Gets whether it ends the session or the service, or changes all other names.</summary>
    public static bool IsAvoided(string name) => Avoided.IsMatch(name);

    /// <summary>Gets whether a field is one that most forms need, as <c>Title</c> is.</summary>
    public static bool IsMain(string name) => Main.IsMatch(name);

    /// <summary>Gets whether a checkbox must be checked, as <c>I accept the terms</c> must.</summary>
    public static bool IsConsent(string name) => Consent.IsMatch(name);

    /// <summary>Gets whether it leads to an account, as <c>Sign up</c> does.</summary>
    public static bool LeadsIn(string name) => WayIn.IsMatch(name);

    [GeneratedRegex(@"(?i)\b(save|submit|check|ok|done|confirm|finish|apply|update|publish)\b|^(create|add)$")]
    private static partial Regex Commit { get; }

    [GeneratedRegex(@"(?i)\b(create|add|continue|next|install|register|sign|log ?in|send|yes|rename|start|invite)\b")]
    private static partial Regex Submit { get; }

    [GeneratedRegex(@"(?i)\b(new|create|add|plus|edit|upload|invite|rename|publish|duplicate|write)\b|^\+")]
    private static partial Regex Opening { get; }

    [GeneratedRegex("(?i)delete|remove|trash|archive|revoke|reset|clear")]
    private static partial Regex Removal { get; }

    [GeneratedRegex(@"(?i)cancel|close|\bback\b|dismiss|discard|\bleave\b|skip|later|^no\b|\bstay\b|^[×x✕]$")]
    private static partial Regex Leaving { get; }

    [GeneratedRegex(@"(?i)search|filter|query|\bsort|colou?r|emoji|preview|copy|download|export|help|collapse|theme")]
    private static partial Regex Showing { get; }

    [GeneratedRegex("(?i)(log|sign).?(out|off)|disconnect|shut.?down|restart|reboot|language|locale")]
    private static partial Regex Avoided { get; }

    [GeneratedRegex(@"(?i)name|title|descr|mail|label|subject|\*")]
    private static partial Regex Main { get; }

    [GeneratedRegex("(?i)accept|agree|terms|understand")]
    private static partial Regex Consent { get; }

    [GeneratedRegex("(?i)sign.?(up|in)|log.?in|regist|account|get started|set.?up")]
    private static partial Regex WayIn { get; }
}
