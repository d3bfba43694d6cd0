namespace Faultline.Workbench.Workloads.Databases;

/// <summary>A column of a table.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Type">Its type, as far as its database needs that to write a value back.</param>
/// <param name="IsKey">Whether it belongs to the primary key.</param>
/// <param name="IsGenerated">Whether the database computes it.</param>
internal sealed record TableColumn(string Name, string Type, bool IsKey, bool IsGenerated);

/// <summary>A table whose changes are logged.</summary>
/// <param name="Name">Its name without a schema.</param>
/// <param name="Reference">How a statement names it.</param>
/// <param name="Columns">Its columns.</param>
internal sealed record LoggedTable(string Name, string Reference, IReadOnlyList<TableColumn> Columns);

/// <summary>A version of a row that has appeared, or has gone if its count is negative.</summary>
internal sealed record RowChange(LoggedTable Table, IReadOnlyList<string?> Values, int Count);

/// <summary>Follows the rows that change in a database, and puts them back.</summary>
/// <remarks>
/// Triggers write each old and each new version of a row into a table of their own, so its cost depends on the changes
/// and not on the size of the data. They exist only in runs that decide nothing. Sequences are not put back.
/// </remarks>
/// <param name="connection">Stays open. The triggers ignore what it writes.</param>
internal abstract class RowLog(SqlConnection connection)
{
    /// <summary>A request that changes more is no cheaper to undo than a restore.</summary>
    private const int MaxChanges = 20_000;

    private readonly Dictionary<string, LoggedTable?> _tables = [];
    private readonly OrderedDictionary<(string Table, string Row), RowChange> _changes = [];

    protected SqlConnection Connection => connection;

    /// <summary>Gets the log of a database; null if the user of the connection may not bypass its rules.</summary>
    public static RowLog? Of(SqlConnection connection)
    {
        RowLog log = connection is PostgresConnection ? new PostgresLog(connection) : new MySqlLog(connection);
        return log.Prepare() ? log : null;
    }

    /// <summary>Creates the triggers.</summary>
    /// <returns>Whether that has worked.</returns>
    public abstract bool Install();

    /// <summary>Gets how the rows differ from those at the start; null if that is unknown.</summary>
    public List<RowChange>? Read()
    {
        if (Drain() is not { Count: <= MaxChanges } entries) return null;
        foreach (var (name, old, @new) in entries)
        {
            if (!_tables.TryGetValue(name, out var table)) _tables[name] = table = Describe(name);
            if (table is null || (@new is null && !CanUndoDeletion(table))) return null;
            if (old is not null) Count(new RowChange(table, Parse(old), -1));
            if (@new is not null) Count(new RowChange(table, Parse(@new), 1));
        }

        return [.. _changes.Values];
    }

    /// <summary>Puts the rows back.</summary>
    /// <returns>What it has taken back; null if it has failed.</returns>
    public List<RowChange>? Undo()
    {
        if (Read() is not { } changes) return null;
        return Apply(changes.ConvertAll(static change => change with { Count = -change.Count })) ? changes : null;
    }

    /// <summary>Makes changes, without any check or trigger.</summary>
    /// <returns>Whether that has worked.</returns>
    public bool Apply(List<RowChange> changes)
    {
        if (changes.Count == 0) return true;
        changes.ForEach(Count);
        var statements = changes.OrderBy(static change => change.Count > 0).SelectMany(change =>
            Enumerable.Repeat(change.Count > 0 ? Insertion(change) : Deletion(change), Math.Abs(change.Count)));
        return connection.Query($"begin; {string.Join(";\n", statements)}; commit") is not null;
    }

    /// <summary>Lets the connection write without checks and triggers.</summary>
    protected abstract bool Prepare();

    /// <summary>Takes all entries out of the log; null if that fails.</summary>
    protected abstract List<(string Table, string? Old, string? New)>? Drain();

    /// <summary>Describes a table by its name in the log; null if its changes cannot be undone.</summary>
    protected abstract LoggedTable? Describe(string table);

    /// <summary>Gets whether the log has all that the deletion of a row causes.</summary>
    protected virtual bool CanUndoDeletion(LoggedTable table) => true;

    /// <summary>Gets the values of a row in the log.</summary>
    protected abstract List<string?> Parse(string row);

    protected abstract string Quote(string name);

    protected abstract string Literal(TableColumn column, string value);

    protected abstract string InsertInto(LoggedTable table, string columns, string values);

    protected abstract string DeleteOne(LoggedTable table, string condition);

    private static IEnumerable<(TableColumn Column, string? Value)> CellsOf(RowChange row) =>
        row.Table.Columns.Zip(row.Values);

    private void Count(RowChange change)
    {
        var key = (change.Table.Reference, string.Join('\0', change.Values.Select(static value => value ?? "\u0001")));
        var count = change.Count + (_changes.GetValueOrDefault(key)?.Count ?? 0);
        if (count == 0) _changes.Remove(key);
        else _changes[key] = change with { Count = count };
    }

    private string Insertion(RowChange row)
    {
        var cells = CellsOf(row).Where(static cell => !cell.Column.IsGenerated).ToList();
        var names = cells.Select(cell => Quote(cell.Column.Name));
        var values = cells.Select(cell => cell.Value is null ? "null" : Literal(cell.Column, cell.Value));
        return InsertInto(row.Table, string.Join(", ", names), string.Join(", ", values));
    }

    private string Deletion(RowChange row)
    {
        var hasKey = row.Table.Columns.Any(static column => column.IsKey);
        var conditions = CellsOf(row).Where(cell => cell.Column.IsKey || !hasKey).Select(cell => cell.Value is null
            ? $"{Quote(cell.Column.Name)} is null"
            : $"{Quote(cell.Column.Name)} = {Literal(cell.Column, cell.Value)}");
        return DeleteOne(row.Table, string.Join(" and ", conditions));
    }
}
