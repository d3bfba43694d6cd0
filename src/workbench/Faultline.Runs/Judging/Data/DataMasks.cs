using System.Collections.Immutable;

namespace Faultline.Workbench.Judging.Data;

/// <summary>
/// Hides what differs between references that did the same. It knows no name, and no form of a value.
/// </summary>
/// <remarks>New values are renamed one to one, so a duplicate stays a duplicate.</remarks>
internal sealed record DataMasks
{
    private readonly DataColumns _old;

    /// <param name="never">The data without the operation.</param>
    public DataMasks(Observation never) => _old = new DataColumns(never.Records);

    /// <summary>
    /// Gets what replaces the parts of a value that no reference can repeat; null if references can repeat all.
    /// </summary>
    public Func<string, string>? Blur { get; init; }

    private ImmutableDictionary<Column, ColumnMask> Columns { get; init; } = [];

    /// <summary>Gets the places whose number of records differs, such as a message that a page shows once.</summary>
    private ImmutableDictionary<(DataView View, string Path), MaskReason> Unsteady { get; init; } = [];

    /// <summary>Gets the lists whose order the operation changes, and on whose order the references agree.</summary>
    private ImmutableHashSet<Column> Ordered { get; init; } = [];

    private ObjectOrders Orders { get; init; } = ObjectOrders.None;

    /// <summary>Lists what it hides.</summary>
    public IEnumerable<MaskedField> List(string operation)
    {
        var places = Unsteady.Select(place => Describe(place.Key.View, place.Key.Path, "", place.Value));
        var columns = Columns.Where(column => !Unsteady.ContainsKey((column.Key.View, column.Key.Path)))
            .Select(column => Describe(column.Key.View, column.Key.Path, column.Key.Name, column.Value.Reason));
        return places.Concat(columns).Distinct()
            .OrderBy(static masked => $"{masked.Place}\0{masked.Field}\0{masked.Reason:D}", StringComparer.Ordinal);

        MaskedField Describe(DataView view, string path, string name, MaskReason reason) =>
            new(operation, view.Name, $"{path}.{name}".Trim('.'), reason);
    }

    public bool FollowsClock(Column column) => Columns.GetValueOrDefault(column) is { ShowsDuplicates: false };

    /// <summary>Learns from the data after one and after two equal requests.</summary>
    public DataMasks WithRepetition(Observation never, Observation once, Observation twice)
    {
        var (first, second) = (new DataColumns(once.Records), new DataColumns(twice.Records));
        var columns = Columns.ToBuilder();

        // Only a new record has values of its own. A counter that each request changes is data.
        foreach (var column in DataColumns.OfAddedRecords(never, once, twice))
        {
            var ofFirst = Added(first[column], _old[column]);
            var ofSecond = Added(second[column], first[column]);
            if (ofFirst.Values.Sum() == ofSecond.Values.Sum() && !DataColumns.AreEqual(ofFirst, ofSecond))
                columns[column] = new ColumnMask(MaskReason.EachRequest).With(ofFirst, ofSecond);
        }

        return this with
        {
            Columns = columns.ToImmutable(),
            Ordered = [.. Reordered(never, once)],
            Orders = ObjectOrders.ChangedBy(never, once),
        };
    }

    /// <summary>
    /// Stops counting duplicates in the masked columns whose values recur when the request is sent many times, such as
    /// the length of a random word. Two requests cannot tell those from an id.
    /// </summary>
    public DataMasks WithRecurrences(Observation twice, Observation often)
    {
        var (few, many) = (new DataColumns(twice.Records), new DataColumns(often.Records));
        var columns = Columns.ToBuilder();
        foreach (var (column, mask) in Columns)
        {
            if (!IsOfText(column) && MostCopies(many, column) > MostCopies(few, column))
                columns[column] = mask with { Recurs = true };
        }

        return this with { Columns = columns.ToImmutable() };

        static int MostCopies(DataColumns data, Column column) => data[column]
            .Where(static value => value.Key != DataRecord.Null).Select(static value => value.Value).Append(1).Max();
    }

    /// <summary>
    /// Also hides which of several objects a request has chosen, if many equal requests do not all choose the same.
    /// One or two requests often do, by chance.
    /// </summary>
    public DataMasks WithChoices(Observation once, Observation often)
    {
        var (first, many) = (new DataColumns(once.Records), new DataColumns(often.Records));

        // The first page of a long list keeps its size too, but not the keys of its objects.
        var keys = _old.All.Where(column => _old[column].Count == _old.SizeOf(column) && _old.Agrees(many, column));
        var keptPlaces = keys.Select(static key => (key.View, key.Path)).ToHashSet();
        var columns = Columns.ToBuilder();
        foreach (var column in first.All.Where(static column => !IsOfText(column)))
        {
            var mask = Columns.GetValueOrDefault(column);
            var hasSameRecords = keptPlaces.Contains((column.View, column.Path));
            var changedByOne = _old.CountMissingIn(first, column);
            if (hasSameRecords && changedByOne > 0 && _old.CountMissingIn(many, column) > changedByOne)
                columns[column] = (mask ?? new ColumnMask(MaskReason.Choice)) with { ShowsOnlyTotal = true };

            // A new record names the chosen object.
            var drawn = Added(many[column], _old[column]).Keys;
            if (mask is null && first.HasGrown(column, _old) && drawn.Count > 1)
                columns[column] = new ColumnMask(MaskReason.EachRequest) { Alternatives = [.. drawn], Recurs = true };
        }

        // The read of one object has no total, so the list that has this object decides.
        var lists = columns.Where(static one => one.Value.ShowsOnlyTotal && one.Key.View.Kind != ViewKind.Table)
            .Select(static one => one.Key).ToList();
        foreach (var column in _old.All.Where(column => lists.Exists(list => IsOneOf(column, list))))
            columns[column] = new ColumnMask(MaskReason.Choice) { HidesAll = true, Recurs = true };

        return this with { Columns = columns.ToImmutable() };
    }

    /// <summary>Also hides the counters that <see cref="ReservedBlocks"/> has found.</summary>
    public DataMasks WithCounters(IEnumerable<Column> counters)
    {
        var columns = Columns.ToBuilder();
        foreach (var counter in counters)
            columns[counter] = new ColumnMask(MaskReason.Blocks) { HidesAll = true, Recurs = true };
        return this with { Columns = columns.ToImmutable() };
    }

    /// <summary>Gets whether a column is masked, and its duplicates and old values still count.</summary>
    public bool RenamesOneToOne(Column column) => Columns.GetValueOrDefault(column) is { ShowsDuplicates: true };

    /// <summary>Also hides what differs between two references that did the same.</summary>
    public DataMasks With(Observation usual, Observation varied, MaskReason reason)
    {
        // Rows that one of them could not read say nothing.
        var hasRows = usual.HasRows && varied.HasRows;
        var (first, second) = (RecordsOf(usual), RecordsOf(varied));
        var (own, other) = (new DataColumns(first), new DataColumns(second));
        var columns = Columns.ToBuilder();
        foreach (var column in own.All.Union(other.All))
        {
            if (own.Agrees(other, column)) continue;
            var hasSameSize = own.SizeOf(column) == other.SizeOf(column);
            if (!CanExplain(reason, hasSameSize, isAdded: own.HasGrown(column, _old))) continue;

            var mask = columns.GetValueOrDefault(column, new ColumnMask(reason)).With(own[column], other[column]);
            columns[column] = mask with
            {
                ShowsDuplicates = mask.ShowsDuplicates && !DependsOnTime(reason),
                IsOptional = mask.IsOptional || !hasSameSize,
                ChangesByItself = mask.ChangesByItself || reason is MaskReason.Reading or MaskReason.Age,
                HidesAll = mask.HidesAll || (reason == MaskReason.Reading && !IsOfText(column)),
            };
        }

        var places = CanExplain(reason, hasSameSize: false, isAdded: false) ? PlacesOfOtherSize(first, second) : [];
        var unsteady = Unsteady.ToBuilder();
        foreach (var place in places) unsteady.TryAdd(place, reason);
        var masks = this with
        {
            Columns = columns.ToImmutable(),
            Unsteady = unsteady.ToImmutable(),
            Ordered = Ordered.Except(Reordered(usual, varied)),
            Orders = Orders.AgreedBy(usual, varied),
        };
        return CanExplain(reason, hasSameSize: true, isAdded: false) ? masks.WithMoved(first, second, reason) : masks;

        List<DataRecord> RecordsOf(Observation data) =>
            [.. data.Records.Where(record => hasRows || record.View.Kind != ViewKind.Table)];
    }

    /// <summary>Gets the records with their masks, and with their fields in a fixed order.</summary>
    public List<DataRecord> Apply(IEnumerable<DataRecord> records)
    {
        var steady = records.Where(record => !Unsteady.ContainsKey((record.View, record.Path))).ToList();
        var masker = new Masker(this, new DataColumns(steady));
        return steady.ConvertAll(masker.Mask);
    }

    /// <summary>
    /// A try that has failed, or a new process, may only change which values are drawn. Anything else that they change
    /// could be the very bug that an experiment shows.
    /// </summary>
    private static bool CanExplain(MaskReason reason, bool hasSameSize, bool isAdded) => reason switch
    {
        MaskReason.FailedTry => hasSameSize && isAdded,
        MaskReason.RandomNumbers => hasSameSize,
        _ => true,
    };

    private static bool DependsOnTime(MaskReason reason) =>
        reason is MaskReason.Reading or MaskReason.Clock or MaskReason.Age or MaskReason.Restart;

    /// <summary>Lines at one place of a page have nothing in common but their elements.</summary>
    private static bool IsOfText(Column column) => column.Name is "";

    private static Dictionary<string, int> Added(
        IReadOnlyDictionary<string, int> later, IReadOnlyDictionary<string, int> earlier) => later
        .Select(value => KeyValuePair.Create(value.Key, value.Value - earlier.GetValueOrDefault(value.Key)))
        .Where(static value => value.Value > 0).ToDictionary();

    private static IEnumerable<(DataView, string)> PlacesOfOtherSize(List<DataRecord> first, List<DataRecord> second)
    {
        var (own, other) = (first.ToLookup(PlaceOf), second.ToLookup(PlaceOf));
        return first.Concat(second).Select(PlaceOf).Distinct()
            .Where(place => own[place].Count() != other[place].Count());

        static (DataView, string) PlaceOf(DataRecord record) => (record.View, record.Path);
    }

    /// <summary>Gets the columns in which a list has the same items in another order.</summary>
    private static IEnumerable<Column> Reordered(Observation first, Observation second)
    {
        var (own, other) = (ListsOf(first), ListsOf(second));
        return own.Where(lists => other.Contains(lists.Key) && lists.Except(other[lists.Key]).Any())
            .Select(static lists => lists.Key.Column).Distinct();

        static ILookup<(Column Column, string Items), string> ListsOf(Observation data) => (
            from record in data.Records
            from field in record.Fields
            where field.Items is not null
            let items = string.Join('\0', field.Items!.Order(StringComparer.Ordinal))
            select (Key: (Column.Of(record, field), items), field.Value))
            .ToLookup(static list => list.Key, static list => list.Value);
    }

    /// <summary>Gets whether a column has one value, which a list shows under the same name.</summary>
    private bool IsOneOf(Column column, Column list) =>
        column.Name == list.Name && _old.SizeOf(column) == 1 && _old.Has(list, _old[column].Keys.Single());

    /// <summary>Also hides the columns that have the same values in both references, but in other records.</summary>
    private DataMasks WithMoved(List<DataRecord> first, List<DataRecord> second, MaskReason reason)
    {
        var (own, other) = (new DataColumns(first), new DataColumns(second));
        var columns = Columns.ToBuilder();
        foreach (var change in DataChange.Between(Apply(first), Apply(second)))
        {
            if (change.Column is not { } column || IsOfText(column) || !own.Agrees(other, column)) continue;
            var mask = columns.GetValueOrDefault(column, new ColumnMask(reason));
            columns[column] = mask with { HidesAll = true, Recurs = true };
        }

        return this with { Columns = columns.ToImmutable() };
    }

    /// <summary>Applies the masks to one observation.</summary>
    /// <param name="masks">The masks.</param>
    /// <param name="data">The values of the observation, which show its duplicates.</param>
    private sealed class Masker(DataMasks masks, DataColumns data)
    {
        private const string New = "<new>";

        public DataRecord Mask(DataRecord record)
        {
            var fields = new List<DataField>();
            foreach (var field in record.Fields)
            {
                var column = Column.Of(record, field);
                if (masks.Columns.GetValueOrDefault(column) is { IsOptional: true } && field.Kind != FieldKind.Text)
                    continue;
                var masked = Mask(column, field);
                fields.Add(masks.Blur is null ? masked : masked with { Value = masks.Blur(masked.Value) });
            }

            fields.Sort(static (first, second) => string.CompareOrdinal(
                $"{first.Name}\0{first.Value}", $"{second.Name}\0{second.Value}"));
            return record with { Fields = fields };
        }

        private DataField Mask(Column column, DataField field)
        {
            if (field.Items is { } items)
            {
                var masked = items.Select(item => TextOf(column, item));
                if (!masks.Ordered.Contains(column)) masked = masked.Order(StringComparer.Ordinal);
                return DataField.ListOf(field.Name, [.. masked]) with { Items = null };
            }

            if (field.Kind == FieldKind.Text)
            {
                if (!Keeps(column, DataColumns.WordsOf(field.Value))) return new(field.Name, New, FieldKind.Masked);
                var text = DataColumns.ReplaceNumbers(column, field.Value, TextOf);
                var isOnlyNumber = text != field.Value && !field.Value.Contains(' ', StringComparison.Ordinal);
                return new(field.Name, text, isOnlyNumber ? FieldKind.Masked : FieldKind.Text);
            }

            if (masks.Columns.GetValueOrDefault(column) is { ShowsOnlyTotal: true } mask)
                return new(field.Name, $"<{TotalOf(column, mask)} in all>", FieldKind.Masked);
            if (Keeps(column, field.Value)) return masks.Orders.Show(column, field);
            var kind = CopiesOf(column, field.Value) > 1 ? FieldKind.Duplicate : FieldKind.Masked;
            return new(field.Name, TextOf(column, field.Value), kind);
        }

        /// <summary>Values that vary for another reason too, such as times, have no sum.</summary>
        private string TotalOf(Column column, ColumnMask mask) => mask.Reason == MaskReason.Choice
            ? data.TotalOf(column)
            : $"{data.CountOf(column, DataRecord.Null)} null";

        private string TextOf(Column column, string value)
        {
            if (Keeps(column, value)) return value;
            var copies = CopiesOf(column, value);
            return copies > 1 ? $"<the same {copies} times>" : New;
        }

        private bool Keeps(Column column, string value)
        {
            if (!masks.Columns.TryGetValue(column, out var mask)) return true;

            // An old time or id of a reference is not the one of a run that no reference can repeat.
            if (masks.Blur is { } blur && blur(value) != value) return false;
            return mask.Keeps(value, isOld: masks._old.Has(column, value));
        }

        private int CopiesOf(Column column, string value) =>
            masks.Columns[column] is { ShowsDuplicates: true, Recurs: false } ? data.CountOf(column, value) : 1;
    }
}
