using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads.Sources.Apis;

/// <summary>
/// Tries the costly ways for a write that has failed: other formats for a field, and values from the database.
/// </summary>
internal sealed class LastResort(Api api)
{
    private const int MaxFields = 2, TriesWithRows = 3, MaxRows = 3;

    /// <summary>Each starts the client of the database.</summary>
    private const int MaxLooks = 16;

    private readonly HashSet<(ApiOperation, int Status)> _tried = [];
    private readonly Dictionary<string, List<KnownObject>> _tables = [];

    /// <summary>Searches once for each operation and status.</summary>
    /// <param name="operation">The write.</param>
    /// <param name="attempt">The attempt that has failed. It becomes the one that works.</param>
    /// <returns>The request; null if none works.</returns>
    public Found? Search(ApiOperation operation, ref Attempt attempt)
    {
        if (attempt.Failure is not { } failure || Site.IsDenial(failure.Reply)) return null;
        if (!_tried.Add((operation, failure.Reply.Status))) return null;
        var again = attempt.In(BodyStyle.Usual);
        again.ForgetBlames();
        var found = WithFormats(operation, again, attempt.Refused) ?? WithRows(operation, again, failure);
        if (found is not null) attempt = again;
        return found;
    }

    private static KnownObject ObjectOf(string table, IEnumerable<(string Name, string Value)> cells)
    {
        var fields = new Dictionary<string, ApiValue>();
        foreach (var (column, value) in cells)
        {
            var isUsable = value is { Length: > 0 and < 100 } and not SqlClient.Null
                && !FieldNames.IsSecretParameter(column);
            if (isUsable && !value.Contains("{{", StringComparison.Ordinal))
                fields.TryAdd(Nouns.Plain(column), ApiValue.Of(value));
        }

        return new KnownObject(Nouns.Of(table), table, fields);
    }

    private Found? WithFormats(ApiOperation operation, Attempt attempt, string? refused)
    {
        for (var fields = 0; refused is not null && fields < MaxFields; fields++)
        {
            var field = refused;
            foreach (var format in SampleValues.Formats.TakeWhile(_ => refused == field))
            {
                attempt.Formats[field] = format;
                var single = attempt.Copy();
                if (api.Search(operation, single, tries: 1).FirstOrDefault() is { } found) return found;
                refused = single.Refused;
            }

            if (refused != field) continue;
            attempt.Formats.Remove(field);
            return null;
        }

        // The error has changed, so the usual repairs may do the rest.
        return attempt.Formats.Count > 0 ? api.Search(operation, attempt, TriesWithRows).FirstOrDefault() : null;
    }

    /// <summary>A request that names no existing row fails right after it has looked for that row.</summary>
    private Found? WithRows(ApiOperation operation, Attempt attempt, SentStep failure)
    {
        var last = failure.Calls.LastOrDefault(static call => call is { IsSql: true, Login: not null }
            && !call.IsWrite() && call.SubjectOf() is { } table && !LogNames.Includes(table));
        if (last is null || RowsOf(last) is not [_, ..] rows) return null;

        api.Objects.Rows.RemoveAll(rows.Contains);
        api.Objects.Rows.InsertRange(0, rows);
        attempt.UsesRows = true;
        return api.Search(operation, attempt, TriesWithRows).FirstOrDefault();
    }

    /// <summary>Gets the first rows that were there before the workload. Its own have other ids in each run.</summary>
    private List<KnownObject> RowsOf(MadeCall read)
    {
        var table = read.SubjectOf()!;
        if (_tables.TryGetValue(table, out var known) || _tables.Count == MaxLooks) return known ?? [];
        var rows = api.Explorer.ReadRows(read, table, MaxRows)
            .Where(static cells => !cells.Exists(static cell => SampleValues.IsOwn(cell.Value)));
        return _tables[table] = [.. rows.Select(cells => ObjectOf(table, cells))];
    }
}
