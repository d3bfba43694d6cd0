using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;

namespace Faultline.Workbench.Experiments.Predicting;

/// <summary>Reads the tables, keys and columns of a statement, in the forms that ORMs write.</summary>
/// <remarks>It only serves predictions, so what it does not understand is left out.</remarks>
internal sealed class StatementReader
{
    private readonly MadeCall _call;
    private readonly List<SqlToken> _tokens;

    /// <summary>The tables by their names and their aliases.</summary>
    private readonly OrderedDictionary<string, string> _tables = [];

    private StatementReader(MadeCall call, List<SqlToken> tokens)
    {
        _call = call;
        _tokens = tokens;
        for (var at = 1; at < tokens.Count; at++)
        {
            if (!tokens[at].IsName || TextAt(at - 1) is not ("from" or "join" or "into" or "update")) continue;
            if (TextAt(at - 2) is "for" or "key" or "do" or "distinct") continue;
            var table = _tables[tokens[at].Name] = tokens[at].Name;
            if (tokens.ElementAtOrDefault(TextAt(at + 1) == "as" ? at + 2 : at + 1) is { IsName: true } alias)
                _tables.TryAdd(alias.Name, table);
        }
    }

    /// <summary>Gets what a call does with each table. Any other call than SQL has one subject, and no keys.</summary>
    public static List<Access> AccessesOf(MadeCall call)
    {
        if (call.Statement is { } statement) return new StatementReader(call, SqlTokens.Of(statement)).Read();
        var kind = call.IsWrite() ? AccessKind.Update : AccessKind.Read;
        var isOfStore = call.Protocol is not (ProtocolNames.Http or ProtocolNames.Http2);
        return isOfStore && call.SubjectOf() is { } subject ? [new Access(call, subject, kind)] : [];
    }

    private List<Access> Read()
    {
        var target = _call.Tables is [var changed, ..] ? changed.ToLowerInvariant() : null;
        var reads = _tables.Values.Distinct().Where(table => table != target)
            .Select(table => new Access(_call, table, AccessKind.Read) { Keys = KeysOf(table) });
        return target is null ? [.. reads] : [.. reads, WriteOf(target)];
    }

    private Access WriteOf(string table) => _call.Name.Split(' ')[0] switch
    {
        "DELETE" => new Access(_call, table, AccessKind.Delete) { Keys = KeysOf(table) },
        "UPDATE" => WithAssignments(new Access(_call, table, AccessKind.Update) { Keys = KeysOf(table) }),
        var verb => new Access(_call, table, AccessKind.Insert)
        {
            Keys = InsertedValues(),
            IsUpsert = verb != "INSERT" || Has("on", "conflict") || Has("on", "duplicate") || Has("insert", "ignore"),
        },
    };

    private string TextAt(int index) => _tokens.ElementAtOrDefault(index)?.Text ?? "";

    private int IndexOf(string keyword) => _tokens.FindIndex(token => token.Text == keyword);

    private bool Has(string first, string second) =>
        _tokens.Where((token, at) => token.Text == first && TextAt(at + 1) == second).Any();

    /// <summary>Gets the conditions such as <c>id = 7</c> and <c>id in (7, 8)</c>.</summary>
    private List<(string, string)> KeysOf(string table)
    {
        var keys = new List<(string, string)>();
        var start = _tokens.FindIndex(static token => token is { Text: "where", Depth: 0 });
        for (var at = start < 0 ? IndexOf("where") : start; at >= 0 && at + 2 < _tokens.Count; at++)
        {
            var column = _tokens[at];
            if (!column.IsName || _tables.GetValueOrDefault(column.Qualifier ?? table) != table) continue;
            var operands = TextAt(at + 1) switch
            {
                "=" => [[_tokens[at + 2]]],
                "in" when TextAt(at + 2) == "(" => ListAt(at + 3),
                _ => [],
            };
            keys.AddRange(operands.Select(ValueOf).OfType<string>().Select(value => (column.Name, value)));
        }

        return keys;
    }

    private List<(string, string)> InsertedValues()
    {
        var (columns, values) = (IndexOf("("), IndexOf("values"));
        if (columns < 0 || values < columns) return [];
        return
        [
            .. from pair in ListAt(columns + 1).Zip(ListAt(values + 2))
               let value = ValueOf(pair.Second)
               where pair.First.Count == 1 && value is not null
               select (pair.First[0].Name, value),
        ];
    }

    private Access WithAssignments(Access update)
    {
        List<string> assigned = [], relative = [], derived = [];
        foreach (var assignment in ListAt(IndexOf("set") + 1))
        {
            if (assignment is not [var column, { Text: "=" }, .. var expression]) continue;
            if (expression.Exists(static token => token.Text == "select")) derived.Add(column.Name);
            else if (expression.Exists(token => token.IsName && token.Name == column.Name)) relative.Add(column.Name);
            else assigned.Add(column.Name);
        }

        return update with { Assigned = assigned, Relative = relative, Derived = derived };
    }

    /// <summary>Gets the value of an expression that is one, perhaps with a cast.</summary>
    private static string? ValueOf(List<SqlToken> expression) =>
        expression is [_] or [_, { Text: ":" }, ..] ? expression[0].Value : null;

    /// <summary>Splits tokens at their commas, up to a closing parenthesis or the next clause.</summary>
    private List<List<SqlToken>> ListAt(int start)
    {
        List<List<SqlToken>> items = [[]];
        var depth = _tokens.ElementAtOrDefault(start)?.Depth;
        foreach (var token in _tokens.Skip(start).TakeWhile(token => token.Depth >= depth))
        {
            if (token.Depth == depth && token.Text is "where" or "from" or "returning") break;
            if (token.Depth == depth && token.Text == ",") items.Add([]);
            else items[^1].Add(token);
        }

        return items;
    }
}
