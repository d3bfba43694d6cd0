using Faultline.Checking.Linearizability;
using Faultline.Checking.Linearizability.Search;
using Faultline.Checking.Reduction;
using Faultline.Model.Operations;

namespace Faultline.Checking.Causal;

/// <summary>
/// A history of single values in which every value that is read was written only once. The write that each read returned is therefore
/// known.
/// </summary>
/// <remarks>
/// An operation with an unknown outcome counts as executed if a read returned its value. Otherwise no read depends on it; it keeps its
/// place in its process but neither reads nor writes. A successful compare-and-set reads and writes. A failed one does not say which value
/// it found, so it does neither.
/// </remarks>
internal sealed class ReadsFrom
{
    /// <summary>The source of an operation that reads nothing or does not report its value.</summary>
    public const int Nothing = -1;

    /// <summary>The source of a read that returned the initial value.</summary>
    public const int Initial = -2;

    /// <summary>The source of a read that returned a value that no other operation wrote.</summary>
    public const int ThinAir = -3;

    private const int MaxShrunk = 2_000;

    private static readonly ValueAccess Mute = new(ReadRule.None, null, false, null);

    // For each executed operation with an unknown outcome: a read of its value. These reads lead to an operation with a known outcome.
    private readonly int[] _witnessOf;

    private ReadsFrom(ProcessOrder order, string[] keys, int[] keyOf, bool[] writes, int[] sourceOf, ValueAccess[] accesses)
    {
        Order = order;
        Keys = keys;
        KeyOf = keyOf;
        Writes = writes;
        SourceOf = sourceOf;
        Accesses = accesses;
        WritesOf = Lane.Split(order, keyOf, writes, keys.Length);
        ReadersOf = new List<int>?[order.Count];
        for (var read = 0; read < order.Count; read++)
        {
            if (sourceOf[read] >= 0) (ReadersOf[sourceOf[read]] ??= []).Add(read);
        }

        _witnessOf = new int[order.Count];
        Array.Fill(_witnessOf, Nothing);
        for (var read = 0; read < order.Count; read++)
        {
            if (IsUnknown(read)) continue;
            for (var at = read; sourceOf[at] is >= 0 and var source && IsUnknown(source) && _witnessOf[source] < 0; at = source)
                _witnessOf[source] = at;
        }
    }

    /// <summary>The operations and the order of their processes.</summary>
    public ProcessOrder Order { get; }

    /// <summary>The names of the keys, such as <c>key k3</c>.</summary>
    public string[] Keys { get; }

    /// <summary>The key of each operation, as a number from 0.</summary>
    public int[] KeyOf { get; }

    /// <summary>Whether each operation writes a value.</summary>
    public bool[] Writes { get; }

    /// <summary>
    /// The write that each operation read from, or <see cref="Nothing"/>, <see cref="Initial"/> or <see cref="ThinAir"/>.
    /// </summary>
    public int[] SourceOf { get; }

    /// <summary>The values that each operation reads and writes.</summary>
    public ValueAccess[] Accesses { get; }

    /// <summary>The writes of each key, by process.</summary>
    public Lane[][] WritesOf { get; }

    /// <summary>The operations that read from each write; null for none.</summary>
    public List<int>?[] ReadersOf { get; }

    /// <summary>The number of failed compare-and-sets, which do not say which value they found.</summary>
    public int LeftOut => Accesses.Count(static access => access.Rule == ReadRule.NotEqual);

    /// <summary>The number of operations.</summary>
    public int Count => Order.Count;

    /// <summary>The history as reads and writes.</summary>
    /// <exception cref="ArgumentException">The model does not report which value an operation reads.</exception>
    /// <exception cref="HistoryFormatException">A value that is read was written twice.</exception>
    public static ReadsFrom Create<TState>(History history, SequentialModel<TState> model)
    {
        var order = ProcessOrder.Create(history, model);
        return TryOf(order, model, out var ambiguity) ?? throw (ambiguity ?? new HistoryFormatException(
            $"this check needs single values that are read and written, which a {model.Name} does not have"));
    }

    /// <summary>Like <see cref="Create"/>, but returns null if the check is not applicable.</summary>
    public static ReadsFrom? TryOf<TState>(ProcessOrder order, SequentialModel<TState> model, out HistoryFormatException? ambiguity)
    {
        ambiguity = null;
        var accesses = new ValueAccess[order.Count];
        var keyOf = new int[order.Count];
        var keys = new List<string>();
        var numbers = new Dictionary<string, int>(StringComparer.Ordinal);
        var whole = -1;
        for (var i = 0; i < accesses.Length; i++)
        {
            var entry = order.Entries[i];
            if (model.AccessOf(entry.Operation, entry.Observed()) is not { } access) return null;
            accesses[i] = access;
            var name = model.PartOf(entry.Operation);
            if (name is null ? whole < 0 : !numbers.ContainsKey(name))
            {
                if (name is null) whole = keys.Count;
                else numbers.Add(name, keys.Count);
                keys.Add(model.NameOfPart(name));
            }

            keyOf[i] = name is null ? whole : numbers[name];
        }

        var sources = new Sources(order, keyOf, accesses, model.InitialValue);
        ambiguity = sources.FindAll();
        return ambiguity is null ? new ReadsFrom(order, [.. keys], keyOf, sources.Writes, sources.SourceOf, accesses) : null;
    }

    /// <summary>Adds, for each operation with an unknown outcome, a read that proves that it was executed.</summary>
    /// <returns>The operations in ascending order.</returns>
    public List<int> WithWitnesses(IEnumerable<int> operations)
    {
        var all = new SortedSet<int>();
        foreach (var operation in operations)
        {
            for (var at = operation; at >= 0; at = _witnessOf[at]) all.Add(at);
        }

        return [.. all];
    }

    /// <summary>
    /// A subset of the operations. Reads whose write is missing are ignored, and so are operations with unknown outcomes that no remaining
    /// operation read from.
    /// </summary>
    /// <remarks>A violation in the subset is also a violation in the whole history, because every remaining read has its write.</remarks>
    public ReadsFrom Restrict(IReadOnlyList<int> operations)
    {
        var numbers = new int[Count];
        Array.Fill(numbers, Nothing);
        for (var i = 0; i < operations.Count; i++) numbers[operations[i]] = i;
        var happened = operations.Select(i => !IsUnknown(i)).ToArray();
        for (var i = 0; i < operations.Count; i++)
        {
            if (IsUnknown(operations[i])) continue;
            for (var at = SourceOf[operations[i]]; at >= 0 && numbers[at] >= 0 && !happened[numbers[at]]; at = SourceOf[at])
                happened[numbers[at]] = true;
        }

        return new ReadsFrom(
            Order.Restrict(operations),
            Keys,
            [.. operations.Select(i => KeyOf[i])],
            [.. operations.Select((i, number) => happened[number] && Writes[i])],
            [.. operations.Select((i, number) => !happened[number] ? Nothing : SourceOf[i] >= 0 ? numbers[SourceOf[i]] : SourceOf[i])],
            [.. operations.Select(i => Accesses[i].Rule == ReadRule.NotEqual ? Mute : Accesses[i])]);
    }

    /// <summary>A minimal subset of some operations that contain a violation; all of them if they are too many to shrink.</summary>
    public ReadsFrom Shrink(List<int> operations, Func<ReadsFrom, bool> isBroken) =>
        Restrict(operations.Count <= MaxShrunk ? SmallestProof.Of(operations, kept => isBroken(Restrict(kept))) : operations);

    private bool IsUnknown(int operation) => Order.Entries[operation].Outcome == OperationOutcome.Info;
}

/// <summary>The writes of one process to one key, in process order.</summary>
/// <param name="Process">The process.</param>
/// <param name="Positions">Their positions in the process, in ascending order.</param>
/// <param name="Operations">The writes.</param>
internal sealed record Lane(int Process, int[] Positions, int[] Operations)
{
    /// <summary>The last write before a position in the process; -1 if there is none.</summary>
    public int LastBefore(int position)
    {
        var place = Array.BinarySearch(Positions, position);
        if (place < 0) place = ~place;
        return place == 0 ? -1 : Operations[place - 1];
    }

    public static Lane[][] Split(ProcessOrder order, int[] keyOf, bool[] writes, int keys)
    {
        var lanes = new List<Lane>[keys];
        for (var key = 0; key < keys; key++) lanes[key] = [];
        for (var process = 0; process < order.Processes.Length; process++)
        {
            foreach (var ofKey in order.Processes[process].Where(i => writes[i]).GroupBy(i => keyOf[i]))
                lanes[ofKey.Key].Add(new Lane(process, [.. ofKey.Select(i => order.PositionOf[i])], [.. ofKey]));
        }

        return [.. lanes.Select(static list => list.ToArray())];
    }
}
