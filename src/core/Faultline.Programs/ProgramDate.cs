using System.Globalization;

namespace Faultline.Programs;

/// <summary>The date at which programs begin, as users write it.</summary>
public static class ProgramDate
{
    /// <summary>The accepted form, for error messages.</summary>
    public const string Form = "a date from 1971 to 2199, such as 2027-03-01 or 2027-03-01T12:00:00";

    private static readonly string[] Formats = ["yyyy-MM-dd", "yyyy-MM-dd'T'HH:mm:ssK", "yyyy-MM-dd'T'HH:mmK"];

    /// <summary>Gets the date of a run that names none. Stored runs rely on it.</summary>
    public static DateTimeOffset Usual { get; } = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>Gets whether a run can begin at a date. Clocks count nanoseconds since 1970 in 64 bits.</summary>
    /// <param name="date">The date.</param>
    /// <returns>True if it can.</returns>
    public static bool IsPossible(DateTimeOffset date) => date.Year is > 1970 and < 2200;

    /// <summary>Parses a date, which is in UTC unless it names an offset.</summary>
    /// <param name="text">The text.</param>
    /// <param name="date">The date.</param>
    /// <returns>Whether the text has the <see cref="Form"/>.</returns>
    public static bool TryParse(string text, out DateTimeOffset date) => DateTimeOffset.TryParseExact(
        text, Formats, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal,
        out date) && IsPossible(date);

    /// <summary>Writes a date as <see cref="TryParse"/> reads it.</summary>
    /// <param name="date">The date.</param>
    /// <returns>The text.</returns>
    public static string Format(DateTimeOffset date) => date.UtcDateTime.ToString("s", CultureInfo.InvariantCulture);
}
