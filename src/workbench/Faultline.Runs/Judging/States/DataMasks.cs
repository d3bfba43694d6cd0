using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace Faultline.Workbench.Judging.States;

/// <summary>Hides what differs between two correct runs: times, new ids, tokens and counts of attempts.</summary>
internal sealed partial record DataMasks
{
    public const string Any = "*";

    private const string New = "<new>";

    private readonly HashSet<(Column, string)> _old;
    private readonly HashSet<string> _sent;

    /// <param name="never">The data without the operation. Its ids are the same in all runs.</param>
    /// <param name="sent">The values of the request. A date or a token among them is data.</param>
    public DataMasks(Observation never, IEnumerable<string> sent)
    {
        _old = [.. ValuesOf(never.Records)];
        _sent = [.. sent];
    }

    private ImmutableHashSet<Column> Varying { get; init; } = [];

    private ImmutableHashSet<Column> Generated { get; init; } = [];

    private ImmutableHashSet<(DataView, string)> Unsteady { get; init; } = [];

    /// <summary>Also hides what differs between two runs that have done the same.</summary>
    public DataMasks WithVarying(Observation one, Observation other)
    {
        var (first, second) = (Apply(one).ToList(), Apply(other).ToList());
        return this with
        {
            Unsteady = Unsteady.Union(Differing(first.Select(PlaceOf), second.Select(PlaceOf))),
            Varying = Varying.Union(Differing(ValuesOf(first), ValuesOf(second)).Select(static pair => pair.Column)),
        };
    }

    /// <summary>Also hides new texts of a field that gets another one each time, such as an invoice number.</summary>
    public DataMasks WithGenerated(Observation once, Observation twice)
    {
        var first = ValuesOf(once.Records).Except(_old).Where(pair => MayBeGenerated(pair.Item2)).ToList();
        var second = ValuesOf(twice.Records).Except(_old).Except(first).Where(pair => MayBeGenerated(pair.Item2));
        return this with
        {
            Generated = [.. first.Select(static pair => pair.Item1)
            .Intersect(second.Select(static pair => pair.Item1))]
        };
    }

    public IEnumerable<DataRecord> Apply(Observation observation) => observation.Records
        .Where(record => !Unsteady.Contains(PlaceOf(record)))
        .Select(record => record with
        {
            Fields =
            [
                .. record.Fields.Where(one => !IsIgnored(new(record.View, record.Path, one.Name)))
                    .Select(one => (one.Name, Value: MaskOf(new(record.View, record.Path, one.Name), one.Value)))
                    .OrderBy(static one => one.Name, StringComparer.Ordinal)
                    .ThenBy(static one => one.Value, StringComparer.Ordinal),
            ],
        });

    private static (DataView, string) PlaceOf(DataRecord record) => (record.View, record.Path);

    private static IEnumerable<(Column Column, string Value)> ValuesOf(IEnumerable<DataRecord> records) =>
        records.SelectMany(
            static record => record.Fields.Select(one => (new Column(record.View, record.Path, one.Name), one.Value)));

    private static IEnumerable<T> Differing<T>(IEnumerable<T> one, IEnumerable<T> other) where T : notnull
    {
        var counts = one.CountBy(static item => item).ToDictionary();
        foreach (var item in other) counts[item] = counts.GetValueOrDefault(item) - 1;
        return counts.Where(static pair => pair.Value != 0).Select(static pair => pair.Key);
    }

    /// <summary>A field that varies may also be absent, like the count of a state in which no job is.</summary>
    private bool IsIgnored(Column column) =>
        Bookkeeping.IsMatch(column.Name) || (column.Name is not "" && Varying.Contains(column));

    private bool MayBeGenerated(string value) =>
        Code.IsMatch(value) && !_sent.Contains(value) && !ValueShapes.HasTime(value);

    private string MaskOf(Column column, string value)
    {
        if (Varying.Contains(column)) return Any;
        if (value == DataRecord.Null) return value;
        var isId = IdName.IsMatch(column.Name);
        if (!isId && _sent.Contains(value)) return value;

        var blurred = ValueShapes.Blur(value);
        if (_old.Contains((column, value))) return blurred;
        if (isId) return value.StartsWith('[') ? Digits.Replace(blurred, New) : blurred == "<id>" ? blurred : New;
        if (Generated.Contains(column) && MayBeGenerated(value)) return New;
        return Link.IsMatch(value) ? Digits.Replace(blurred, New) : Reference.Replace(blurred, New);
    }

    [GeneratedRegex("(?i:(^|_)(ids?|uuid|pk|guid|uid))$|[a-z]I[dD]s?$")]
    private static partial Regex IdName { get; }

    [GeneratedRegex(
        "(?i)attempt|(^|re|_)tries|retry|deliveries|version|revision|^_*(v|rev)$|etag|error|^fenc|lease(?<!release)"
        + "|(locked|claimed)_?(by|at|until)|worker|^(from_?)?cached?$|^served|^replica"
        + "|^instance|^host(name)?$|duration|elapsed")]
    private static partial Regex Bookkeeping { get; }

    /// <summary>One word that is no amount, and no plain word such as a status.</summary>
    [GeneratedRegex(@"^(?=.*[A-Za-z])(?=.*([0-9]|[a-z][A-Z]))[\w.:/+=-]+$")]
    private static partial Regex Code { get; }

    [GeneratedRegex(@"^(https?:)?/\S*$")]
    private static partial Regex Link { get; }

    [GeneratedRegex(@"\b[0-9]+\b")]
    private static partial Regex Digits { get; }

    [GeneratedRegex(@"(?<=#|[a-z][_-])[0-9]+\b")]
    private static partial Regex Reference { get; }

    private sealed record Column(DataView View, string Path, string Name);
}
