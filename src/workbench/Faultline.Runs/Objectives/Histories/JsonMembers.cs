namespace Faultline.Workbench.Objectives.Histories;

/// <summary>Enumerates the members of a JSON object. It does not validate the parts that it skips, and is therefore fast.</summary>
internal ref struct JsonMembers(ReadOnlySpan<byte> text)
{
    private ReadOnlySpan<byte> _rest = text is [(byte)'{', ..] ? text[1..] : throw Broken("it does not begin with {");

    /// <summary>Finds the next member.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="value">Its raw value, with quotation marks around a text.</param>
    /// <returns>False at the end of the object.</returns>
    /// <exception cref="FormatException">The text ends within the object.</exception>
    public bool MoveNext(out ReadOnlySpan<byte> name, out ReadOnlySpan<byte> value)
    {
        name = value = default;
        if (Next((byte)',') == '}') return false;
        name = Take();
        if (name is not [(byte)'"', ..]) throw Broken("the name of a member is missing");
        name = name[1..^1];
        Next((byte)':');
        value = Take();
        return true;
    }

    private static FormatException Broken(string reason) => new(reason);

    /// <summary>Skips white space and a character, and returns the next character.</summary>
    private byte Next(byte sign)
    {
        var start = 0;
        while (start < _rest.Length && (_rest[start] <= ' ' || _rest[start] == sign)) start++;
        _rest = _rest[start..];
        return _rest.IsEmpty ? throw Broken("the line ends too early") : _rest[0];
    }

    private ReadOnlySpan<byte> Take()
    {
        var length = _rest[0] switch
        {
            (byte)'"' => LengthOfText(_rest),
            (byte)'{' or (byte)'[' => LengthOfNested(_rest),
            _ => _rest.IndexOfAny(",}] \t"u8),
        };
        if (length <= 0) throw Broken("the line ends too early");
        var taken = _rest[..length];
        _rest = _rest[length..];
        return taken;
    }

    /// <summary>The length of a text with its quotation marks; -1 if it does not end.</summary>
    private static int LengthOfText(ReadOnlySpan<byte> text)
    {
        for (var at = 1; ; at += 2)
        {
            var next = at >= text.Length ? -1 : text[at..].IndexOfAny((byte)'"', (byte)'\\');
            if (next < 0) return -1;
            at += next;
            if (text[at] == '"') return at + 1;
        }
    }

    private static int LengthOfNested(ReadOnlySpan<byte> text)
    {
        var depth = 0;
        for (var at = 0; at < text.Length; at++)
        {
            var next = text[at..].IndexOfAny("\"{}[]"u8);
            if (next < 0) return -1;
            at += next;
            if (text[at] == '"')
            {
                var length = LengthOfText(text[at..]);
                if (length < 0) return -1;
                at += length - 1;
            }
            else if (text[at] is (byte)'{' or (byte)'[')
            {
                depth++;
            }
            else if (--depth == 0)
            {
                return at + 1;
            }
        }

        return -1;
    }
}
