using System.Text;
using System.Text.Json;
using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Workloads.Sources.Files;

/// <summary>Reads a user's file of JSON, and says where it has a mistake.</summary>
internal static class JsonFile
{
    /// <summary>Editors allow comments, and Chrome nests the stack of each request deeply.</summary>
    private static readonly JsonDocumentOptions Options =
        new() { AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip, MaxDepth = 1_000 };

    /// <exception cref="BadInputException">The text is no JSON.</exception>
    public static JsonElement Parse(string text, string path, string remedy)
    {
        if (string.IsNullOrWhiteSpace(text)) throw new BadInputException($"{path} is empty: {remedy}");
        try
        {
            return JsonElement.Parse(JsonText.WithoutHalfCharacters(text), Options);
        }
        catch (JsonException error)
        {
            throw new BadInputException($"{path}, {Describe(text, error)}: {remedy}");
        }
    }

    /// <summary>The message of .NET is not used, because it quotes the text, which can have secrets.</summary>
    private static string Describe(string text, JsonException error)
    {
        var lines = JsonText.WithoutHalfCharacters(text).Split('\n');
        var index = (int)Math.Min(error.LineNumber ?? 0, lines.Length - 1);
        var bytes = Encoding.UTF8.GetBytes(lines[index]);
        var column = Encoding.UTF8.GetCharCount(bytes, 0, (int)Math.Min(error.BytePositionInLine ?? 0, bytes.Length));
        var rest = lines[index][Math.Min(column, lines[index].Length)..];
        var isAtEnd = string.IsNullOrWhiteSpace(rest) && lines.Skip(index + 1).All(string.IsNullOrWhiteSpace);
        var mistake = isAtEnd ? "the JSON ends too early" : rest.TrimEnd('\r') switch
        {
            [] => "the JSON has a line break within a value",
            ['`', ..] => "the JSON has a backtick, perhaps of a code block in Markdown",
            ['"', ..] => "the JSON has an unexpected `\"`, perhaps after a missing comma",
            [var sign, ..] when char.IsAscii(sign) && (char.IsPunctuation(sign) || char.IsSymbol(sign)) =>
                $"the JSON has an unexpected `{sign}`",
            _ => "the JSON has an unexpected character",
        };
        return FormattableString.Invariant($"line {index + 1}, column {column + 1}: {mistake}");
    }
}
