using Faultline.Programs.Sessions;
using Faultline.Workbench.Judging.Data;

namespace Faultline.Workbench.References;

/// <summary>The databases of SQLite that an operation writes. Their calls name no table, so all are read.</summary>
/// <param name="writes">The writes of the operation.</param>
internal sealed class SqliteTables(IEnumerable<MadeCall> writes)
{
    private const int LongestFile = 64 << 20;

    private readonly List<(NodeId Host, string Path)> _databases =
    [
        .. writes.Where(static call => call.IsSqlite).Select(static call => (call.Local!.Host, call.Local.Path))
            .Distinct(),
    ];

    /// <summary>The tables that the operation changes; null until its references have shown them.</summary>
    private HashSet<DataView>? _changed;

    public bool IsEmpty => _databases.Count == 0;

    /// <summary>Reads only some tables from now on.</summary>
    public void Narrow(IEnumerable<DataView> changed) => _changed = [.. changed];

    /// <summary>Gets whether it has stopped reading a table.</summary>
    public bool HasDropped(DataView table) => !IsEmpty && _changed?.Contains(table) == false;

    /// <summary>Gets the rows; null if a database cannot be read.</summary>
    public List<DataRecord>? Read(Session session, Func<string, DataView> viewOf)
    {
        var records = new List<DataRecord>();
        foreach (var (host, path) in _databases)
        {
            var file = session.ReadFile(host, path, LongestFile) ?? [];
            var log = session.ReadFile(host, $"{path}-wal", LongestFile) ?? [];
            if (SqliteFile.Read(file, log, SqlTables.MaxRows) is not { } tables) return null;
            foreach (var (name, rows) in tables)
            {
                var view = viewOf(name);
                if (!HasDropped(view)) records.AddRange(rows.Select(row => new DataRecord(view, "", row)));
            }
        }

        // Without any table of the operation, no row can show that the rows are right.
        return records.Count == 0 && _changed is not null ? null : records;
    }
}
