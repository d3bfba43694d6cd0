using System.Text.RegularExpressions;

namespace Faultline.Programs.Protocols;

/// <summary>Tells what statements do to data and to their transaction.</summary>
internal static partial class Sql
{
    /// <summary>Gets whether the name of a call is that of a query, or begins a transaction.</summary>
    public static bool IsNameOfRead(string name) => NameOfRead.IsMatch(name);

    private static SqlText WithEffects(SqlText text, List<Word> words)
    {
        var tables = TablesChangedBy(words);
        var uncounted = UncountedAccessOf(words);
        var access = tables.Count > 0 || words[0].Upper == "LOAD" ? DataAccess.Writes : uncounted;
        var end = EndOf(words);
        return text with
        {
            Access = Greater(text.Access, access),
            UncountedAccess = Greater(text.UncountedAccess, uncounted),
            End = end == TransactionEnd.None ? text.End : end,
            Tables = [.. text.Tables.Union(tables).Take(MaxTables)],
            LocksRows = text.LocksRows || (tables.Count == 0 && words.Exists(IsOfLockingClause)),
        };
    }

    /// <summary>As in <c>FOR UPDATE</c>, <c>FOR NO KEY UPDATE</c> and <c>LOCK IN SHARE MODE</c>.</summary>
    private static bool IsOfLockingClause(Word word) =>
        word is { Previous: "FOR", Upper: "UPDATE" or "SHARE" or "NO" or "KEY" } or { Previous: "LOCK", Upper: "IN" };

    private static DataAccess Greater(DataAccess first, DataAccess second) => first > second ? first : second;

    private static DataAccess UncountedAccessOf(List<Word> words) => words[0].Upper switch
    {
        "ALTER" or "CREATE" or "DROP" or "NOTIFY" or "REFRESH" or "RENAME" or "TRUNCATE" => DataAccess.Writes,
        "COPY" when IsCopyIn(words) => DataAccess.Writes,
        "CALL" or "DO" or "EXECUTE" => DataAccess.MayWrite,
        "COMMIT" when words is [_, { Upper: "PREPARED" }, ..] => DataAccess.MayWrite,

        // The server counts only the rows of the main statement.
        "WITH" when words.Exists(static word => word.Depth > 0 && IsChangeInWith(word)) => DataAccess.MayWrite,
        "SELECT" or "VALUES" or "WITH" when words.Exists(IsOwnFunction) => DataAccess.MayWrite,
        _ => DataAccess.Reads,
    };

    private static TransactionEnd EndOf(List<Word> words)
    {
        var verb = words is [{ Upper: "XA" }, var second, ..] ? second : words[0];
        return verb.Upper switch
        {
            "COMMIT" or "END" => TransactionEnd.Commit,
            "ABORT" or "ROLLBACK" when !words.Exists(static word => word.Upper == "TO") => TransactionEnd.Rollback,
            _ => TransactionEnd.None,
        };
    }

    private static List<string> TablesChangedBy(List<Word> words)
    {
        var tables = new List<string>();
        for (var at = 0; at < words.Count; at++)
        {
            var isChange = at == 0
                ? words[0].Upper is "DELETE" or "INSERT" or "MERGE" or "REPLACE" or "UPDATE" || IsCopyIn(words)
                : words[0].Upper == "WITH" && IsChangeInWith(words[at]);
            if (isChange) tables.Add(WordAfter(words, at).Split('.')[^1]);
        }

        return tables;
    }

    private static bool IsCopyIn(List<Word> words) =>
        words[0].Upper == "COPY" && words.Exists(static word => word is { Upper: "FROM", Depth: 0 });

    private static bool IsChangeInWith(Word word) =>
        word is { Upper: "INSERT" or "UPDATE" or "DELETE" or "MERGE", Previous: "(" or ")" };

    /// <summary>Gets whether a word of a query calls a function that is not known to change nothing.</summary>
    private static bool IsOwnFunction(Word word)
    {
        if (word.After != '(') return false;

        // Columns follow an alias or the name of a common table, and a length follows a type.
        var isCommonTable = word is { Depth: 0, IsInQuery: false } or { Previous: "WITH" or "RECURSIVE" };
        var isAliasOrType = word is { Previous: "AS" or "ORDINALITY" } or { Before: ')' or ':' };
        return !isCommonTable && !isAliasOrType && !SqlBuiltIns.ChangesNothing(word.Text);
    }

    [GeneratedRegex(@"(?i)^(SELECT FROM|SHOW|BEGIN|START"
        + @"|SELECT (pg_catalog\.)?(current_setting|set_config|now|version|found_rows|last_insert_id|pg_(get|is)_\w+))"
        + "( |$)")]
    private static partial Regex NameOfRead { get; }
}
