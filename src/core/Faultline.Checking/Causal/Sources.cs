using Faultline.Checking.Linearizability;
using Faultline.Model.Operations;

namespace Faultline.Checking.Causal;

/// <summary>Finds the write that each read returned, and thereby which operations with unknown outcomes were executed.</summary>
internal sealed class Sources(ProcessOrder order, int[] keyOf, ValueAccess[] accesses, string? initial)
{
    /// <summary>The first two writes of each value of a key; null stands for a removal.</summary>
    private readonly Dictionary<(int Key, string? Value), (int First, int Second)> _writers = [];

    public bool[] Writes { get; } = new bool[order.Count];

    public int[] SourceOf { get; } = [.. Enumerable.Repeat(ReadsFrom.Nothing, order.Count)];

    /// <summary>Finds the sources of all reads.</summary>
    /// <returns>Null, or an error if a source is ambiguous.</returns>
    public HistoryFormatException? FindAll()
    {
        var happened = new Queue<int>();
        for (var i = 0; i < order.Count; i++)
        {
            if (accesses[i].Writes) AddWriter(i);
            if (order.Entries[i].Outcome != OperationOutcome.Ok) continue;
            Writes[i] = accesses[i].Writes;
            happened.Enqueue(i);
        }

        while (happened.TryDequeue(out var read))
        {
            if (accesses[read].Rule != ReadRule.Equal) continue;
            var (key, value) = (keyOf[read], accesses[read].Read);
            var (first, second) = WritersOf(key, value);
            if (value == initial && first >= 0)
                return Ambiguity(first, $"writes {Quoted(value)}, which is also the initial value", read);
            if (second >= 0) return Ambiguity(second, $"writes {Quoted(value)}, as {Named(first)} did", read);
            SourceOf[read] = first >= 0 && first != read ? first : value == initial ? ReadsFrom.Initial : ReadsFrom.ThinAir;
            if (SourceOf[read] < 0 || Writes[first]) continue;
            Writes[first] = true;
            happened.Enqueue(first);
        }

        return null;
    }

    private void AddWriter(int write)
    {
        var (key, value) = (keyOf[write], accesses[write].Written);
        var (first, second) = WritersOf(key, value);
        if (second < 0) _writers[(key, value)] = first < 0 ? (write, -1) : (first, write);
    }

    private (int First, int Second) WritersOf(int key, string? value) => _writers.GetValueOrDefault((key, value), (-1, -1));

    private HistoryFormatException Ambiguity(int write, string what, int read)
    {
        var sentence = $"{Named(write)} {what}, so the source of {Named(read)} is ambiguous; "
            + "this check needs a history in which each write to a key has a unique value";
        return order.Entries[write].Line > 0
            ? new HistoryFormatException(order.Entries[write].Line, sentence)
            : new HistoryFormatException(sentence);
    }

    private string Named(int operation)
    {
        var entry = order.Entries[operation];
        return $"`{entry.Operation}` by {entry.Who}" + (entry.Line > 0 ? $" in line {entry.Line}" : "");
    }

    private static string Quoted(string? value) => value ?? "nothing";
}
