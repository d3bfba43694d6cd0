using System.Globalization;

namespace Faultline.Checking.Verdicts;

/// <summary>Formats times in the explanation of a verdict.</summary>
internal static class Words
{
    private const int MinDigits = 3, MaxDigits = 7;

    /// <summary>Precedes each time in a sentence that is not complete yet.</summary>
    private const char TimeMark = '\u2063';

    /// <summary>Formats a time, such as <c>12.305 s</c>, for a sentence that <see cref="Complete"/> will complete.</summary>
    public static string Seconds(TimeSpan time) =>
        TimeMark + Format(time.Ticks, MaxDigits) + " s";

    /// <summary>Rounds the times of a sentence: to milliseconds, or to as many digits as tell them apart, and from zero.</summary>
    public static string Complete(string sentence)
    {
        if (!sentence.Contains(TimeMark)) return sentence;
        var pieces = sentence.Split(TimeMark);
        var ticks = new long[pieces.Length];
        for (var i = 1; i < ticks.Length; i++)
        {
            var point = pieces[i].IndexOf('.');
            ticks[i] = long.Parse(
                string.Concat(pieces[i].AsSpan(0, point), pieces[i].AsSpan(point + 1, MaxDigits)), CultureInfo.InvariantCulture);
        }

        var (digits, unit) = (MinDigits, TimeSpan.TicksPerMillisecond);
        for (; unit > 1 && AreMixedUp(ticks, unit); unit /= 10) digits++;
        for (var i = 1; i < ticks.Length; i++) pieces[i] = Format(ticks[i], digits) + pieces[i][pieces[i].IndexOf(' ')..];
        return string.Concat(pieces);
    }

    private static string Format(long ticks, int digits) =>
        (ticks / (decimal)TimeSpan.TicksPerSecond).ToString("F" + digits, CultureInfo.InvariantCulture);

    private static long Rounded(long ticks, long unit) => (ticks / unit) + (ticks % unit >= (unit + 1) / 2 ? 1 : 0);

    private static bool AreMixedUp(long[] ticks, long unit)
    {
        for (var i = 0; i < ticks.Length; i++)
            for (var other = 0; other < i; other++)
                if (ticks[i] != ticks[other] && Rounded(ticks[i], unit) == Rounded(ticks[other], unit)) return true;
        return false;
    }
}
