using System.Text;

namespace Faultline.Workbench.Workloads.Databases;

/// <summary>Logs the rows of PostgreSQL, also those that cascades and the application's triggers change.</summary>
/// <remarks>It needs a superuser. Its table and its function have a schema of their own.</remarks>
internal sealed class PostgresLog(SqlConnection connection) : RowLog(connection)
{
    /// <summary>A row has one text, whatever the settings of the session are that changes it.</summary>
    private const string Installation = """
        create schema faultline;
        create unlogged table faultline.changes (relation oid, old_row text, new_row text)
            with (autovacuum_enabled = off);
        create function faultline.note() returns trigger language plpgsql security definer
            set timezone = 'UTC' set datestyle = 'ISO' set extra_float_digits = 3 as $$
        begin
            if tg_op = 'INSERT' then insert into faultline.changes values (tg_relid, null, new::text);
            elsif tg_op = 'DELETE' then insert into faultline.changes values (tg_relid, old::text, null);
            else insert into faultline.changes values (tg_relid, old::text, new::text);
            end if;
            return null;
        end $$;
        do $$ declare relation regclass; begin
            for relation in select c.oid from pg_class c join pg_namespace n on n.oid = relnamespace
                where relkind = 'r' and nspname !~ '^(pg_|_|information_schema$|faultline$)' order by c.oid
            loop
                execute format('create trigger faultline after insert or update or delete on %s
                    for each row execute procedure faultline.note()', relation);
            end loop;
        end $$
        """;

    /// <summary>Reads the text of a row, such as <c>(1,,"a ""b""")</c>, in which nothing is NULL.</summary>
    public static List<string?> ValuesIn(string row)
    {
        var (values, text) = (new List<string?>(), new StringBuilder());
        var (isQuoted, isNull) = (false, true);
        for (var at = 1; at < row.Length; at++)
        {
            var letter = row[at];
            if (!isQuoted && letter is ',' or ')')
            {
                values.Add(isNull ? null : text.ToString());
                text.Clear();
                isNull = true;
                continue;
            }

            isNull = false;
            var isEscape = letter == '\\' || (isQuoted && row.AsSpan(at).StartsWith("\"\""));
            if (isEscape && at + 1 < row.Length) text.Append(row[++at]);
            else if (letter == '"') isQuoted = !isQuoted;
            else text.Append(letter);
        }

        return values;
    }

    public override bool Install() => Connection.Query(Installation) is not null;

    protected override bool Prepare() => Connection.Query("""
        set session_replication_role = replica; set synchronous_commit = off; set lock_timeout = '2s';
        set standard_conforming_strings = on
        """) is not null;

    protected override List<(string Table, string? Old, string? New)>? Drain() => Connection
        .Query("delete from faultline.changes returning *")
        ?.ConvertAll(static row => (row[0], row.Values[1], row.Values[2]));

    protected override LoggedTable? Describe(string table)
    {
        var rows = Connection.Query($"""
            select relname, c.oid::regclass, attname, attnum = any(indkey), to_jsonb(a) ->> 'attgenerated'
            from pg_class c join pg_attribute a on attrelid = c.oid
                left join pg_index on indrelid = c.oid and indisprimary
            where c.oid = {Literal(table)}::oid and attnum > 0 and not attisdropped order by attnum
            """);
        if (rows is not [var first, ..]) return null;
        var columns = rows.ConvertAll(static row => new TableColumn(row[2], "", row[3] is "t", row[4] is not ""));
        return new LoggedTable(first[0], first[1], columns);
    }

    protected override List<string?> Parse(string row) => ValuesIn(row);

    protected override string Quote(string name) => $"\"{name.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";

    protected override string Literal(TableColumn column, string value) => Literal(value);

    protected override string InsertInto(LoggedTable table, string columns, string values) =>
        $"insert into {table.Reference} ({columns}) overriding system value values ({values})";

    protected override string DeleteOne(LoggedTable table, string condition) =>
        $"delete from only {table.Reference} "
        + $"where ctid = (select ctid from only {table.Reference} where {condition} limit 1)";

    private static string Literal(string value) => $"'{value.Replace("'", "''", StringComparison.Ordinal)}'";
}
