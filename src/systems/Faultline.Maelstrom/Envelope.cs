using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using MemoryPack;

namespace Faultline.Maelstrom;

/// <summary>A message between programs: a line of JSON with a sender, a receiver and a body.</summary>
/// <param name="From">The sender, such as <c>n1</c>.</param>
/// <param name="To">The receiver.</param>
/// <param name="Content">The body, as JSON.</param>
[MemoryPackable]
public sealed partial record Envelope(
    [property: BoundedText] string From, [property: BoundedText] string To, [property: BoundedText] string Content) : Message
{
    public override string ToString() => Content;

    public override string TypeName() => Body()["type"] is { } type ? Json.Plain(type) : "message";

    /// <summary>Creates a message.</summary>
    internal static Envelope Create(string from, string to, JsonObject body) => new(from, to, body.ToJsonString(Json.Options));

    /// <summary>Reads the line that a program has written.</summary>
    /// <param name="from">The program's name, which is the sender unless the line names another.</param>
    /// <param name="line">The line.</param>
    /// <exception cref="FormatException">It is no message; the text says what the program did.</exception>
    internal static Envelope Read(string from, string line)
    {
        if (Encoding.UTF8.GetByteCount(line) > InputLimits.MessageBytes)
        {
            throw new FormatException($"wrote a line of more than {Figures.Bytes(InputLimits.MessageBytes)}: "
                + "send smaller messages, and a newline after each");
        }

        try
        {
            using var document = Json.Parse(line);
            return Read(from, document.RootElement);
        }
        catch (JsonException error)
        {
            throw new FormatException(
                Json.IsTooDeep(Encoding.UTF8.GetBytes(line))
                    ? $"wrote values that are nested more than {InputLimits.ValueDepth} levels deep: send flatter ones"
                    : "wrote a line that is no JSON: write logs to the standard error",
                error);
        }
        catch (InvalidOperationException error)
        {
            throw new FormatException("wrote a text with half of a character: escapes from \\ud800 to \\udfff come in pairs", error);
        }
    }

    /// <summary>Gets the line that the receiver reads.</summary>
    /// <param name="id">The number of the message among those that the receiver gets.</param>
    internal string Line(long id) => $$"""{"id":{{id}},"src":"{{Json.Escape(From)}}","dest":"{{Json.Escape(To)}}","body":{{Content}}}""";

    /// <summary>Gets the body.</summary>
    internal JsonObject Body() => (JsonObject)Json.Node(Content)!;

    private static Envelope Read(string from, JsonElement message)
    {
        if (message.ValueKind != JsonValueKind.Object) throw new FormatException("wrote a line that is no JSON object");
        if (!message.TryGetProperty("dest"u8, out var to) || to.ValueKind is not (JsonValueKind.String or JsonValueKind.Number))
            throw new FormatException("wrote a message without a field \"dest\"");
        if (!message.TryGetProperty("body"u8, out var body) || body.ValueKind != JsonValueKind.Object)
            throw new FormatException("wrote a message whose \"body\" is no object");

        // The original's Raft passes a request on to its leader with the client as the sender.
        if (message.TryGetProperty("src"u8, out var sender) && sender.ValueKind != JsonValueKind.Null)
            from = sender.ToString();

        // Receivers get it without spaces, as from the original. Most programs write it so.
        var content = body.GetRawText();
        var isPlain = content.AsSpan().IndexOfAny(" \t\r\\") < 0;
        return new Envelope(from, to.ToString(), isPlain ? content : Json.Text(JsonObject.Create(body)));
    }
}
