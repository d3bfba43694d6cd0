using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using Faultline.Programs.Protocols;
using Faultline.Workbench.Requests;

namespace Faultline.Workbench.Judging.States;

/// <summary>One way in which data differs from what a run without faults has.</summary>
/// <param name="View">Where it shows.</param>
/// <param name="Path">Its place in there.</param>
/// <param name="Field">The field that has another value; null if whole records are extra or missing.</param>
/// <param name="Actual">The value, or the number of such records.</param>
/// <param name="Expected">The same without faults.</param>
internal sealed partial record DataChange(DataView View, string Path, string? Field, string Actual, string Expected)
{
    private const int MaxPairs = 50, MaxShown = 60;

    /// <summary>Gets the number of extra records, which is negative for missing ones.</summary>
    public int Surplus { get; private init; }

    /// <summary>Gets the text of the first such record on a page.</summary>
    public string Sample { get; private init; } = "";

    /// <summary>Gets whether the application has marked something as failed or cancelled.</summary>
    public bool IsGivenUp { get; private init; }

    /// <summary>Gets whether its value is masked, and so tells a reader little.</summary>
    public bool ShowsOnlyMask => (Field is null ? Sample : Actual) is ['<', ..] or DataMasks.Any;

    /// <summary>Gets what it has in common with other changes of the same cause.</summary>
    public string Subject => View.Kind switch
    {
        ViewKind.Table => Field is null ? View.Name : $"{View.Name}.{Field}",
        ViewKind.Outside => $"{View.Name} {Path}",
        _ => $"{Names.Stable(View.Name)} {Field}".TrimEnd(),
    };

    /// <summary>Compares masked records as multisets.</summary>
    public static List<DataChange> Between(IEnumerable<DataRecord> actual, IEnumerable<DataRecord> expected)
    {
        var own = actual.ToLookup(static record => (record.View, record.Path));
        var usual = expected.ToLookup(static record => (record.View, record.Path));
        var places = own.Concat(usual).Select(static records => records.Key).Distinct();
        return [.. places.SelectMany(place => At([.. own[place]], [.. usual[place]])).OrderBy(
            static change => change.View.Kind)];
    }

    /// <summary>Says what shows, as in <c>`GET /items/1` shows `stock: -1` instead of `stock: 1`</c>.</summary>
    public override string ToString() => (View.Kind, Field) switch
    {
        (ViewKind.Outside, _) => $"{View.Name} has received `{Path}` {Times(Actual)} instead of {Times(Expected)}",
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

        static string TextOf(DataRecord record) => string.Join('\0', record.Fields);
    }

    private static IEnumerable<DataChange> At(List<DataRecord> actual, List<DataRecord> expected)
    {
        var (extra, missing) = (Without(actual, expected), Without(expected, actual));
        var changes = new List<DataChange>();
        var isGivenUp = extra.Count(SaysGivenUp) > missing.Count(SaysGivenUp);
        for (var pairs = 0; pairs < MaxPairs && extra.Count > 0 && missing.Count > 0; pairs++)
        {
            var record = extra[0];
            var nearest = missing.MinBy(other => record.Fields.Except(other.Fields).Count())!;
            extra.RemoveAt(0);
            missing.Remove(nearest);
            changes.AddRange(InFields(record, nearest));
        }

        // The id of an object that a failed request has made is not always known.
        var surplus = extra.Count - missing.Count;
        var sample = (surplus > 0 ? extra : missing).FirstOrDefault();
        if (sample is not null && (surplus > 0 || (surplus < 0 && sample.View.Kind != ViewKind.NewObjects)))
        {
            changes.Insert(0, new DataChange(sample.View, sample.Path, null, $"{actual.Count}", $"{expected.Count}")
            {
                Surplus = surplus,
                Sample = sample.Fields is [("", var text)] ? text : "",
            });
        }

        return changes.Select(change => change with { IsGivenUp = isGivenUp });
    }

    private static IEnumerable<DataChange> InFields(DataRecord actual, DataRecord expected)
    {
        return actual.Fields.Concat(expected.Fields).Select(static one => one.Name).Distinct()
            .Select(
                name => new DataChange(actual.View, actual.Path, name, ValueOf(actual, name), ValueOf(expected, name)))
            .Where(static change => change.Actual != change.Expected)
            .OrderBy(static change => change.Actual.StartsWith('<') || change.Expected.StartsWith('<'));

        static string ValueOf(DataRecord record, string name) =>
            string.Join(", ", record.Fields.Where(one => one.Name == name).Select(static one => one.Value)
                .DefaultIfEmpty("nothing"));
    }

    private static bool SaysGivenUp(DataRecord record) => record.Fields.Any(static one =>
        (Nouns.Of(one.Name) is "status" or "state" or "result" or "" && one.Value.Length < 30 && Failed.IsMatch(
            one.Value))
        || (Failed.IsMatch(one.Name) && one.Value is "true" or "<time>"));

    private string Amount(string noun) =>
        $"{Figures.Count(Math.Abs(Surplus), noun)} too {(Surplus > 0 ? "many" : "few")}";

    private string Quote(string value) =>
        $"`{(Field is [_, ..] ? $"{Page.Excerpt(Field, MaxShown)}: " : "")}{Page.Excerpt(value, MaxShown)}`";

    [GeneratedRegex("(?i)fail|cancel|reject|declin|refund|abort|abandon|error|void|expired|compensat|rolled|revers")]
    private static partial Regex Failed { get; }
}
