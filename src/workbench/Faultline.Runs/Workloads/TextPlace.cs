using System.Globalization;

namespace Faultline.Workbench.Workloads;

/// <summary>Where a value is in a response that has no paths, such as a script in a page.</summary>
/// <param name="Occurrence">Which occurrence of the text before it is meant, from 1; -1 for the last.</param>
/// <param name="Before">The text before it.</param>
/// <param name="After">The text after it.</param>
internal sealed record TextPlace(int Occurrence, string Before, string After)
{
    /// <summary>Begins such a place in an expression.</summary>
    public const string Word = "between";

    private const int LongestBefore = 12;

    /// <summary>Gets the first place of a value; null if the text lacks it, or nothing marks it there.</summary>
    public static TextPlace? Of(string value, string text)
    {
        var start = text.IndexOf(value, StringComparison.Ordinal);
        if (start < 0 || start + value.Length == text.Length) return null;

        // What has a digit may be a part of another id.
        var before = text[Math.Max(0, start - LongestBefore)..start];
        before = before[(before.AsSpan().LastIndexOfAnyInRange('0', '9') + 1)..];
        if (before is "") return null;
        var starts = StartsAfter(before, text);
        var isLastOfList = starts.Count > 1 && starts[^1] == start;
        var occurrence = isLastOfList ? -1 : starts.IndexOf(start) + 1;
        var place = new TextPlace(occurrence, before, text.Substring(start + value.Length, 1));
        return place.Find(text) == value ? place : null;
    }

    /// <summary>Reads what <see cref="ToString"/> has written; null for another text.</summary>
    public static TextPlace? Parse(string written) =>
        written.Split('.') is [var number, [_, ..] before, [_, ..] after]
        && int.TryParse(number, CultureInfo.InvariantCulture, out var occurrence)
            ? new(occurrence, Uri.UnescapeDataString(before), Uri.UnescapeDataString(after))
            : null;

    /// <summary>Gets the value at this place of a text; null if it has none.</summary>
    public string? Find(string text)
    {
        var starts = StartsAfter(Before, text);
        var index = Occurrence < 0 ? starts.Count + Occurrence : Occurrence - 1;
        if (index < 0 || index >= starts.Count) return null;
        var end = text.IndexOf(After, starts[index], StringComparison.Ordinal);
        return end < 0 ? null : text[starts[index]..end];
    }

    /// <summary>Gets a text such as <c>1.csrf%3D%22.%22</c>.</summary>
    public override string ToString() => FormattableString.Invariant($"{Occurrence}.{Escape(Before)}.{Escape(After)}");

    private static string Escape(string text) =>
        Uri.EscapeDataString(text).Replace(".", "%2E", StringComparison.Ordinal);

    private static List<int> StartsAfter(string before, string text)
    {
        var starts = new List<int>();
        for (var at = 0; (at = text.IndexOf(before, at, StringComparison.Ordinal)) >= 0; at++)
            starts.Add(at + before.Length);
        return starts;
    }
}
