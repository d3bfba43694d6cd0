using System.Globalization;
using System.Net;
using System.Text;
using System.Text.RegularExpressions;

namespace Faultline.Workbench.Masking;

/// <summary>A text without some layers of the escapes of JSON, C, HTML and URLs.</summary>
/// <param name="text">The text.</param>
/// <param name="places">Where each character, and the end, is in the original; null for the original.</param>
internal sealed partial class DecodedText(string text, List<int>? places = null)
{
    /// <summary>A URL in a line of JSON, in the JSON of a page, has three.</summary>
    private const int MaxLayers = 3;

    public string Text => text;

    public bool IsOriginal => places is null;

    /// <summary>Gets a text, and then what is left after each layer of escapes.</summary>
    public static IEnumerable<DecodedText> LayersOf(string original)
    {
        var layer = new DecodedText(original);
        yield return layer;
        for (var i = 0; i < MaxLayers && Escape.IsMatch(layer.Text); i++) yield return layer = layer.Decode();
    }

    /// <summary>Gets where a character is in the original.</summary>
    public int PlaceOf(int index) => places?[index] ?? index;

    private static string MeaningOf(ReadOnlySpan<char> escape) => escape switch
    {
        ['%', _, _] => Character(escape[1..]),
        ['%', ..] => Uri.UnescapeDataString(escape),
        ['&', ..] => WebUtility.HtmlDecode(escape.ToString()),
        [_, 'u' or 'x', _, ..] => Character(escape[2..]),
        [_, _, _, _] => $"{(char)Convert.ToInt32(escape[1..].ToString(), 8)}",
        [_, 'n'] => "\n",
        [_, 'r'] => "\r",
        [_, 't'] => "\t",
        _ => escape[1..].ToString(),
    };

    private static string Character(ReadOnlySpan<char> digits) =>
        $"{(char)int.Parse(digits, NumberStyles.HexNumber, CultureInfo.InvariantCulture)}";

    private DecodedText Decode()
    {
        var (decoded, own, next) = (new StringBuilder(text.Length), new List<int>(text.Length + 1), 0);
        foreach (var escape in Escape.EnumerateMatches(text))
        {
            CopyUntil(escape.Index);
            decoded.Append(MeaningOf(text.AsSpan(next, escape.Length)));
            while (own.Count < decoded.Length) own.Add(PlaceOf(next));
            next += escape.Length;
        }

        CopyUntil(text.Length);
        own.Add(PlaceOf(next));
        return new DecodedText(decoded.ToString(), own);

        void CopyUntil(int end)
        {
            decoded.Append(text, next, end - next);
            while (next < end) own.Add(PlaceOf(next++));
        }
    }

    [GeneratedRegex(@"(?i:%[C-F][0-9A-F](%[89AB][0-9A-F]){1,3}|%[0-9A-F]{2})"
        + @"|&(#x[0-9a-fA-F]{1,6}|#[0-9]{1,7}|amp|lt|gt|quot|apos);"
        + @"|\\(u[0-9a-fA-F]{4}|x[0-9a-fA-F]{2}|[0-3][0-7]{2}|[nrt\W])")]
    private static partial Regex Escape { get; }
}
