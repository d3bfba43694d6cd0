using System.Text.RegularExpressions;
using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Workloads.Generating;

/// <summary>Tells apart the operations of a file or a test that have one method and one route.</summary>
/// <remarks>A body with expressions need not be valid JSON yet, so this reads its text.</remarks>
internal static partial class SharedRoutes
{
    /// <summary>So much of its hash tells a server action from the others.</summary>
    private const int LengthOfAction = 8;

    private const string FirstField = @"[^{]{0,2000}\{\s*(\w+\s*:\s*)?(?<field>[A-Za-z_][A-Za-z0-9_]*)";

    /// <summary>
    /// Names each as in <c>POST /api#buy</c> or <c>POST /do?action=buy</c>, if its route has several.
    /// </summary>
    public static List<Step> TellApart(IReadOnlyList<Step> steps)
    {
        var endings = steps.Where(static step => step.Method != "GET").ToLookup(static step => step.Key, EndingOf);
        var named = new List<Step>();
        foreach (var step in steps)
        {
            var ending = step.Method == "GET" || step.Operation.AsSpan().ContainsAny('#', '?') ? "" : EndingOf(step);
            var isNeeded = endings[step.Key].Distinct().Count() > 1 || OperationNames.IsLogin(ending);
            named.Add(step with
            {
                Operation = isNeeded ? step.Operation + ending : step.Operation,
                IsQuery = step.IsQuery || IsGraphQlQuery(step),
            });
        }

        return named;
    }

    /// <summary>Gets what tells the operation of a step from all others, whichever they are.</summary>
    public static string KeyOf(Step step) => step.Key + EndingOf(step);

    public static bool IsGraphQl(Step step) => GraphQlIn(step) is not null;

    public static bool IsGraphQlQuery(Step step) => GraphQlIn(step) is { IsQuery: true };

    private static string EndingOf(Step step)
    {
        if (GraphQlIn(step) is var (field, _)) return $"#{field}";
        if (step[HeaderNames.ServerAction] is { } hash)
            return $"#action-{string.Concat(hash.Where(char.IsAsciiLetterOrDigit).Take(LengthOfAction))}";
        var members = Member.Matches(step.Body)
            .Select(static one => (Key: one.Groups[1].Value, Text: one.Groups[2].Value));
        var isRpc = Rpc.IsMatch(step.Body);
        foreach (var (key, text) in members)
            if (key == "operationName" || FieldNames.IsCommand(key) || (isRpc && key == "method"))
                return $"#{text}";

        var query = step.Url.Split('?', 2).ElementAtOrDefault(1) ?? "";
        var parts = Part.Matches(step.Body).Select(static part => $"{part.Groups[1].Value}={part.Groups[2].Value}");
        var commands = $"{query}&{step.Body}".Split('&').Concat(parts).Where(FormNames.IsCommand).Distinct().Take(2);
        return string.Join('&', commands) is [_, ..] purpose ? $"?{purpose}" : "";
    }

    private static (string Field, bool IsQuery)? GraphQlIn(Step step)
    {
        var document = Document.Match(step.Body).Groups["text"].Value;
        document = EscapedSpace.Replace(document, " ");
        if (Mutation.Match(document) is { Success: true } mutation) return (mutation.Groups["field"].Value, false);
        return Query.Match(document) is { Success: true } query ? (query.Groups["field"].Value, true) : null;
    }

    [GeneratedRegex("""
        "query"\s*:\s*"(?<text>([^"\\]|\\.)*)
        """)]
    private static partial Regex Document { get; }

    [GeneratedRegex(@"\\[nrt]")]
    private static partial Regex EscapedSpace { get; }

    [GeneratedRegex(@"\bmutation\b" + FirstField)]
    private static partial Regex Mutation { get; }

    [GeneratedRegex(@"^(?!.*\bmutation\b)\s*(query\b|(?=\{(?!\{)))" + FirstField)]
    private static partial Regex Query { get; }

    /// <summary>A member of JSON whose value is a name.</summary>
    [GeneratedRegex("""
        "(\w{1,20})"\s*:\s*"([A-Za-z][A-Za-z0-9_./:-]{0,80})"
        """)]
    private static partial Regex Member { get; }

    [GeneratedRegex("\"(jsonrpc|params|arguments)\"\\s*:")]
    private static partial Regex Rpc { get; }

    [GeneratedRegex("""; name="(\w{1,20})"\r?\n\r?\n([^\r\n]{1,60})""")]
    private static partial Regex Part { get; }
}
