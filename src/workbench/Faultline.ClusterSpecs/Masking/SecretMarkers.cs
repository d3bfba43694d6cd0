using System.Text.RegularExpressions;

namespace Faultline.Workbench.Masking;

/// <summary>Writes <c>${secret:NAME}</c> for a secret in a text that a replay needs, and puts the value back.</summary>
internal static partial class SecretMarkers
{
    public static string Of(string name) => $"${{secret:{name}}}";

    /// <summary>Gets the marker for the whole value of a line in <c>.env</c>, which may need quotes.</summary>
    public static string Quoted(string name) => $"${{quoted-secret:{name}}}";

    /// <summary>Replaces the secrets that a text has as they are.</summary>
    public static string Conceal(string text) => Mask.Replace(
        text,
        Mask.Values.Finder.Find(text, static found => found.CanBePutBack),
        static found => Of(found.Of.Name));

    public static IEnumerable<string> NamesIn(string text) =>
        Marker.Matches(text).Select(static marker => marker.Groups["name"].Value);

    /// <summary>Puts the values back.</summary>
    /// <param name="text">The text.</param>
    /// <param name="valueOf">Gets the value of a secret; null keeps its marker.</param>
    public static string Reveal(string text, Func<string, string?> valueOf) => Marker.Replace(text, marker =>
        valueOf(marker.Groups["name"].Value) is not { } value ? marker.Value
        : marker.Groups["quoted"].Success ? Quote(value)
        : value);

    private static string Quote(string value) =>
        Plain.IsMatch(value) ? value : $"\"{Special.Replace(value, @"\$0")}\"";

    [GeneratedRegex(@"\$\{(?<quoted>quoted-)?secret:(?<name>[A-Za-z0-9_.-]+)\}")]
    private static partial Regex Marker { get; }

    [GeneratedRegex(@"^[A-Za-z0-9_.,:/@%+=-]*\z")]
    private static partial Regex Plain { get; }

    [GeneratedRegex("""["$\\]""")]
    private static partial Regex Special { get; }
}
