using System.Globalization;
using System.Text.RegularExpressions;

namespace Faultline.Workbench.Judging.Data;

/// <summary>The same field of all records at one place. Masks are measured for each column.</summary>
/// <param name="View">Where it shows.</param>
/// <param name="Path">The place of its records.</param>
/// <param name="Name">The name of the field.</param>
/// <param name="Part">For a number in a line of text, the words of that line and its position; else empty.</param>
internal sealed record Column(DataView View, string Path, string Name, string Part = "")
{
    public static Column Of(DataRecord record, DataField field) => new(record.View, record.Path, field.Name);
}

/// <summary>How often each value occurs in each column of some data.</summary>
internal sealed partial class DataColumns
{
    private const string Gap = "\0";

    private static readonly Dictionary<string, int> Empty = [];

    private readonly OrderedDictionary<Column, Dictionary<string, int>> _counts = [];

    public DataColumns(IEnumerable<DataRecord> records)
    {
        foreach (var record in records)
            foreach (var field in record.Fields)
                Add(Column.Of(record, field), field);
    }

    /// <summary>Gets the columns, in the order of their first values.</summary>
    public IEnumerable<Column> All => _counts.Keys;

    /// <summary>Gets the count of each value. It is for lookups only, since it has no order.</summary>
    public IReadOnlyDictionary<string, int> this[Column column] => _counts.GetValueOrDefault(column, Empty);

    /// <summary>Gets a line of text without the words that have digits, such as counts, times and ids.</summary>
    public static string WordsOf(string text) => Number.Replace(text, Gap);

    /// <summary>Replaces each word of a line that has digits. Each such word is in a column of its own.</summary>
    public static string ReplaceNumbers(Column column, string text, Func<Column, string, string> replace)
    {
        var words = WordsOf(text);
        var position = 0;
        return Number.Replace(text, number => replace(column with { Part = $"{words} {position++}" }, number.Value));
    }

    /// <summary>
    /// Gets the columns to which each of two equal requests adds values, and in which it changes none.
    /// </summary>
    public static HashSet<Column> OfAddedRecords(Observation never, Observation once, Observation twice)
    {
        var (none, first, second) =
            (new DataColumns(never.Records), new DataColumns(once.Records), new DataColumns(twice.Records));
        return [.. first.All.Where(column => first.HasGrown(column, none) && second.HasGrown(column, first))];
    }

    /// <summary>
    /// Gets the columns that keep their values in some references, or that get the same value in each new record.
    /// </summary>
    public static HashSet<Column> OfConstants(Observation never, IEnumerable<Observation> references)
    {
        var old = new DataColumns(never.Records);
        var all = references.Select(static data => new DataColumns(data.Records)).ToList();
        return [.. all[0].All.Where(IsConstant)];

        bool IsConstant(Column column)
        {
            if (all.TrueForAll(data => data.Agrees(old, column))) return true;
            var values = all.Append(old).SelectMany(data => data[column].Keys);
            return values.Distinct().Count() == 1;
        }
    }

    public static bool AreEqual(IReadOnlyDictionary<string, int> first, IReadOnlyDictionary<string, int> second) =>
        first.Count == second.Count && first.All(value => second.GetValueOrDefault(value.Key) == value.Value);

    /// <summary>Reads a number that is small enough to be added to many others; null for any other text.</summary>
    public static decimal? NumberIn(string value)
    {
        const NumberStyles plain = NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint;
        const decimal largest = 1e20m;
        var isNumber = decimal.TryParse(value, plain, CultureInfo.InvariantCulture, out var number);
        return isNumber && Math.Abs(number) < largest ? number : null;
    }

    /// <summary>Gets whether other data has the same values in a column.</summary>
    public bool Agrees(DataColumns other, Column column) => AreEqual(this[column], other[column]);

    public int SizeOf(Column column) => this[column].Values.Sum();

    public int CountOf(Column column, string value) => this[column].GetValueOrDefault(value);

    public bool Has(Column column, string value) => CountOf(column, value) > 0;

    /// <summary>Gets the sum of a column; null unless it has numbers, and nothing else.</summary>
    public decimal? SumOf(Column column)
    {
        if (SizeOf(column) == 0) return null;
        var sum = 0m;
        foreach (var (value, count) in this[column])
        {
            if (NumberIn(value) is not { } number) return null;
            sum += number * count;
        }

        return sum;
    }

    /// <summary>Gets a text that stays the same if the values of a column are spread over other records.</summary>
    public string TotalOf(Column column)
    {
        if (SumOf(column) is { } sum) return sum.ToString("0.######", CultureInfo.InvariantCulture);
        var counts = this[column].Select(static value => $"{value.Key} {value.Value}");
        return string.Join(", ", counts.Order(StringComparer.Ordinal));
    }

    /// <summary>Gets how many values of a column other data no longer has.</summary>
    public int CountMissingIn(DataColumns other, Column column) =>
        this[column].Sum(value => Math.Max(0, value.Value - other.CountOf(column, value.Key)));

    /// <summary>Gets whether a column still has all values that it has in earlier data, and more.</summary>
    public bool HasGrown(Column column, DataColumns earlier) => SizeOf(column) > earlier.SizeOf(column)
        && earlier[column].All(old => CountOf(column, old.Key) >= old.Value);

    private void Add(Column column, DataField field)
    {
        if (field.Items is { } items)
        {
            foreach (var item in items) Count(column, item);
        }
        else if (field.Kind == FieldKind.Text)
        {
            Count(column, WordsOf(field.Value));
            ReplaceNumbers(column, field.Value, Count);
        }
        else
        {
            Count(column, field.Value);
        }
    }

    private string Count(Column column, string value)
    {
        if (!_counts.TryGetValue(column, out var counts)) _counts[column] = counts = [];
        counts[value] = counts.GetValueOrDefault(value) + 1;
        return value;
    }

    [GeneratedRegex(@"(?<!\S)[^\s0-9]*[0-9]\S*")]
    private static partial Regex Number { get; }
}
