using System.Collections.Immutable;

namespace Faultline.Workbench.Judging.Data;

/// <summary>The lists of objects whose order is compared, because the operation changes nothing else in them.</summary>
/// <remarks>
/// If an object changes too, its place may only tell where the database has put the new version of its row.
/// </remarks>
internal sealed class ObjectOrders
{
    /// <summary>The keys of the objects that each such list has before the operation.</summary>
    private readonly ImmutableDictionary<Column, IReadOnlyList<string>> _oldKeys;

    private ObjectOrders(ImmutableDictionary<Column, IReadOnlyList<string>> oldKeys) => _oldKeys = oldKeys;

    public static ObjectOrders None { get; } = new([]);

    /// <summary>Finds the lists in which one request leaves the same objects in another order.</summary>
    public static ObjectOrders ChangedBy(Observation never, Observation once)
    {
        var (before, after) = (ListsIn(never), ListsIn(once));
        var oldKeys = ImmutableDictionary.CreateBuilder<Column, IReadOnlyList<string>>();
        foreach (var lists in before)
        {
            if (lists.ToList() is not [var old] || after[lists.Key].ToList() is not [var changed]) continue;
            if (old.SequenceEqual(changed)) continue;
            var changes = DataChange.Between(ObjectsOf(lists.Key, once), ObjectsOf(lists.Key, never));
            if (changes.Count == 0) oldKeys[lists.Key] = old;
        }

        return new ObjectOrders(oldKeys.ToImmutable());
    }

    /// <summary>Keeps the lists that have the same order in two references that did the same.</summary>
    public ObjectOrders AgreedBy(Observation usual, Observation varied)
    {
        var (own, other) = (ListsIn(usual), ListsIn(varied));
        return new ObjectOrders(_oldKeys.RemoveRange(_oldKeys.Keys.Where(Differs)));

        bool Differs(Column list) => !OrdersIn(own, list).SequenceEqual(OrdersIn(other, list));

        IEnumerable<string> OrdersIn(ILookup<Column, IReadOnlyList<string>> lists, Column list) =>
            lists[list].Select(keys => OrderOf(list, keys));
    }

    /// <summary>Adds its order to the field of such a list, and leaves any other field as it is.</summary>
    public DataField Show(Column column, DataField field) => field.Keys is { } keys && _oldKeys.ContainsKey(column)
        ? field with { Value = $"{field.Value} in the order {OrderOf(column, keys)}" }
        : field;

    private static ILookup<Column, IReadOnlyList<string>> ListsIn(Observation data) => (
        from record in data.Records
        from field in record.Fields
        where field.Keys is not null
        select (Column: Column.Of(record, field), field.Keys))
        .ToLookup(static list => list.Column, static list => list.Keys!);

    private static IEnumerable<DataRecord> ObjectsOf(Column list, Observation data) =>
        data.Records.Where(record => record.View == list.View && record.Path == $"{list.Path}.{list.Name}");

    /// <summary>A new object has a key that may differ between runs.</summary>
    private string OrderOf(Column list, IReadOnlyList<string> keys) =>
        string.Join(", ", keys.Intersect(_oldKeys[list]));
}
