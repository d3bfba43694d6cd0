using System.Text;
using System.Text.RegularExpressions;
using Faultline.Programs.Http;
using Faultline.Programs.Protocols;

namespace Faultline.Programs;

/// <summary>Says in words what a program sends in HTTP or in Redis's RESP. The text can end anywhere.</summary>
internal static partial class MessageWords
{
    /// <summary>Gets the request or status and the body, or a command or answer in each line; else the text.</summary>
    public static string Of(ReadOnlySpan<byte> bytes)
    {
        var text = Encoding.UTF8.GetString(bytes);
        if (HttpMessage.StartOf(text.Split('\r', 2)[0]) is { } start)
            return $"{start}\n{text.Split("\r\n\r\n", 2).ElementAtOrDefault(1)}".TrimEnd();
        if (!LikelyResp.IsMatch(text)) return text;
        var lines = new List<string>();
        while (!bytes.IsEmpty) lines.Add(Value(ref bytes, depth: 0));
        return string.Join('\n', lines);
    }

    private static string Value(ref ReadOnlySpan<byte> bytes, int depth)
    {
        var token = RespToken.Read(bytes) ?? new RespToken(RespKind.Invalid, bytes.Length);
        var content = Encoding.UTF8.GetString(token.ContentIn(bytes));
        bytes = bytes[(int)Math.Min(token.Length, bytes.Length)..];
        if (token.Kind == RespKind.Null) return "nil";
        if (token.Kind == RespKind.Blob) return RespCommand.Quoted(content);
        if (token.Kind != RespKind.Aggregate) return content;
        var parts = new List<string>();
        while (parts.Count < token.Count && !bytes.IsEmpty) parts.Add(Value(ref bytes, depth + 1));
        if (parts.Count < token.Count) parts.Add("…");
        return depth > 0 || token.Count == 0 ? $"[{string.Join(' ', parts)}]" : string.Join(' ', parts);
    }

    [GeneratedRegex(@"^(?:[*$:>%~]-?\d+|[+-][A-Z][^\r\n]*|_)\r\n")]
    private static partial Regex LikelyResp { get; }
}
