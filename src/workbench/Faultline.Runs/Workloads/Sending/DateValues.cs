using System.Globalization;
using System.Text.RegularExpressions;

namespace Faultline.Workbench.Workloads.Sending;

/// <summary>Gives values to <c>{{$datetime iso8601 3 d}}</c> and the like, from the date of the run.</summary>
internal static partial class DateValues
{
    /// <summary>Gets the value of an expression; null if its format or its offset is invalid.</summary>
    public static string? Of(string expression, DateTimeOffset now)
    {
        if (Parts.Match(expression) is not { Success: true, Groups: var parts }) return null;
        try
        {
            var offset = parts["offset"].Success ? int.Parse(parts["offset"].Value, CultureInfo.InvariantCulture) : 0;
            var date = Shift(now.ToUniversalTime(), offset, parts["unit"].Value);
            if (parts["name"].Value == "timestamp") return FormattableString.Invariant($"{date.ToUnixTimeSeconds()}");
            return date.ToString(FormatOf(parts["format"].Value), CultureInfo.InvariantCulture);
        }
        catch (Exception error) when (error is FormatException or ArgumentOutOfRangeException)
        {
            return null;
        }
    }

    private static DateTimeOffset Shift(DateTimeOffset date, int offset, string unit) => unit switch
    {
        "y" => date.AddYears(offset),
        "Q" => date.AddMonths(3 * offset),
        "M" => date.AddMonths(offset),
        "w" => date.AddDays(7L * offset),
        "d" => date.AddDays(offset),
        "h" => date.AddHours(offset),
        "m" => date.AddMinutes(offset),
        "s" => date.AddSeconds(offset),
        _ => date.AddMilliseconds(offset),
    };

    /// <summary>Visual Studio has the formats of .NET. VS Code has those of Day.js, with other capitals.</summary>
    private static string FormatOf(string written) => written switch
    {
        "" or "iso8601" => "yyyy-MM-ddTHH:mm:ss'Z'",
        "rfc1123" => "r",
        _ => OfDayJs.Replace(written[1..^1], static token => token.Value switch
        {
            ['[', .. var text, ']'] => $"'{text}'",
            "SSS" => "fff",
            "Z" => "zzz",
            "A" => "tt",
            var letters => letters.ToLowerInvariant(),
        }),
    };

    [GeneratedRegex("""
        ^\$(?<name>\w+) (\ +(?<format>iso8601|rfc1123|'[^']+'|"[^"]+"))?
        (\ +(?<offset>[-+]?[0-9]{1,8})\ +(?<unit>ms|[yQMwdhms]))?\z
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Parts { get; }

    [GeneratedRegex(@"\[[^\]']*\]|Y+|D+|SSS|Z|A")]
    private static partial Regex OfDayJs { get; }
}
