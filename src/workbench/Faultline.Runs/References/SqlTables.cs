using Faultline.Programs.Sessions;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.References;

/// <summary>The tables of one database that an operation writes.</summary>
internal sealed class SqlTables(SqlClient client, string[] tables)
{
    public const int MaxRows = 3_000;

    private const int MaxTables = 24;

    /// <summary>Gets the tables that some calls have written, for each database.</summary>
    public static List<SqlTables> Of(BoundCluster cluster, IEnumerable<MadeCall> writes) =>
    [
        .. writes.Where(static call => call.Login is not null && TablesOf(call).Any())
            .GroupBy(static call => (call.Point.Callee, call.Login))
            .Select(calls => new SqlTables(
                new SqlClient(cluster, calls.First()), [.. calls.SelectMany(TablesOf).Distinct().Take(MaxTables)])),
    ];

    /// <summary>Gets the rows in the order of their tables; null if they cannot be read, or are too many.</summary>
    public List<DataRecord>? Read(Session session, Func<string, DataView> viewOf)
    {
        if (client.Read(session, tables, MaxRows) is not { } printed) return null;
        var rows = printed.Select(row => new DataRecord(viewOf(row.Table), "", [.. row.Fields.Select(FieldOf)]))
            .ToList();
        return rows.CountBy(static row => row.View).Any(static table => table.Value >= MaxRows) ? null : rows;
    }

    /// <summary>Lets later rows get other ids, as they do after a transaction that has failed.</summary>
    public void SkipIds(Session session) => client.Run(session, client.IsPostgres
        ? "select count(nextval(oid)) from pg_class, generate_series(1, 37) "
            + "where case when relkind = 'S' then has_sequence_privilege(oid, 'usage') end"
        : string.Concat(tables.Select(static table => $"alter table `{table}` auto_increment = 7000;\n")));

    private static IEnumerable<string> TablesOf(MadeCall call) => call.Tables.Where(SqlClient.IsPlain);

    private static DataField FieldOf((string Name, string Value) cell) => new(cell.Name, cell.Value);
}
