using System.Diagnostics.CodeAnalysis;
using System.Text;

namespace Faultline.Model.Keys;

/// <summary>A value as a key space keeps it: a long one takes one byte for each character in ASCII, and is never moved in memory.</summary>
/// <remarks>
/// A garbage collection copies whatever survives it while the whole process stands still. Values are nearly all that survives in a store,
/// and a second of writing gives a collection more to copy than fits into 100 ms.
/// </remarks>
internal readonly struct KeptText
{
    /// <summary>The length from which a value is kept so, in characters. A shorter one costs less to copy than to keep apart.</summary>
    private const int MinLength = 1_000;

    /// <summary>A string; for a long text its ASCII bytes, or its UTF-16 units.</summary>
    private readonly object? _text;

    public KeptText(string? text) => _text = text is { Length: >= MinLength } ? Keep(text) : text;

    /// <summary>Whether there is a text.</summary>
    public bool Exists => _text is not null;

    /// <summary>Whether it is so long that it is not a string here.</summary>
    public bool IsLong => _text is not (null or string);

    /// <summary>The length in characters; 0 without a text.</summary>
    public int Length => _text switch
    {
        string text => text.Length,
        Array units => units.Length,
        _ => 0,
    };

    /// <summary>The memory that the characters use, in bytes.</summary>
    public int Bytes => IsLong && _text is byte[] ascii ? ascii.Length : 2 * Length;

    /// <summary>The text, which is made anew if it is long; null if there is none.</summary>
    public override string? ToString() => _text switch
    {
        null => null,
        string text => text,
        byte[] ascii => Encoding.ASCII.GetString(ascii),
        _ => new string((char[])_text),
    };

    /// <summary>Whether both are the very same text in memory, whatever it says.</summary>
    public bool IsSameAs(in KeptText other) => ReferenceEquals(_text, other._text);

    /// <summary>Copies the characters.</summary>
    /// <param name="destination">As long as the text.</param>
    public void CopyTo(Span<char> destination)
    {
        if (_text is byte[] ascii) Encoding.ASCII.GetChars(ascii, destination);
        else if (_text is char[] units) units.CopyTo(destination);
        else ((string?)_text).AsSpan().CopyTo(destination);
    }

    [SuppressMessage("Performance", "CA1859", Justification = "It is one of two types.")]
    private static object Keep(string text)
    {
        if (!Ascii.IsValid(text))
        {
            var units = GC.AllocateUninitializedArray<char>(text.Length, pinned: true);
            text.CopyTo(units);
            return units;
        }

        var ascii = GC.AllocateUninitializedArray<byte>(text.Length, pinned: true);
        Encoding.ASCII.GetBytes(text, ascii);
        return ascii;
    }
}
