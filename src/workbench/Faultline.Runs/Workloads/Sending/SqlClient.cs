using System.Text.RegularExpressions;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Workloads.Databases;
using Faultline.Workbench.Workloads.Entering;

namespace Faultline.Workbench.Workloads.Sending;

/// <summary>Runs statements on a PostgreSQL or MySQL of the project.</summary>
/// <remarks>It logs in as the application does, with the passwords that the project's variables have.</remarks>
internal sealed partial class SqlClient
{
    /// <summary>The text of a cell without a value.</summary>
    public const string Null = "null";

    private const int MaxPasswords = 4;

    private readonly MadeCall _sample;
    private readonly string[] _passwords, _administrators;

    /// <param name="cluster">The project.</param>
    /// <param name="sample">A call of the application to the database, with its login.</param>
    public SqlClient(BoundCluster cluster, MadeCall sample)
    {
        _sample = sample;
        var ofServer = Accounts.VariablesOf(cluster, sample.Point.Callee).ToList();
        var passwords = ofServer.Concat(Accounts.VariablesOf(cluster, sample.Point.Caller)).SelectMany(
            static variable =>
                AccountNames.IsPassword(variable.Key) ? [variable.Value] : SecretRules.PasswordsIn(variable.Value));
        _passwords = [.. passwords.Distinct().Take(MaxPasswords), ""];
        var named = ofServer.Where(static variable => variable.Key == "POSTGRES_USER");
        _administrators = IsPostgres ? [.. named.Select(static variable => variable.Value), "postgres"] : ["root"];
    }

    public bool IsPostgres => _sample.Protocol == ProtocolNames.Postgres;

    /// <summary>Gets the logins to try: first the application's user, and then the server's administrator.</summary>
    public IEnumerable<SqlLogin> Logins => _administrators.Prepend(_sample.Login!.User).Distinct().SelectMany(LoginsOf);

    /// <summary>Gets whether the name of a table needs no escapes inside quotes.</summary>
    public static bool IsPlain(string table) => PlainName.IsMatch(table);

    /// <summary>Gets the first rows of each of some tables with plain names; null if they cannot be read.</summary>
    public IEnumerable<(string Table, IEnumerable<(string, string)> Fields)>? Read(
        Session session, IReadOnlyList<string> tables, int limit)
    {
        using var connection = Connect(session);
        if (connection is null) return null;
        return IsPostgres ? ReadPostgres(connection, tables, limit) : ReadMySql(connection, tables, limit);
    }

    public void Run(Session session, string sql)
    {
        using var connection = Connect(session);
        connection?.Query(sql);
    }

    private static IEnumerable<(string, IEnumerable<(string, string)>)>? ReadPostgres(
        SqlConnection connection, IReadOnlyList<string> tables, int limit)
    {
        var names = string.Join(", ", tables.Select(static table => $"'{string.Concat(table.Select(LowerAscii))}'"));
        var queries = connection.Query($"""
            select format('select %L, row_to_json(t.*) from %s t limit {limit};', relname, oid::regclass)
            from pg_class
            where lower(relname) in ({names}) and relkind in ('r', 'p') and has_table_privilege(oid, 'select')
            order by array_position(array[{names}], lower(relname) collate "default")
            """);
        if (queries is null || connection.Query(string.Concat(queries.Select(static row => row[0]))) is not { } rows)
            return null;
        return
            from row in rows
            let members = JsonText.Parse(row[1])?.Members() ?? []
            select (row[0], members.Select(static column => (column.Name, column.Value.Text())));
    }

    private static IEnumerable<(string, IEnumerable<(string, string)>)>? ReadMySql(
        SqlConnection connection, IReadOnlyList<string> tables, int limit)
    {
        var queries = tables.Select(table => $"select '{table}', t.* from `{table}` t limit {limit}");
        return connection.Query(string.Join(';', queries))?.Select(
            static row => (row[0], row.Columns.Zip(row.Values.Select(static value => value ?? Null)).Skip(1)));
    }

    /// <summary>PostgreSQL's catalog lowers a name only in its ASCII letters.</summary>
    private static char LowerAscii(char letter) => char.IsAscii(letter) ? char.ToLowerInvariant(letter) : letter;

    private IEnumerable<SqlLogin> LoginsOf(string user) =>
        from usesTls in (bool[])[false, true]
        from password in _passwords
        select new SqlLogin(_sample, user, password, usesTls);

    private SqlConnection? Connect(Session session) => LoginsOf(_sample.Login!.User)
        .Select(login => SqlConnection.Open(session, login)).FirstOrDefault(static open => open is not null);

    [GeneratedRegex(@"^[\w-]+\z")]
    private static partial Regex PlainName { get; }
}
