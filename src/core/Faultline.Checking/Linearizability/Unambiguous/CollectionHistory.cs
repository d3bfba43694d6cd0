using Faultline.Checking.Linearizability.Search;

namespace Faultline.Checking.Linearizability.Unambiguous;

/// <summary>The insertion and removal of a value of a collection.</summary>
/// <param name="Insert">The operation that inserted it.</param>
/// <param name="Remove">The operation that removed it, or <see cref="CollectionHistory.None"/>.</param>
/// <param name="Priority">Its priority, in a priority queue.</param>
internal readonly record struct CollectionValue(int Insert, int Remove, long Priority);

/// <summary>The values of a queue, stack or priority queue, and the times at which they can have been inserted and removed.</summary>
/// <remarks>
/// <para>
/// Invocations and completions are numbered from 1, and <see cref="Never"/> is later than all of them. Cell k is the time between event k
/// and the next. An operation can take effect in any cell from its invocation to just before its completion.
/// </para>
/// <para>
/// A value is inserted before it is removed. The insertion's completion is therefore moved back to the removal's if it is later, and the
/// removal's invocation forward to the insertion's if it is earlier. From <see cref="InsertReturns"/> to <see cref="RemoveCalls"/>, if that
/// interval is not empty, the value was certainly in the collection: its critical interval.
/// </para>
/// </remarks>
internal sealed class CollectionHistory
{
    /// <summary>No operation.</summary>
    public const int None = -1;

    private readonly Timeline _timeline;

    public CollectionHistory(Timeline timeline, CollectionValue[] values, int[] empties)
    {
        (_timeline, Values, Empties) = (timeline, values, empties);
        var (numbers, count) = NumberEvents();
        Never = count + 1;
        (InsertCalls, InsertReturns) = (new int[values.Length], new int[values.Length]);
        (RemoveCalls, RemoveReturns) = (new int[values.Length], new int[values.Length]);
        (EmptyCalls, EmptyReturns) = (new int[empties.Length], new int[empties.Length]);
        for (var value = 0; value < values.Length; value++)
        {
            InsertCalls[value] = numbers[4 * value];
            RemoveReturns[value] = numbers[(4 * value) + 3];
            InsertReturns[value] = Math.Min(numbers[(4 * value) + 1], RemoveReturns[value]);
            RemoveCalls[value] = Math.Max(numbers[(4 * value) + 2], InsertCalls[value]);
        }

        for (var empty = 0; empty < empties.Length; empty++)
        {
            EmptyCalls[empty] = numbers[(4 * values.Length) + (2 * empty)];
            EmptyReturns[empty] = numbers[(4 * values.Length) + (2 * empty) + 1];
        }
    }

    public CollectionValue[] Values { get; }

    /// <summary>The operations that found the collection empty.</summary>
    public int[] Empties { get; }

    /// <summary>Later than all events; also the number of cells.</summary>
    public int Never { get; }

    public int[] InsertCalls { get; }

    public int[] InsertReturns { get; }

    public int[] RemoveCalls { get; }

    public int[] RemoveReturns { get; }

    public int[] EmptyCalls { get; }

    public int[] EmptyReturns { get; }

    /// <summary>The number of values and of operations that found the collection empty.</summary>
    public int Count => Values.Length + Empties.Length;

    /// <summary>
    /// The same history with some of the values and of the operations that found the collection empty. If it has no legal order, the whole
    /// history has none, because a legal order stays legal without all operations of a value.
    /// </summary>
    /// <param name="kept">The numbers of the values, followed by those of the operations that found the collection empty.</param>
    public CollectionHistory Only(List<int> kept) => new(
        _timeline,
        [.. kept.Where(i => i < Values.Length).Select(i => Values[i])],
        [.. kept.Where(i => i >= Values.Length).Select(i => Empties[i - Values.Length])]);

    /// <summary>The operations, in ascending order.</summary>
    public List<int> Operations() =>
        [.. Values.SelectMany(static value => new[] { value.Insert, value.Remove }).Concat(Empties).Where(static i => i != None).Order()];

    /// <summary>Numbers the events by time: four for each value, then two for each operation that found the collection empty.</summary>
    private (int[] Numbers, int Count) NumberEvents()
    {
        var times = new long[(4 * Values.Length) + (2 * Empties.Length)];
        var added = 0;
        foreach (var value in Values)
        {
            Add(value.Insert);
            Add(value.Remove);
        }

        foreach (var empty in Empties) Add(empty);
        int[] places = [.. Enumerable.Range(0, times.Length)];
        Array.Sort(times, places);
        var count = times.Length - times.AsSpan().Count(Timeline.Never);
        var numbers = new int[times.Length];
        for (var i = 0; i < places.Length; i++) numbers[places[i]] = Math.Min(i, count) + 1;
        return (numbers, count);

        void Add(int operation)
        {
            times[added++] = operation == None ? Timeline.Never : _timeline.Calls[operation];
            times[added++] = operation == None ? Timeline.Never : _timeline.Returns[operation];
        }
    }
}
