using System.Globalization;
using System.Text.RegularExpressions;
using Faultline.Programs.Protocols;

namespace Faultline.Workbench.Experiments.Predicting;

/// <summary>A name, a keyword, a value or a sign of an SQL statement.</summary>
/// <param name="Text">Its text in lower case, with its quotes.</param>
/// <param name="Depth">The number of parentheses around it.</param>
internal sealed record SqlToken(string Text, int Depth)
{
    /// <summary>Gets the value of a literal or a placeholder; null if it is none, or is NULL or unknown.</summary>
    public string? Value { get; init; }

    public bool IsName => char.IsLetter(Text[0]) || Text[0] is '_' or '"' or '`';

    /// <summary>Gets the last part of a qualified name, without quotes.</summary>
    public string Name => Parts[^1];

    /// <summary>Gets the part before that; null for none.</summary>
    public string? Qualifier => Parts is [.., var qualifier, _] ? qualifier : null;

    private string[] Parts => field ??= Array.ConvertAll(Text.Split('.'), static part => part.Trim('"', '`'));
}

/// <summary>Splits SQL into tokens, and fills its placeholders in.</summary>
internal static partial class SqlTokens
{
    public static List<SqlToken> Of(SqlStatement statement)
    {
        var texts = Token.Matches(statement.Text).Select(static match => match.Value).Where(IsNoComment).ToList();
        var values = statement.ValuesFor(texts.Count(static text => text == "?"));
        var (tokens, depth, placeholders) = (new List<SqlToken>(), 0, 0);
        foreach (var text in texts)
        {
            if (text == ")") depth--;
            tokens.Add(new SqlToken(text.ToLowerInvariant(), depth) { Value = ValueOf(text) });
            if (text == "(") depth++;
        }

        return tokens;

        string? ValueOf(string text) => text switch
        {
            "?" when !statement.IsOfPostgres => values.ElementAtOrDefault(placeholders++),
            ['$', .. var digits] when int.TryParse(digits, CultureInfo.InvariantCulture, out var number) =>
                values.ElementAtOrDefault(number - 1),
            ['\'', .. var inner, '\''] => inner,
            [>= '0' and <= '9', ..] => text,
            _ => null,
        };

        static bool IsNoComment(string text) => text is not (['-', '-', ..] or ['/', '*', ..]);
    }

    [GeneratedRegex(
        """
        --[^\n]* | /\*.*?(?:\*/|\z) | '(?>[^'\\]+|\\.|'')*'? | \$\d+ | \d[\w.]*
        | (?>(?:\w+|"[^"]*"?|`[^`]*`?)\.?)+ | [<>!]=? | \S
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.Singleline)]
    private static partial Regex Token { get; }
}
