using System.Runtime.InteropServices;
using Faultline.Programs.Protocols;
using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Judging.Data;

/// <summary>One way in which data differs from what a run without faults has.</summary>
/// <param name="View">Where it shows.</param>
/// <param name="Path">Its place in there.</param>
/// <param name="Field">The field that has another value; null if whole records are extra or missing.</param>
/// <param name="Actual">The value, or the number of such records.</param>
/// <param name="Expected">The same without faults.</param>
internal sealed record DataChange(DataView View, string Path, string? Field, string Actual, string Expected)
{
    private const int MaxPairs = 50, MaxShown = 60;

    /// <summary>Gets the number of extra records, which is negative for missing ones.</summary>
    public int Surplus { get; private init; }

    /// <summary>Gets the text of the first such record on a page.</summary>
    public string Sample { get; private init; } = "";

    /// <summary>Gets whether its value is masked, and so tells a reader little.</summary>
    public bool ShowsOnlyMask { get; private init; }

    /// <summary>Gets the records that the reference does not have at its place.</summary>
    public IReadOnlyList<DataRecord> Extra { get; private init; } = [];

    /// <summary>Gets its column; null if whole records are extra or missing.</summary>
    public Column? Column => Field is null ? null : new(View, Path, Field);

    /// <summary>Gets what it has in common with other changes of the same cause.</summary>
    public string Subject => View.Kind switch
    {
        ViewKind.Table => Field is null ? View.Name : $"{View.Name}.{Field}",
        ViewKind.Outside => $"{View.Name} {Path}",
        _ => $"{Names.Stable(View.Name)} {Field}".TrimEnd(),
    };

    /// <summary>Gets whether a number has another value.</summary>
    public bool IsOfNumber => Field is not null && Path != DataRecord.StatusPath
        && DataColumns.NumberIn(Actual) is not null && DataColumns.NumberIn(Expected) is not null;

    private bool IsDuplicated { get; init; }

    private string FieldName => $"`{Page.Excerpt(Field ?? "", MaxShown)}`";

    /// <summary>Compares masked records as multisets.</summary>
    public static List<DataChange> Between(IEnumerable<DataRecord> actual, IEnumerable<DataRecord> expected)
    {
        var own = actual.ToLookup(static record => (record.View, record.Path));
        var usual = expected.ToLookup(static record => (record.View, record.Path));
        var places = own.Concat(usual).Select(static records => records.Key).Distinct();
        return [.. places.SelectMany(place => At([.. own[place]], [.. usual[place]])).OrderBy(
            static change => change.View.Kind)];
    }

    /// <summary>Gets a value as a sentence shows it, such as <c>`stock: 1`</c>.</summary>
    public static string Quote(string? field, string value) =>
        $"`{(field is [_, ..] ? $"{Page.Excerpt(field, MaxShown)}: " : "")}{Page.Excerpt(value, MaxShown)}`";

    /// <summary>Says what shows, as in <c>`GET /items/1` shows `stock: -1` instead of `stock: 1`</c>.</summary>
    public override string ToString() => (View.Kind, Field) switch
    {
        (ViewKind.Outside, _) => $"{View.Name} has received `{Path}` {Times(Actual)} instead of {Times(Expected)}",
        (ViewKind.Table, [_, ..]) when IsDuplicated =>
            $"the table `{View.Name}` has the same {FieldName} more than once",
        (_, [_, ..]) when IsDuplicated => $"`{View.Name}` shows the same {FieldName} more than once",
        (ViewKind.Table, null) => $"the table `{View.Name}` has {Amount("row")}",
        (ViewKind.Table, _) => $"the table `{View.Name}` has {Quote(Actual)} instead of {Quote(Expected)}",
        (_, not null) when Path == DataRecord.StatusPath => $"`{View.Name}` gets {Actual} instead of {Expected}",
        (_, not null) => $"`{View.Name}` shows {Quote(Actual)} instead of {Quote(Expected)}",
        (not ViewKind.NewObjects, _) when Sample is not "" && !ShowsOnlyMask =>
            $"`{View.Name}` {(Surplus > 0 ? "shows an extra" : "lacks")} {Quote(Sample)}",
        _ => $"`{View.Name}` shows {Amount("object")}",
    };

    private static string Times(string count) => count switch { "1" => "once", "2" => "twice", _ => $"{count} times" };

    private static List<DataRecord> Without(List<DataRecord> records, List<DataRecord> others)
    {
        var left = others.CountBy(TextOf).ToDictionary();
        return records.FindAll(
            record => CollectionsMarshal.GetValueRefOrAddDefault(left, TextOf(record), out _)-- <= 0);

        static string TextOf(DataRecord record) =>
            string.Join('\0', record.Fields.Select(static field => $"{field.Name}\0{field.Value}"));
    }

    private static IEnumerable<DataChange> At(List<DataRecord> actual, List<DataRecord> expected)
    {
        var (extra, missing) = (Without(actual, expected), Without(expected, actual));
        var changes = new List<DataChange>();
        List<DataRecord> allExtra = [.. extra];
        for (var pairs = 0; pairs < MaxPairs && extra.Count > 0 && missing.Count > 0; pairs++)
        {
            var record = extra[0];
            var nearest = missing.MinBy(other => record.Fields.Except(other.Fields).Count())!;
            extra.RemoveAt(0);
            missing.Remove(nearest);
            changes.AddRange(InFields(record, LineInPlaceOf(record, actual, expected) ?? nearest));
        }

        // The id of an object that a failed request has made is not always known.
        var surplus = extra.Count - missing.Count;
        var sample = (surplus > 0 ? extra : missing)
            .MinBy(static record => record.Fields is [{ Kind: FieldKind.Masked }]);
        if (sample is not null && (surplus > 0 || (surplus < 0 && sample.View.Kind != ViewKind.NewObjects)))
        {
            changes.Insert(0, new DataChange(sample.View, sample.Path, null, $"{actual.Count}", $"{expected.Count}")
            {
                Surplus = surplus,
                Sample = sample.Fields is [{ Name: "" } line] ? line.Value : "",
                ShowsOnlyMask = sample.Fields is [{ Kind: FieldKind.Masked }],
            });
        }

        return changes.Select(change => change with { Extra = allExtra });
    }

    /// <summary>
    /// Lines have no names. If <c>(3)</c> becomes <c>(4)</c> and <c>(2)</c> becomes <c>(3)</c>, only their positions
    /// tell which belong together.
    /// </summary>
    private static DataRecord? LineInPlaceOf(DataRecord line, List<DataRecord> actual, List<DataRecord> expected)
    {
        if (line.View.Kind != ViewKind.Page || actual.Count != expected.Count) return null;
        var usual = expected[actual.FindIndex(other => ReferenceEquals(other, line))];
        return usual.Fields[0].Value == line.Fields[0].Value ? null : usual;
    }

    private static IEnumerable<DataChange> InFields(DataRecord actual, DataRecord expected)
    {
        var changes = new List<DataChange>();
        foreach (var name in actual.Fields.Concat(expected.Fields).Select(static field => field.Name).Distinct())
        {
            var (own, usual) = (FieldOf(actual, name), FieldOf(expected, name));
            if (own.Value == usual.Value) continue;
            changes.Add(new DataChange(actual.View, actual.Path, name, own.Value, usual.Value)
            {
                ShowsOnlyMask = own.Kind == FieldKind.Masked,
                IsDuplicated = (own.Kind, usual.Kind) == (FieldKind.Duplicate, FieldKind.Masked),
            });
        }

        return changes.OrderBy(static change => change.ShowsOnlyMask);
    }

    /// <summary>Several keys of a map can have one name, if they are ids.</summary>
    private static DataField FieldOf(DataRecord record, string name) =>
        record.Fields.Where(field => field.Name == name).ToList() switch
        {
            [] => new(name, "nothing"),
            [var only] => only,
            var all => new(name, string.Join(", ", all.Select(static field => field.Value))),
        };

    private string Amount(string noun) =>
        $"{Figures.Count(Math.Abs(Surplus), noun)} too {(Surplus > 0 ? "many" : "few")}";

    private string Quote(string value) => Quote(Field, value);
}
