using System.Text.RegularExpressions;

namespace Faultline.Workbench.Conventions;

/// <summary>Guesses what a header is for.</summary>
internal static partial class HeaderNames
{
    /// <summary>Names the function that a server action of Next.js calls.</summary>
    public const string ServerAction = "Next-Action";

    public const string UserAgent = "User-Agent";

    /// <summary>
    /// Gets whether a header says who the user is. <c>X-Api-Key</c> does, and <c>X-Author</c> does not.
    /// </summary>
    public static bool IsCredential(string header) => Credential.IsMatch(header);

    /// <summary>
    /// Gets whether a header has a standard meaning in which no secret has a place, as <c>ETag</c> has.
    /// </summary>
    public static bool IsOrdinary(string header) => Ordinary.IsMatch(header);

    /// <summary>Gets whether a later request may repeat a header of a response, such as <c>X-CSRF-Token</c>.</summary>
    public static bool MayBeRepeated(string header) => Offered.IsMatch(header);

    /// <summary>Gets whether a client adds a header by itself, such as <c>User-Agent</c>.</summary>
    public static bool IsIncidental(string header) => Incidental.IsMatch(header);

    /// <summary>Gets whether a client sends a header with all its writes, as it does <c>Origin</c>.</summary>
    public static bool IsOfClient(string header) => !OfOneRequest.IsMatch(header) && !FieldNames.IsRequestKey(header);

    [GeneratedRegex("(?i)^(content-|if-|next-|accept$)")]
    private static partial Regex OfOneRequest { get; }

    [GeneratedRegex("(?i)auth(?!or$)|token|secret|session|cookie|jwt|^access$|(api|master|access)[-_]?key")]
    private static partial Regex Credential { get; }

    [GeneratedRegex("""
        (?i)^(accept(-.*)?|content-.*|host|origin|user-agent|prefer|range|cache-control|if-.*|etag|date|expires|vary
        |last-modified|server|allow|link|x-powered-by|x-requested-with|x-forwarded-.*|x-runtime|access-control-.*
        |next-(action|router-state-tree|url)
        |.*-policy|strict-transport-security|(x-)?(idempotency-key|request-id|correlation-id)|trace(parent|state))\z
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Ordinary { get; }

    [GeneratedRegex("(?i)^(etag|x-.*|.*token.*|authorization)$")]
    private static partial Regex Offered { get; }

    [GeneratedRegex("(?i)^(content-length|connection|accept-.*|user-agent|sec-.*|if-none-match|if-modified-since|te|dnt"
        + "|cache-control|pragma|priority|upgrade.*|expect|transfer-encoding|keep-alive|traceparent|.*[^\\w.-].*)$")]
    private static partial Regex Incidental { get; }
}
