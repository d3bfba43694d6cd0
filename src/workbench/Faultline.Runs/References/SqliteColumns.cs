using System.Globalization;
using System.Text.RegularExpressions;
using Faultline.Workbench.Judging.Data;

namespace Faultline.Workbench.References;

/// <summary>Names the values in the rows of a table of SQLite, which keeps only the text of its definition.</summary>
internal sealed partial class SqliteColumns
{
    private readonly List<(string Name, bool IsInteger)> _columns = [];

    /// <param name="definition">The statement <c>CREATE TABLE</c>.</param>
    public SqliteColumns(string definition)
    {
        foreach (var words in PartsOf(definition).Where(static words => words.Count > 0))
        {
            var upper = words.ConvertAll(static word => word.ToUpperInvariant());
            if (upper[0] is "CONSTRAINT" or "PRIMARY" or "UNIQUE" or "CHECK" or "FOREIGN")
            {
                HasKey |= upper.Contains("PRIMARY");
                continue;
            }

            var isComputed = upper.Contains("AS") && !upper.Contains("STORED");
            if (isComputed) continue;
            var isInteger = upper.ElementAtOrDefault(1) == "INTEGER";
            if (isInteger && upper.Contains("PRIMARY")) Key = _columns.Count;
            _columns.Add((words[0].Trim('"', '`', '\'', '[', ']'), isInteger));
        }

        // A key that is declared after the columns is the first of them in nearly all tables.
        if (HasKey && _columns is [(_, true), ..]) Key ??= 0;
    }

    private bool HasKey { get; }

    /// <summary>Gets the place of the column that stands for the rowid, and is stored as null.</summary>
    private int? Key { get; }

    /// <summary>Names the values of a row. An old row lacks the columns that were added later.</summary>
    public List<DataField> Name(long id, List<string> values)
    {
        var fields = new List<DataField>();
        foreach (var (index, (name, _)) in _columns.Index())
        {
            var value = values.ElementAtOrDefault(index) ?? DataRecord.Null;
            var isId = index == Key && value == DataRecord.Null;
            fields.Add(new(name, isId ? id.ToString(CultureInfo.InvariantCulture) : value));
        }

        return fields;
    }

    /// <summary>Gets the words of each column and constraint, without those in inner parentheses.</summary>
    private static List<List<string>> PartsOf(string definition)
    {
        List<List<string>> parts = [[]];
        var depth = 0;
        foreach (var token in Token.Matches(definition).Select(static match => match.Groups["token"].Value))
        {
            if (token is "(" or ")") depth += token == "(" ? 1 : -1;
            else if (depth == 1 && token == ",") parts.Add([]);
            else if (depth == 1 && token != "") parts[^1].Add(token);
        }

        return parts;
    }

    [GeneratedRegex("""--[^\n]*|/\*.*?\*/|(?<token>"[^"]*"|`[^`]*`|'[^']*'|\[[^\]]*\]|[(),]|[\w$]+)""",
        RegexOptions.Singleline)]
    private static partial Regex Token { get; }
}
