using System.Globalization;
using System.Text.RegularExpressions;

namespace Faultline.Programs;

/// <summary>Says in words what a program sends in HTTP or in Redis's RESP. The text can end anywhere.</summary>
internal static partial class MessageWords
{
    /// <summary>Gets the request or status and the body, or a command or answer in each line; else the text.</summary>
    public static string Of(string text)
    {
        if (Http.Match(text) is { Success: true } http)
            return $"{http.Groups["start"].Value}\n{text.Split("\r\n\r\n", 2).ElementAtOrDefault(1)}".TrimEnd();
        if (!Resp.IsMatch(text)) return text;
        var lines = new List<string>();
        for (var at = 0; at < text.Length;) lines.Add(Value(text, ref at, depth: 0));
        return string.Join('\n', lines);
    }

    private static string Value(string text, ref int at, int depth)
    {
        var end = text.IndexOf("\r\n", at, StringComparison.Ordinal) is var found and >= 0 ? found : text.Length;
        var line = text[at..end];
        at = Math.Min(text.Length, end + 2);
        if (line is "$-1" or "*-1" or "_") return "nil";
        if (line is ['+' or '-' or ':' or ',', .. var simple]) return simple;
        if (line is not ['$' or '*' or '>' or '%' or '~', .. var digits]
            || !ushort.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var count))
            return line;
        if (line[0] == '$')
        {
            // The length counts bytes, so only in ASCII does it lead to the end.
            var last = Math.Min(text.Length, at + count);
            if (text.LastIndexOf("\r\n", Math.Min(text.Length - 1, last + 1), StringComparison.Ordinal) is var near
                && near >= at && last < text.Length)
                last = near;
            var word = text[at..last];
            at = Math.Min(text.Length, last + 2);
            return word is [] || word.Any(char.IsWhiteSpace) ? $"\"{word}\"" : word;
        }

        var (parts, wanted) = (new List<string>(), line[0] == '%' ? 2 * count : count);
        while (parts.Count < wanted && at < text.Length) parts.Add(Value(text, ref at, depth + 1));
        if (parts.Count < wanted) parts.Add("…");
        return depth > 0 || wanted == 0 ? $"[{string.Join(' ', parts)}]" : string.Join(' ', parts);
    }

    [GeneratedRegex(@"^(?:(?<start>[A-Z]+ \S+) HTTP/1\.[01]\r|HTTP/1\.[01] (?<start>\d{3}[^\r]*))")]
    private static partial Regex Http { get; }

    [GeneratedRegex(@"^(?:[*$:>%~]-?\d+|[+-][A-Z][^\r\n]*|_)\r\n")]
    private static partial Regex Resp { get; }
}
