using System.Globalization;
using System.Numerics;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Faultline.Programs.BuiltIn;

/// <summary>Says where an answer has its values: <c>json rows.*.id</c>, or <c>match id=(\d+)</c>.</summary>
/// <param name="IsJson">Whether the text is a path, and no regular expression.</param>
/// <param name="Text">The path or the expression.</param>
internal sealed partial record AnswerRule(bool IsJson, string Text)
{
    /// <summary>Gets the rule for a regular expression, which may name its groups as Python does.</summary>
    /// <exception cref="FormatException">It is none.</exception>
    public static AnswerRule Matching(string expression)
    {
        try
        {
            var rule = new AnswerRule(IsJson: false, NamedGroup.Replace(expression, "("));
            _ = rule.Matches("");
            return rule;
        }
        catch (RegexParseException error)
        {
            throw new FormatException($"\"{expression}\" is no regular expression: {error.Message}", error);
        }
    }

    /// <summary>Gets whether an answer begins like an error. Tools such as redis-cli still exit with 0 then.</summary>
    public static bool IsError(string answer) => Error.IsMatch(EmptyError.Replace(answer, "none"));

    /// <summary>Gets the whole numbers in an answer.</summary>
    /// <param name="answer">The answer.</param>
    /// <param name="rule">Where they are; null if the answer has nothing else.</param>
    /// <param name="mayBeMany">Whether there can be more than one.</param>
    /// <exception cref="FormatException">It has something else, which may be an error.</exception>
    public static string[] NumbersIn(string answer, AnswerRule? rule, bool mayBeMany)
    {
        var text = rule is null || (rule.IsJson && answer is "") ? answer : string.Join(' ', rule.PartsOf(answer));
        string[] numbers =
        [
            .. Number.Matches(text).Select(static one =>
                BigInteger.Parse(one.ValueSpan, CultureInfo.InvariantCulture).ToString(CultureInfo.InvariantCulture)),
        ];
        return OnlyNumbers.IsMatch(Nothing.Replace(text, "")) && (mayBeMany || numbers.Length < 2)
            ? numbers
            : throw new FormatException("say with `answer` where the value is");
    }

    public bool Matches(string answer) => Regex.IsMatch(answer, Text, RegexOptions.CultureInvariant);

    private static IEnumerable<string> Follow(JsonElement found, string[] path) => (found.ValueKind, path) switch
    {
        (_, []) or (JsonValueKind.Null, _) => [found.GetRawText()],
        (JsonValueKind.Array, ["*", .. var rest]) => found.EnumerateArray().SelectMany(item => Follow(item, rest)),
        (JsonValueKind.Object, ["*", .. var rest]) =>
            found.EnumerateObject().SelectMany(member => Follow(member.Value, rest)),
        (JsonValueKind.Array, [var name, .. var rest])
            when int.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var place) =>
            place < found.GetArrayLength() ? Follow(found[place], rest) : [],
        (JsonValueKind.Object, [var name, .. var rest]) when found.TryGetProperty(name, out var member) =>
            Follow(member, rest),
        _ => throw new FormatException($"it has no {path[0]}"),
    };

    private List<string> PartsOf(string answer)
    {
        if (!IsJson)
        {
            return [.. Regex.Matches(answer, Text, RegexOptions.CultureInvariant)
                .Select(static found => found.Groups[Math.Min(1, found.Groups.Count - 1)].Value)];
        }

        try
        {
            using var json = JsonDocument.Parse(answer, new JsonDocumentOptions { MaxDepth = 1_000 });
            return [.. Follow(json.RootElement, Text.Split('.'))];
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or ArgumentException)
        {
            throw new FormatException("it is no JSON", error);
        }
    }

    [GeneratedRegex(@"(?<!\\)\(\?P?<\w+>")]
    private static partial Regex NamedGroup { get; }

    [GeneratedRegex(@"^\W*(?i:err|error|fatal|false)\b|^(MOVED|ASK|READONLY|LOADING|CLUSTERDOWN|MASTERDOWN|NOREPLICAS"
        + "|NOAUTH|NOPERM|MISCONF|OOM|TRYAGAIN|BUSY|WRONGTYPE) ",
        RegexOptions.Multiline | RegexOptions.CultureInvariant)]
    private static partial Regex Error { get; }

    /// <summary>Gets a field of JSON that says that there is no error.</summary>
    [GeneratedRegex("""(?i)"(err|error|fatal)"\s*:\s*(null|false|0|""|\[\s*\]|\{\s*\})(?=\s*[,}])""",
        RegexOptions.CultureInvariant)]
    private static partial Regex EmptyError { get; }

    [GeneratedRegex(@"null|none|\(nil\)|nil|\(empty \w+\)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Nothing { get; }

    [GeneratedRegex("""\A[\s0-9,"'\[\]{}-]*\z""")]
    private static partial Regex OnlyNumbers { get; }

    [GeneratedRegex("-?[0-9]+")]
    private static partial Regex Number { get; }
}
