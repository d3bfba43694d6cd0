using System.Globalization;
using System.Text.RegularExpressions;

namespace Faultline.Checking.Formats;

/// <summary>Reads timestamps as in RFC 3339, which may end after any part, as in Clojure's <c>#inst "2026-03"</c>.</summary>
internal static partial class InstantText
{
    private const int MaxDigits = 18;

    /// <summary>Only the first form can have a fraction.</summary>
    private static readonly string[] Forms =
    [
        "yyyy-MM-dd'T'HH:mm:ssK", "yyyy-MM-dd'T'HH:mmK", "yyyy-MM-dd'T'HHK", "yyyy-MM-dd", "yyyy-MM", "yyyy",
    ];

    /// <summary>Writes a timestamp so that equal moments have equal texts.</summary>
    /// <returns>The moment in UTC; null if the text is not a timestamp.</returns>
    public static string? Of(string text) => TryParse(text, out var second, out var fraction)
        ? string.Create(CultureInfo.InvariantCulture, $"{second:yyyy-MM-dd'T'HH:mm:ss}{(fraction.Length > 0 ? "." : "")}{fraction}Z")
        : null;

    /// <summary>Reads a timestamp as nanoseconds since 1970; null if the text is not one.</summary>
    public static decimal? NanosecondsOf(string text) => TryParse(Standard(text), out var second, out var fraction)
        ? (1_000_000_000m * second.ToUnixTimeSeconds()) + (fraction.Length == 0
            ? 0
            : decimal.Parse($"0.{fraction}", CultureInfo.InvariantCulture) * 1_000_000_000m)
        : null;

    /// <summary>Rewrites what Python, Go and SQL print, such as <c>2026-03-01 08:00:05,25 +0000 UTC</c>.</summary>
    private static string Standard(string text)
    {
        if (Printed().Match(text) is not { Success: true, Groups: var parts }) return text;
        var (hours, minutes) = (parts["hours"], parts["minutes"]);
        var offset = hours.Success ? $"{hours.Value}:{(minutes.Success ? minutes.Value : "00")}" : "Z";
        return $"{parts["date"].Value}T{parts["time"].Value.Replace(',', '.')}{offset}";
    }

    [GeneratedRegex(
        @"^(?<date>[\d-]{10})[Tt ](?<time>[\d:.,]+) ?([Zz]|UTC|(?<hours>[+-]\d\d):?(?<minutes>\d\d)?( [A-Z]+)?)?$",
        RegexOptions.ExplicitCapture)]
    private static partial Regex Printed();

    /// <summary>Reads the whole seconds and the digits after them, which may be more than .NET's types hold.</summary>
    private static bool TryParse(string text, out DateTimeOffset second, out ReadOnlySpan<char> fraction)
    {
        fraction = default;
        var point = text.IndexOf('.', StringComparison.Ordinal);
        if (point >= 0)
        {
            var digits = text.AsSpan(point + 1);
            var end = digits.IndexOfAnyExceptInRange('0', '9');
            fraction = end < 0 ? digits : digits[..end];
            text = text.Remove(point, fraction.Length + 1);
            fraction = fraction.TrimEnd('0');
        }

        return DateTimeOffset.TryParseExact(
            text, point < 0 ? Forms : Forms[..1], CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal, out second) && fraction.Length <= MaxDigits;
    }
}
