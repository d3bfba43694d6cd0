using System.Buffers;
using System.Globalization;

namespace Faultline.Checking.Formats;

/// <summary>The kind of an EDN or JSON form.</summary>
internal enum FormKind : byte
{
    Nil,
    Boolean,
    Integer,
    Number,
    Text,
    Keyword,
    Symbol,
    List,
    Vector,
    Set,
    Map,
    Tagged,
}

/// <summary>An EDN or JSON value and its position in the file.</summary>
internal sealed class Form(FormKind kind, int line, int column)
{
    public FormKind Kind => kind;

    public int Line => line;

    public int Column => column;

    /// <summary>The text, the name without its colon, the number as written, or the tag.</summary>
    public string Text { get; init; } = "";

    public long Integer { get; init; }

    /// <summary>The items; for a map, alternating keys and values.</summary>
    public IReadOnlyList<Form> Items { get; init; } = [];

    public bool IsNil => kind == FormKind.Nil;

    public bool IsSequence => kind is FormKind.List or FormKind.Vector;

    /// <summary>The name in an EDN keyword or symbol, or a JSON string; null for everything else.</summary>
    public string? Name => kind is FormKind.Keyword or FormKind.Text or FormKind.Symbol ? Text : null;

    /// <summary>The form without its tags.</summary>
    public Form Untagged => kind == FormKind.Tagged ? Items[0].Untagged : this;

    /// <summary>Characters that separate values, so that a text with them needs quotation marks inside a collection.</summary>
    private static readonly SearchValues<char> Separating = SearchValues.Create(" \t\r\n,;()[]{}\"\\");

    /// <summary>Creates an error at the position of the form.</summary>
    public HistoryFormatException Wrong(string message) => new(line, column, message);

    /// <summary>Converts the form to JSON. Values that JSON lacks become strings. Equal values give equal texts.</summary>
    public string ToJson()
    {
        switch (kind)
        {
            case FormKind.Nil: return "null";
            case FormKind.Boolean or FormKind.Integer: return ToString();
            case FormKind.Number when double.TryParse(Text, CultureInfo.InvariantCulture, out var number) && double.IsFinite(number):
                return number.ToString("R", CultureInfo.InvariantCulture);
            case FormKind.List or FormKind.Vector:
                return "[" + string.Join(',', Items.Select(static item => item.ToJson())) + "]";
            case FormKind.Set:
                return "[" + string.Join(',', Items.Select(static item => item.ToJson()).Order(StringComparer.Ordinal)) + "]";
            case FormKind.Map:
                return "{" + string.Join(',', Items.Chunk(2).Select(static pair =>
                    $"{Quoted(pair[0].Name ?? pair[0].ToString())}:{pair[1].ToJson()}").Order(StringComparer.Ordinal)) + "}";
            case FormKind.Tagged: return Items[0].ToJson();
            default: return Quoted(Text);
        }

        static string Quoted(string text) => $"\"{System.Text.Json.JsonEncodedText.Encode(text)}\"";
    }

    /// <summary>Formats a key or value of a history. Equal values give equal texts.</summary>
    /// <remarks>
    /// As EDN and JSON define it: a list equals a vector with the same items, and sets and maps have no order. A number also equals its
    /// text, because many stores return texts.
    /// </remarks>
    public override string ToString() => kind switch
    {
        FormKind.Nil => "nil",
        FormKind.Integer => Integer.ToString(CultureInfo.InvariantCulture),
        FormKind.Keyword => ":" + Text,
        FormKind.List or FormKind.Vector => "[" + string.Join(' ', Items.Select(Inner)) + "]",
        FormKind.Set => "#{" + string.Join(' ', Items.Select(Inner).Order(StringComparer.Ordinal)) + "}",
        FormKind.Map => "{" + string.Join(' ', Items.Chunk(2)
            .Select(static pair => $"{Inner(pair[0])} {Inner(pair[1])}").Order(StringComparer.Ordinal)) + "}",
        FormKind.Tagged => $"#{Text} {Inner(Items[0])}",
        _ => Text,
    };

    /// <summary>Formats an item of a collection, so that <c>["a b"]</c> differs from <c>["a" "b"]</c>.</summary>
    private static string Inner(Form item) =>
        item is { Kind: FormKind.Text, Text: var text } && (text is "" or "nil" || text.AsSpan().ContainsAny(Separating))
            ? $"\"{text.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\""
            : item.ToString();
}
