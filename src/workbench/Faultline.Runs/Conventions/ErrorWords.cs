using System.Text.RegularExpressions;

namespace Faultline.Workbench.Conventions;

/// <summary>Guesses from the English of an error what a refused request lacks.</summary>
internal static partial class ErrorWords
{
    /// <summary>
    /// Gets whether a part of an error in JSON only gives it its form or repeats the request, as <c>$.status</c> and
    /// <c>$.detail[0].input</c> do.
    /// </summary>
    public static bool IsFrame(string path) => Frame.IsMatch(path);

    /// <summary>Gets whether a part of an error in JSON is named after no field, as <c>$.message</c> is.</summary>
    public static bool IsEnvelope(string path) => Envelope.IsMatch(path);

    /// <summary>Gets the fields that an error asks for: <c>title</c> of <c>title is required</c>.</summary>
    public static IEnumerable<string> MissingIn(string message) => NamesIn(Missing, message);

    /// <summary>Gets all that may be a field: <c>size</c> of <c>bad parameter 'size'</c>.</summary>
    public static IEnumerable<string> MentionedIn(string message) => NamesIn(Mentioned, message);

    /// <summary>
    /// Gets the first values that an error lists as valid: <c>red</c> of <c>must be one of red, blue</c>.
    /// </summary>
    public static IEnumerable<string> ChoicesIn(string message) =>
        Listed.Match(message).Groups["value"].Captures.Select(static value => value.Value);

    /// <summary>
    /// Gets the type of input that an error asks for: <c>date</c> of <c>Start is not a valid date</c>; null for none.
    /// </summary>
    public static string? FormatIn(string message) => Array.Find(
        Nouns.WordsOf(message), static word => word is "date" or "number" or "url" or "email" or "domain" or "uuid");

    /// <summary>Gets whether an error may be about the format of a value, as <c>slug is invalid</c> is.</summary>
    public static bool IsAboutFormat(string message) => AboutFormat.IsMatch(message);

    /// <summary>Gets whether an error asks for the headers by which a browser names its page.</summary>
    public static bool AsksForOrigin(string message) => Origin.IsMatch(message);

    private static IEnumerable<string> NamesIn(Regex pattern, string message) =>
        pattern.Matches(message).Select(static match => match.Groups["name"].Value);

    [GeneratedRegex(@"(?i)valid|format|pattern|match|malformed|pars(e|ing)|unknown|unsupported|must (be|have|contain)")]
    private static partial Regex AboutFormat { get; }

    [GeneratedRegex(@"(?i)\b(origin|referr?er)\b")]
    private static partial Regex Origin { get; }

    [GeneratedRegex("""
        \.(input|ctx)\b | ^\$\.(url|type|title|path|status|statusCode|code|stack|trace\w*|jsonrpc|id)$
        | \]\.(url|type|loc\[0\])$ | \.(__typename|errorCode|error\.code)$
        | ^\$\.errors\[\d+\]\.(locations|path\[|extensions\.(code|stack|exception))
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Frame { get; }

    [GeneratedRegex(@"(?i)\.((message|msg|errors?|detail|loc)(\[\d+\])?|description|reason)$")]
    private static partial Regex Envelope { get; }

    [GeneratedRegex("""
        (?i)(?<name>\b(?!(field|is|for|a|missing)\b)[a-z_]\w*)['"\]:]*\ ((is|are)\ )?
          (required(?!\ (field|prop))|missing(?!\ (?!data\ )\w))
        | (missing|required)\ (\w+\ )?(field|property|parameter|option|key)s?:?\ ['"]?(?<name>[a-z_]\w*)
        | \b(?<name>[a-z_]\w*)(?=(,\ \w+)*\ and\ \w+\ are\ required)
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Missing { get; }

    [GeneratedRegex("""
        (?i:parameter|field|column|property|path)\ ['"`](?<name>[A-Za-z]\w*)['"`] | \b(?<name>[a-z]+(_id|_uuid|Id))\b
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Mentioned { get; }

    [GeneratedRegex(@"(?i)(one of|permitted|allowed values|values are|should be(?= '))\W+"
        + """((?<value>[\w-]+)['"]?[,|] ?['"]?){1,4}""")]
    private static partial Regex Listed { get; }
}
