using System.Globalization;
using System.Text;

namespace Faultline.Checking.Formats;

/// <summary>Reads EDN or JSON one form at a time.</summary>
/// <remarks>
/// Supports all EDN that Clojure prints. JSON must have its commas and colons, but may have comments that begin with <c>//</c> or <c>#</c>.
/// Single quotes and <c>None</c> are Python's way to print the same. Lines that begin with a backtick come from a code block in Markdown.
/// </remarks>
/// <param name="input">The text.</param>
/// <param name="isJson">Whether it is JSON.</param>
/// <param name="operationDepth">The depth of the forms that <see cref="InputLimits"/> count as operations.</param>
internal sealed class FormReader(TextScanner input, bool isJson, int operationDepth = 1)
{
    private const int End = -1;

    private readonly RecentStrings _strings = new();
    private readonly StringBuilder _text = new();
    private int _depth;

    /// <summary>Where the current operation begins, and how much of it has been read.</summary>
    private (int Line, int Values, int Characters) _operation;

    /// <summary>
    /// Where the latest value begins, or the bracket that ends it. What is missing after it belongs there.
    /// </summary>
    private (int Line, int Column) _latest;

    /// <summary>Reads all forms of the text or, if the text is a single collection, its items.</summary>
    public IEnumerable<Form> ReadAll()
    {
        if (!SkipBlanks()) yield break;
        if (input.Peek() is '[' or '(')
        {
            var open = (input.Line, input.Column);
            var close = input.Read() == '[' ? ']' : ')';
            for (var count = 0; !AtEnd(open, close, count); count++)
                if (TryRead() is { } form) yield return form;
            if (SkipBlanks()) throw Unreadable("unexpected text after the end of the collection: put all operations inside it");
            yield break;
        }

        while (SkipBlanks())
            if (TryRead() is { } form) yield return form;
    }

    /// <summary>Skips the given character, which must come next.</summary>
    public void Expect(char expected)
    {
        SkipBlanks();
        if (input.Peek() != expected)
        {
            var found = Shown(input.Peek());
            throw input.Line == _latest.Line
                ? Unreadable($"expected {Shown(expected)}, but found {found}")
                : new HistoryFormatException(
                    _latest.Line, _latest.Column, $"expected {Shown(expected)} after this, but found {found} in line "
                    + $"{input.Line}: look for a missing comma, bracket or quotation mark");
        }

        input.Read();
    }

    /// <summary>Skips white space and comments.</summary>
    /// <returns>True if more text follows.</returns>
    public bool SkipBlanks()
    {
        while (true)
        {
            var next = input.Peek();
            if (next == End) return false;
            if (char.IsWhiteSpace((char)next) || (!isJson && next == ',')) input.Read();
            else if (next == '`' || (isJson ? next is '/' or '#' : next == ';')) SkipLine();
            else if (next == '\uFEFF') input.Read();
            else return true;
        }
    }

    public Form Read()
    {
        while (true)
            if (TryRead() is { } form) return form;
    }

    /// <summary>Reads the next form; null if it was discarded with <c>#_</c>.</summary>
    private Form? TryRead()
    {
        if (!SkipBlanks()) throw Unreadable("unexpected end of the text: a value is missing");
        var (line, column) = _latest = (input.Line, input.Column);
        if (++_depth <= operationDepth) _operation = (line, 0, 0);
        if (_depth > InputLimits.ValueDepth)
            throw Unreadable(
                $"values are nested more than {InputLimits.ValueDepth} levels deep, which no valid operation is");
        if (++_operation.Values > InputLimits.OperationValues)
        {
            throw new HistoryFormatException(
                _operation.Line,
                $"this operation has more than the limit of {Figures.Count(InputLimits.OperationValues)} "
                + "values: look for a missing bracket, or record smaller values");
        }

        var next = input.Peek();
        var form = next switch
        {
            '{' => Collection(FormKind.Map, '}', line, column),
            '[' => Collection(FormKind.Vector, ']', line, column),
            '"' => new Form(FormKind.Text, line, column) { Text = Quoted() },
            '\'' when isJson => new Form(FormKind.Text, line, column) { Text = Quoted() },
            '(' when !isJson => Collection(FormKind.List, ')', line, column),
            '#' when !isJson => Dispatched(line, column),
            ':' when !isJson => Keyword(line, column),
            '\\' when !isJson => Character(line, column),
            _ => Atom(line, column),
        };
        _depth--;
        return form;
    }

    private Form Collection(FormKind kind, char close, int line, int column)
    {
        input.Read();
        var items = new List<Form>();
        while (!AtEnd((line, column), close, kind == FormKind.Map ? items.Count / 2 : items.Count))
        {
            if (TryRead() is not { } item) continue;
            items.Add(item);
            if (kind != FormKind.Map) continue;
            if (isJson)
            {
                if (item.Kind != FormKind.Text) throw Unreadable("a property name must be in quotes");
                Expect(':');
            }

            if (!isJson && AtEnd((line, column), close, 0)) throw Unreadable("a map has a key without a value");
            items.Add(Read());
        }

        return new Form(kind, line, column) { Items = items };
    }

    /// <summary>Checks for the end of the collection. In JSON, also reads the comma before the next item.</summary>
    private bool AtEnd((int Line, int Column) open, char close, int count)
    {
        if (!SkipBlanks())
            throw new HistoryFormatException(open.Line, open.Column,
                $"this bracket is never closed: a {close} is missing");
        if (input.Peek() == close)
        {
            _latest = (input.Line, input.Column);
            input.Read();
            return true;
        }

        if (isJson && count > 0)
        {
            Expect(',');
            SkipBlanks();
            if (input.Peek() == close) throw Unreadable($"JSON does not allow a comma before {Shown(close)}: remove it");
        }

        if (input.Peek() is not (']' or '}' or ')')) return false;
        throw Unreadable($"expected {Shown(close)}, but found {Shown(input.Peek())}"
            + (open.Line == input.Line ? "" : $": the bracket in line {open.Line} is still open"));
    }

    private Form? Dispatched(int line, int column)
    {
        input.Read();
        switch (input.Peek())
        {
            case '_':
                input.Read();
                Read();
                return null;
            case '{':
                return Collection(FormKind.Set, '}', line, column);
            case '"':
                return new Form(FormKind.Text, line, column) { Text = Quoted() };
            case '#':
                input.Read();
                return new Form(FormKind.Number, line, column) { Text = "##" + Token() };
            default:
                var tag = Token();
                if (tag.Length == 0) throw Unreadable($"expected a tag after #, but found {Shown(input.Peek())}");
                return new Form(FormKind.Tagged, line, column) { Text = tag, Items = [Meant(tag, Read())] };
        }
    }

    /// <summary>Rewrites the values of EDN's own tags, so that equal moments and ids have equal texts.</summary>
    private static Form Meant(string tag, Form value)
    {
        if (value.Kind != FormKind.Text) return value;
        var meant = tag switch
        {
            "inst" => InstantText.Of(value.Text),
            "uuid" => value.Text.ToLowerInvariant(),
            _ => null,
        };
        return meant is null ? value : new Form(FormKind.Text, value.Line, value.Column) { Text = meant };
    }

    private Form Keyword(int line, int column)
    {
        input.Read();
        var name = Token();
        return name.Length > 0
            ? new Form(FormKind.Keyword, line, column) { Text = name }
            : throw Unreadable("a keyword has no name");
    }

    private Form Character(int line, int column)
    {
        input.Read();
        if (input.Peek() == End) throw Unreadable("unexpected end of the text: a character is missing");
        var first = ((char)input.Read()).ToString();
        var name = first + Token();
        return new Form(FormKind.Text, line, column)
        {
            Text = name switch
            {
                "newline" => "\n",
                "space" => " ",
                "tab" => "\t",
                "return" => "\r",
                "backspace" => "\b",
                "formfeed" => "\f",
                ['u', _, _, _, _] when ushort.TryParse(
                    name.AsSpan(1), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var unit) => ((char)unit).ToString(),
                _ => name,
            },
        };
    }

    private Form Atom(int line, int column)
    {
        var token = Token();
        if (token.Length == 0) throw Unreadable($"unexpected {Shown(input.Peek())}");
        if (isJson && token is ("None" or "True" or "False")) token = token == "None" ? "null" : token.ToLowerInvariant();
        if (token is "nil" or "null") return new Form(FormKind.Nil, line, column);
        if (token is "true" or "false") return new Form(FormKind.Boolean, line, column) { Text = token };
        if (!char.IsAsciiDigit(token[0]) && !(token.Length > 1 && token[0] is '-' or '+' && char.IsAsciiDigit(token[1])))
        {
            return isJson
                ? throw new HistoryFormatException(line, column, $"{Quote.Of(token)} is not a valid value: put text in quotes")
                : new Form(FormKind.Symbol, line, column) { Text = token };
        }

        // Programs write the same number in different ways, such as 3, 3.0 and 3e0.
        var number = isJson ? token : token.AsSpan().TrimEnd("NM");
        if (!TryWhole(number, out var whole))
        {
            var text = DecimalText.Of(number);
            if (text is null && isJson)
                throw new HistoryFormatException(line, column, $"{Quote.Of(token)} is not a valid number: put text in quotes");
            if (!TryWhole(text, out whole)) return new Form(FormKind.Number, line, column) { Text = text ?? token };
        }

        return new Form(FormKind.Integer, line, column) { Integer = whole, Text = token };

        static bool TryWhole(ReadOnlySpan<char> text, out long whole) =>
            long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out whole);
    }

    private string Token()
    {
        _text.Clear();
        while (input.Peek() is var next && next != End && !char.IsWhiteSpace((char)next) && !IsDelimiter((char)next))
            Append((char)input.Read());
        return Taken();
    }

    private bool IsDelimiter(char unit) =>
        unit is '{' or '}' or '[' or ']' or '(' or ')' or '"' or ',' or ';' || (isJson && unit == ':');

    private string Quoted()
    {
        var (line, column) = (input.Line, input.Column);
        var quote = input.Read();
        _text.Clear();
        while (true)
        {
            switch (input.Read())
            {
                case End:
                    throw new HistoryFormatException(line, column, "this text never ends: a quotation mark is missing");
                case var unit when unit == quote:
                    return Taken();
                case '\\':
                    Append(Escaped());
                    break;
                case var unit:
                    Append((char)unit);
                    break;
            }
        }
    }

    private char Escaped()
    {
        var escaped = input.Read();
        return escaped switch
        {
            'n' => '\n',
            't' => '\t',
            'r' => '\r',
            'b' => '\b',
            'f' => '\f',
            '"' or '\\' or '/' or '\'' => (char)escaped,
            'u' => Unit(),
            >= '0' and <= '7' when !isJson => Octal(escaped - '0'),
            _ => throw Unreadable($"{Shown(escaped)} is not a valid escape character"),
        };

        char Octal(int unit)
        {
            for (var digits = 1; digits < 3 && input.Peek() is >= '0' and <= '7'; digits++) unit = (8 * unit) + input.Read() - '0';
            return (char)unit;
        }

        char Unit()
        {
            Span<char> digits = stackalloc char[4];
            for (var i = 0; i < digits.Length; i++) digits[i] = (char)Math.Max(0, input.Read());
            return ushort.TryParse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var unit)
                ? (char)unit
                : throw Unreadable("\\u must be followed by four hexadecimal digits");
        }
    }

    private void Append(char unit)
    {
        if (++_operation.Characters > InputLimits.OperationBytes) throw InputLimits.LongLine(_operation.Line);
        _text.Append(unit);
    }

    private string Taken()
    {
        if (_text.Length > 256) return _text.ToString();
        Span<char> units = stackalloc char[256];
        _text.CopyTo(0, units, _text.Length);
        return _strings.Get(units[.._text.Length]);
    }

    private void SkipLine()
    {
        while (input.Peek() is not (End or '\n' or '\r')) input.Read();
    }

    private HistoryFormatException Unreadable(string message) => new(input.Line, input.Column, message);

    private static string Shown(int unit) => unit < 0 ? "the end of the text" : Quote.Of(((char)unit).ToString());
}
