using System.Text;
using System.Text.RegularExpressions;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Workloads.Entering;

namespace Faultline.Workbench.Workloads.Sending;

/// <summary>Runs statements on PostgreSQL or MySQL with the client that comes with the server.</summary>
/// <remarks>It logs in as the application does, with the passwords that the project's variables have.</remarks>
internal sealed partial class SqlClient
{
    /// <summary>The text of a cell without a value.</summary>
    public const string Null = "null";

    private const int MaxPasswords = 4;

    /// <summary>Takes the statements, the user, the database, the port, and then the passwords.</summary>
    private const string Script = """
        sql=$1 user=$2 database=$3 port=$4; shift 4
        for bin in /usr/lib/postgresql/*/bin; do PATH=$bin:$PATH; done
        mysql=mysql; ! command -v mariadb >/dev/null || mysql=mariadb
        for password; do printf '%s\n' "$sql" | CLIENT && exit; done
        """;

    private const string Psql = """
        PGPASSWORD=$password PGGSSENCMODE=disable PGSSLMODE=allow PGUSER=$user PGDATABASE=$database LC_ALL=C \
            psql -XqAtw -v ON_ERROR_STOP=1 -h 127.0.0.1 -p "$port"
        """;

    private const string MySql = """
        MYSQL_PWD=$password $mysql --no-defaults -B -h 127.0.0.1 -P "$port" --user="$user" --database="$database"
        """;

    private readonly MadeCall _sample;
    private readonly string[] _passwords;

    /// <param name="cluster">The project.</param>
    /// <param name="sample">A call of the application to the database, with its login.</param>
    public SqlClient(BoundCluster cluster, MadeCall sample)
    {
        _sample = sample;
        var variables = Accounts.VariablesOf(cluster, sample.Point.Callee)
            .Concat(Accounts.VariablesOf(cluster, sample.Point.Caller));
        var passwords = variables.SelectMany(
            static variable =>
                AccountNames.IsPassword(variable.Key) ? [variable.Value] : SecretRules.PasswordsIn(variable.Value));
        _passwords = [.. passwords.Distinct().Take(MaxPasswords), ""];
    }

    public bool IsPostgres => _sample.Protocol == ProtocolNames.Postgres;

    /// <summary>Gets whether the name of a table needs no escapes inside quotes.</summary>
    public static bool IsPlain(string table) => PlainName.IsMatch(table);

    /// <summary>Reads what the client has printed.</summary>
    public static IEnumerable<(string Table, IEnumerable<(string, string)> Fields)> RowsIn(
        string output, bool isPostgres)
    {
        var lines = output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        return isPostgres ? RowsOfPostgres(lines) : RowsOfMySql(lines);
    }

    /// <summary>Gets the first rows of each of some tables with plain names; null if they cannot be read.</summary>
    public IEnumerable<(string Table, IEnumerable<(string, string)> Fields)>? Read(
        Session session, IReadOnlyList<string> tables, int limit)
    {
        var names = string.Join(", ", tables.Select(InLowerCase));
        var sql = !IsPostgres
            ? string.Concat(tables.Select(table => $"select '{table}' as `#`, t.* from `{table}` t limit {limit};\n"))
            : $"""
                select format('select %L, row_to_json(t.*) from %s t limit {limit}', relname, oid::regclass)
                from pg_class
                where lower(relname) in ({names}) and relkind in ('r', 'p') and has_table_privilege(oid, 'select')
                order by array_position(array[{names}], lower(relname) collate "default") \gexec
                """;
        return Run(session, sql) is { } output ? RowsIn(output, IsPostgres) : null;
    }

    /// <returns>What the client prints; null if it fails.</returns>
    public string? Run(Session session, string sql)
    {
        // The client of MySQL takes its encoding from the locale.
        if (!IsPostgres && !Ascii.IsValid(sql)) sql = $"set names utf8mb4;\n{sql}";
        return session.Execute(
            _sample.Point.Callee, Script.Replace("CLIENT", IsPostgres ? Psql : MySql, StringComparison.Ordinal),
            [sql, _sample.Login!.User, _sample.Login.Database, $"{_sample.Port}", .. _passwords]);
    }

    /// <summary>Gets an expression for a name as PostgreSQL's catalog lowers it: only in its ASCII letters.</summary>
    private static string InLowerCase(string table) =>
        Ascii.IsValid(table) ? $"lower('{table}')" : $"'{string.Concat(table.Select(LowerAscii))}'";

    private static char LowerAscii(char letter) => char.IsAscii(letter) ? char.ToLowerInvariant(letter) : letter;

    private static IEnumerable<(string Table, IEnumerable<(string, string)> Fields)> RowsOfPostgres(string[] lines) =>
        from line in lines
        let parts = line.Split('|', 2)
        let row = JsonText.Parse(parts[^1])
        where parts.Length == 2 && row is not null
        select (parts[0], row.Value.Members().Select(static column => (column.Name, column.Value.Text())));

    private static IEnumerable<(string Table, IEnumerable<(string, string)> Fields)> RowsOfMySql(string[] lines)
    {
        string[] columns = [];
        foreach (var cells in lines.Select(static line => line.Split('\t')))
        {
            if (cells[0] == "#") columns = cells;
            else yield return (cells[0], columns
                .Zip(cells.Select(static cell => cell == "NULL" ? Null : cell)).Skip(1));
        }
    }

    [GeneratedRegex(@"^[\w-]+\z")]
    private static partial Regex PlainName { get; }
}
