using System.Text.RegularExpressions;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Protocols;

/// <summary>Names SQL by its verb and its table.</summary>
internal static partial class Sql
{
    private const int MaxTables = 24;

    private const string EscapedString = @"'(?>[^'\\]+|\\.|'')*'?";

    /// <summary>A comment, string in dollars, number, variable, qualified name, parenthesis or semicolon.</summary>
    private const string OtherToken = """
        --[^\n]* | /\*.*?(?:\*/|\z) | (\$[A-Za-z_]*\$).*?(?:\1|\z) | [@$\d][\w.]*
        | (?>(?:\w+|"[^"]*"?|`[^`]*`?)\.?)+ | [();]
        """;

    private const RegexOptions TokenOptions = RegexOptions.IgnorePatternWhitespace | RegexOptions.Singleline;

    /// <summary>Gets a prepared statement whose text is not known.</summary>
    public static SqlText Unknown { get; } = SqlText.Opaque("EXECUTE");

    public static SqlText OfPostgres(string sql) => Read(sql, PostgresToken) with { Statement = new(sql, true) };

    public static SqlText OfMySql(string sql) => Read(sql, MySqlToken) with { Statement = new(sql, false) };

    /// <summary>Gets a request that only prepares a statement.</summary>
    public static SqlText Preparing(SqlText statement) =>
        new(Names.Caption($"PREPARE {statement.Caption.Name}", $"PREPARE {statement.Caption.Text}", isSetup: true));

    private static SqlText Read(string sql, Regex tokens)
    {
        var statements = Statements(sql, tokens);
        return statements.Aggregate(new SqlText(CaptionOf(sql, statements)), WithEffects);
    }

    /// <summary>Gets the caption of one statement, or of the first of several that does more than prepare.</summary>
    private static Caption CaptionOf(string sql, List<List<Word>> statements)
    {
        if (statements.Count == 0) return Names.Caption("empty query", isSetup: true);
        var words = statements.Find(static one => !IsSetup(one) && one[0].Upper is not ("BEGIN" or "START"))
            ?? statements.Find(static one => !IsSetup(one)) ?? statements[0];
        var hasPassword = statements.Exists(static one =>
            one[0].Upper is "ALTER" or "CHANGE" or "CREATE" or "GRANT" or "SET"
            && one.Exists(static word =>
                word.Upper is "CONNECTION" or "IDENTIFIED" or "MASTER_PASSWORD" or "PASSWORD"));
        var name = NameOf(words);
        return hasPassword ? Names.Secret(name, IsSetup(words)) : Names.Caption(name, sql, IsSetup(words));
    }

    private static string NameOf(List<Word> words)
    {
        // The main statement of WITH is one that writes, if there is one.
        var at = words[0].Upper != "WITH" ? 0 : words.FindIndex(IsChangeInWith);
        var verb = at < 0 ? "SELECT" : words[at].Upper;
        var next = at + 1 < words.Count ? words[at + 1] : default;
        return verb switch
        {
            "SELECT" => SourceOf(words) is { } table ? $"SELECT FROM {table}"
                : next.IsCalled ? $"SELECT {Names.Table(next.Text)}"
                : verb,
            "INSERT" or "REPLACE" or "MERGE" => $"{verb} INTO {TableAfter(words, at)}",
            "DELETE" => $"DELETE FROM {TableAfter(words, at)}",
            "UPDATE" or "CALL" or "COPY" or "LISTEN" or "LOCK" or "NOTIFY" or "TRUNCATE" =>
                $"{verb} {TableAfter(words, at)}",
            "ALTER" or "CREATE" or "DROP" when next.Upper == "TABLE" => $"{verb} TABLE {TableAfter(words, at)}",
            "ALTER" or "CREATE" or "DROP" or "START" or "XA" => $"{verb} {next.Upper}",
            "COMMIT" or "PREPARE" or "ROLLBACK" when next.Upper is "PREPARED" or "TO" => $"{verb} {next.Upper}",
            _ => Names.Stable(verb),
        };
    }

    /// <summary>Finds the outermost table of a query. <c>EXTRACT(day FROM x)</c> names none.</summary>
    private static string? SourceOf(List<Word> words) => words
        .Where(static word => word is { Previous: "FROM", IsInQuery: true })
        .OrderBy(static word => word.Depth).Select(static word => Names.Table(word.Text)).FirstOrDefault();

    private static string TableAfter(List<Word> words, int verb) => Names.Table(WordAfter(words, verb));

    private static string WordAfter(List<Word> words, int verb) => words.Skip(verb + 1)
        .Where(static word => word.Upper is not ("DELAYED" or "EXISTS" or "FROM" or "HIGH_PRIORITY" or "IF" or "IGNORE"
            or "INTO" or "LOW_PRIORITY" or "NOT" or "ONLY" or "QUICK" or "TABLE" or "TABLES"))
        .Select(static word => word.Text).FirstOrDefault("");

    private static bool IsSetup(List<Word> words) => words[0].Upper switch
    {
        "DEALLOCATE" or "DISCARD" or "RESET" or "SET" or "SHOW" or "USE" => true,
        "SELECT" => SourceOf(words) is null && !words.Exists(static word => word.IsCalled && word.Upper
            is not ("CURRENT_SCHEMA" or "DATABASE" or "PG_CATALOG.VERSION" or "SELECT" or "VERSION")),
        _ => false,
    };

    /// <summary>Gets the keywords and identifiers of each statement.</summary>
    private static List<List<Word>> Statements(string sql, Regex tokens)
    {
        List<List<Word>> statements = [[]];
        var (outer, isInQuery, previous) = (new Stack<bool>(), false, "");
        foreach (var match in tokens.EnumerateMatches(sql))
        {
            var token = sql.Substring(match.Index, match.Length);
            var upper = token.ToUpperInvariant();
            if (token[0] is '-' or '/') continue;
            if (token == ";") statements.Add([]);
            if (token == "(") outer.Push(isInQuery);
            isInQuery = upper switch
            {
                "SELECT" => true,
                "(" or ";" => false,
                ")" => outer.TryPop(out var was) && was,
                _ => isInQuery,
            };
            if (char.IsLetter(token[0]) || token[0] is '_' or '"' or '`')
            {
                var isCalled = sql.AsSpan(match.Index + match.Length).StartsWith('(');
                var text = token.Replace("\"", "", StringComparison.Ordinal).Replace("`", "", StringComparison.Ordinal);
                statements[^1].Add(new Word(text, upper, previous, outer.Count, isInQuery, isCalled)
                {
                    Before = sql.AsSpan(0, match.Index).TrimEnd() is [.., var before] ? before : ' ',
                    After = sql.AsSpan(match.Index + match.Length).TrimStart() is [var after, ..] ? after : ' ',
                });
            }

            previous = upper;
        }

        statements.RemoveAll(static words => words.Count == 0);
        return statements;
    }

    /// <summary>Gets a token of PostgreSQL, where a backslash escapes only in <c>E'...'</c>.</summary>
    [GeneratedRegex($@"(?<=\b[Ee]){EscapedString} | '[^']*'? | {OtherToken}", TokenOptions)]
    private static partial Regex PostgresToken { get; }

    [GeneratedRegex($"{EscapedString} | {OtherToken}", TokenOptions)]
    private static partial Regex MySqlToken { get; }

    /// <summary>A keyword or identifier.</summary>
    /// <param name="Text">The word without quotes.</param>
    /// <param name="Upper">The word in capitals, with its quotes.</param>
    /// <param name="Previous">The token before it, in capitals.</param>
    /// <param name="Depth">The number of parentheses around it.</param>
    /// <param name="IsInQuery">Whether <c>SELECT</c> comes before it in the same parentheses.</param>
    /// <param name="IsCalled">Whether a parenthesis follows at once.</param>
    private readonly record struct Word(
        string Text, string Upper, string Previous, int Depth, bool IsInQuery, bool IsCalled)
    {
        /// <summary>Gets the nearest character before it that is no space.</summary>
        public char Before { get; init; }

        /// <summary>Gets the nearest character after it that is no space.</summary>
        public char After { get; init; }
    }
}
