using System.Globalization;
using System.Numerics;

namespace Faultline.Workbench;

/// <summary>Creates parsers that accept only some values.</summary>
public static class Parsers
{
    /// <summary>Accepts a whole number without a sign, within inclusive bounds.</summary>
    public static TryParse<int> Whole(int least = 0, int most = int.MaxValue) =>
        Number<int>(NumberStyles.None, number => number >= least && number <= most);

    /// <summary>Accepts a number in a style; with a condition, only one that meets it.</summary>
    internal static TryParse<T> Number<T>(NumberStyles style, Func<T, bool>? isValid = null)
        where T : struct, INumberBase<T> =>
        (text, out number) => T.TryParse(text, style, CultureInfo.InvariantCulture, out number) && isValid?.Invoke(number) != false;

    /// <summary>Accepts one of some words.</summary>
    internal static TryParse<string> OneOf(params IEnumerable<string> words) => (text, out word) => words.Contains(word = text);
}
