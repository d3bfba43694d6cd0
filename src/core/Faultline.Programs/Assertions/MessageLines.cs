using System.Runtime.InteropServices;

namespace Faultline.Programs.Assertions;

/// <summary>Finds the messages in what programs write to one open file.</summary>
/// <remarks>
/// Several writers can share the file, and a crash can come before the end of a line. So a message may also begin with
/// a write, and counts as soon as a write completes it.
/// </remarks>
/// <param name="hasOtherLines">Whether only lines that begin with a key of the protocol are messages.</param>
internal sealed class MessageLines(bool hasOtherLines)
{
    private readonly List<byte> _begun = [];

    /// <summary>Adds the bytes of one write.</summary>
    /// <returns>The messages that they complete.</returns>
    public IReadOnlyList<SdkMessage> Add(ReadOnlySpan<byte> content)
    {
        List<SdkMessage>? found = null;
        foreach (var range in content.Split((byte)'\n'))
        {
            var part = content[range];
            if (_begun.Count == 0 && !MayBegin(part))
            {
                if (IsAstray(part)) (found ??= []).Add(SdkMessage.Astray(part));
                continue;
            }

            _begun.AddRange(part);
            var line = CollectionsMarshal.AsSpan(_begun).TrimStart(Blanks).TrimEnd(" \t\r"u8);
            var isOver = range.End.Value < content.Length || _begun.Count > InputLimits.PrintedLineBytes;
            if (MayBegin(line))
            {
                var messages = isOver || line[^1] == '}' ? SdkMessage.Parse(line) : null;
                if (messages is null && !isOver) continue;
                if (messages is not null || !hasOtherLines || line.IndexOf(SdkMessage.KeyStart) > 0)
                    (found ??= []).AddRange(messages ?? [SdkMessage.OfOther(line)]);
            }
            else if (IsAstray(line))
            {
                (found ??= []).Add(SdkMessage.Astray(line));
            }

            _begun.Clear();
        }

        return found ?? (IReadOnlyList<SdkMessage>)[];
    }

    /// <summary>Gets what may stand before a message, with the bytes of a byte order mark.</summary>
    private static ReadOnlySpan<byte> Blanks => " \t\r\ufeff"u8;

    /// <summary>
    /// Finds an assertion after other text, or in an object of several lines. <c>set -x</c> sends none.
    /// </summary>
    private static bool IsAstray(ReadOnlySpan<byte> text) =>
        text.IndexOf("\"antithesis_assert\":"u8) >= 0 && text[0] != '+';

    private bool MayBegin(ReadOnlySpan<byte> text)
    {
        text = text.TrimStart(Blanks);
        if (!hasOtherLines || text.IsEmpty) return !text.IsEmpty;
        var key = text[1..].TrimStart(Blanks);
        return text[0] == '{' && (key.StartsWith(SdkMessage.KeyStart) || SdkMessage.KeyStart.StartsWith(key));
    }
}
