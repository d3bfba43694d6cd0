using System.Text;
using System.Text.Json;
using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Workloads.Databases;

/// <summary>Logs the rows of MySQL and MariaDB.</summary>
/// <remarks>
/// Cascades fire no trigger there, and the application's triggers cannot be switched off. So it refuses to undo what
/// meets either, or a table without transactions.
/// </remarks>
internal sealed class MySqlLog(SqlConnection connection) : RowLog(connection)
{
    private const string Log = "faultline_changes";

    private HashSet<string> _unsafe = [], _parents = [];

    public override bool Install()
    {
        if (ReadTables($"c.table_name <> '{Log}'") is not { } tables) return false;
        var triggers = tables.Index().SelectMany(table => (string[])
        [
            Trigger(table.Index, table.Item, "insert", "null", RowOf(table.Item, "new")),
            Trigger(table.Index, table.Item, "update", RowOf(table.Item, "old"), RowOf(table.Item, "new")),
            Trigger(table.Index, table.Item, "delete", RowOf(table.Item, "old"), "null"),
        ]);
        var creation = $"""
            create table if not exists {Log} (id serial primary key, name text, old_row longtext, new_row longtext)
            engine InnoDB character set utf8mb4
            """;
        return triggers.Prepend(creation).All(statement => Connection.Query(statement) is not null);
    }

    protected override bool Prepare()
    {
        var rows = Connection.Query("""
            set @faultline = 1, foreign_key_checks = 0, sql_mode = 'no_auto_value_on_zero', autocommit = 1,
                innodb_lock_wait_timeout = 2, lock_wait_timeout = 2;
            select 'unsafe', event_object_table from information_schema.triggers
                where trigger_schema = database() and trigger_name not like 'faultline%';
            select 'unsafe', table_name from information_schema.tables
                where table_schema = database() and engine <> 'InnoDB';
            select 'parent', referenced_table_name from information_schema.referential_constraints
                where constraint_schema = database() and delete_rule in ('CASCADE', 'SET NULL')
            """);
        var tables = (rows ?? []).ToLookup(static row => row[0], static row => row[1]);
        (_unsafe, _parents) = ([.. tables["unsafe"]], [.. tables["parent"]]);
        return rows is not null;
    }

    /// <summary>It deletes by ids, so that it need not wait for the entries of an open transaction.</summary>
    protected override List<(string Table, string? Old, string? New)>? Drain()
    {
        if (Connection.Query($"select * from {Log}") is not { } rows) return null;
        var deletions = rows.Select(static row => $"delete from {Log} where id = {row[0]};");
        if (rows.Count > 0 && Connection.Query($"begin; {string.Concat(deletions)} commit") is null) return null;
        return rows.ConvertAll(static row => (row[1], row.Values[2], row.Values[3]));
    }

    protected override LoggedTable? Describe(string table) => _unsafe.Contains(table)
        ? null
        : ReadTables($"c.table_name = {Text(table)}")?.Find(found => found.Name == table);

    protected override bool CanUndoDeletion(LoggedTable table) => !_parents.Contains(table.Name);

    protected override List<string?> Parse(string row) => JsonText.Parse(row) is { ValueKind: JsonValueKind.Array } all
        ? [.. all.EnumerateArray().Select(static value => value.ValueKind == JsonValueKind.Null ? null : value.Text())]
        : [];

    protected override string Quote(string name) => $"`{name.Replace("`", "``", StringComparison.Ordinal)}`";

    protected override string Literal(TableColumn column, string value) =>
        IsBinary(column) ? $"unhex({Text(value)})" : Text(value);

    protected override string InsertInto(LoggedTable table, string columns, string values) =>
        $"insert into {table.Reference} ({columns}) values ({values})";

    protected override string DeleteOne(LoggedTable table, string condition) =>
        $"delete from {table.Reference} where {condition} limit 1";

    private static bool IsBinary(TableColumn column) =>
        column.Type.EndsWith("blob", StringComparison.Ordinal) || column.Type
            is "binary" or "varbinary" or "bit" or "geometry" or "point" or "linestring" or "polygon";

    private static string Text(string value) =>
        new StringBuilder(value).Replace(@"\", @"\\").Replace("'", "''").Insert(0, '\'').Append('\'').ToString();

    private static string Trigger(int number, LoggedTable table, string action, string old, string @new) => $"""
        create trigger faultline_{action}_{number} after {action} on {table.Reference} for each row
        if @faultline is null then
            insert into {Log} (name, old_row, new_row) values ({Text(table.Name)}, {old}, {@new});
        end if
        """;

    private string RowOf(LoggedTable table, string version)
    {
        var values = table.Columns.Select(column => IsBinary(column)
            ? $"hex({version}.{Quote(column.Name)})"
            : $"cast({version}.{Quote(column.Name)} as char character set utf8mb4)");
        return $"json_array({string.Join(", ", values)})";
    }

    private List<LoggedTable>? ReadTables(string condition)
    {
        var rows = Connection.Query($"""
            select c.table_name, column_name, data_type, column_key, extra
            from information_schema.columns c join information_schema.tables t
                on t.table_schema = database() and t.table_name = c.table_name
            where c.table_schema = database() and table_type = 'BASE TABLE' and {condition}
            order by c.table_name, ordinal_position
            """);
        return rows?.GroupBy(static row => row[0], ColumnOf)
            .Select(columns => new LoggedTable(columns.Key, Quote(columns.Key), [.. columns])).ToList();

        static TableColumn ColumnOf(SqlRow row) =>
            new(row[1], row[2], row[3] is "PRI", row[4].Contains(" GENERATED", StringComparison.Ordinal));
    }
}
