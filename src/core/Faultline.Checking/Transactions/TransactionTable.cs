using System.Runtime.InteropServices;
using Faultline.Model.Operations;

namespace Faultline.Checking.Transactions;

/// <summary>
/// The transactions of a history in arrays, in the order of their invocations. The steps of a transaction are consecutive.
/// </summary>
/// <remarks>For transactions that are not certain to have committed, only the writes are stored, because their reads are unknown.</remarks>
internal sealed class TransactionTable
{
    /// <summary>The position of an append that was never read.</summary>
    public const int Unplaced = int.MaxValue;

    /// <summary>The initial version of a register, and the version of a value that was never written.</summary>
    public const int Initial = -1, Unknown = -2;

    private const int MaxElements = 8;

    private readonly OperationOutcome[] _outcomes;
    private readonly List<int> _stepTransaction;
    private readonly List<int> _stepKey;
    private readonly List<StepKind> _stepKind;

    /// <summary>The value that each step read or wrote, and the length of a list that was read; empty if the history has columns.</summary>
    private readonly List<(object? Value, int Length)> _values = [];
    private readonly TransactionColumns? _columns;

    public TransactionTable(History history)
    {
        var entries = history.Entries;
        Entries = entries;
        Committed = new bool[entries.Count];
        Starts = new int[entries.Count + 1];
        _outcomes = new OperationOutcome[entries.Count];
        var keys = new KeyNames();
        _columns = entries as TransactionColumns;
        var steps = _columns?.StepCount ?? 4 * entries.Count;
        (_stepTransaction, _stepKey, _stepKind) = (new List<int>(steps), new List<int>(steps), new List<StepKind>(steps));
        if (_columns is null) _values.EnsureCapacity(steps);
        for (var i = 0; i < entries.Count; i++)
        {
            var entry = entries[i];
            if (entry.Operation is not Transaction asked)
                throw InputError(entry, $"`{entry.Operation}` is not a valid transaction");
            _outcomes[i] = entry.Outcome;
            Committed[i] = entry.Outcome == OperationOutcome.Ok;
            Add(i, entry, Committed[i] ? StepsDone(entry, asked) : asked.Steps, keys);
            Starts[i + 1] = _stepKey.Count;
        }

        Keys = keys.All;
        KindOfKey = keys.Kinds;
        Version = new int[_stepKey.Count];
        WrittenOver = KindOfKey.Contains(StepKind.Write) ? new int[_stepKey.Count] : [];
        Array.Fill(Version, Unknown);
        Array.Fill(WrittenOver, Unknown);
    }

    public IReadOnlyList<HistoryEntry> Entries { get; }

    public int Count => Entries.Count;

    /// <summary>Whether transactions with an unknown outcome stay uncommitted even if their writes were read.</summary>
    public bool HasDirtyReads { get; init; }

    /// <summary>The committed transactions: those with outcome ok, and those with an unknown outcome whose writes were read.</summary>
    public bool[] Committed { get; }

    /// <summary>The index of each transaction's first step. Its steps end where those of the next transaction begin.</summary>
    public int[] Starts { get; }

    public List<string> Keys { get; }

    /// <summary>The kind of write for each key: appends or overwrites; <see cref="StepKind.Read"/> if unknown.</summary>
    public List<StepKind> KindOfKey { get; }

    /// <summary>The version that each step read or wrote.</summary>
    /// <remarks>
    /// For a read of a list: the number of elements, without those that its own transaction appended last. For an append: its position in
    /// the list. For a register: the step that wrote the value.
    /// </remarks>
    public int[] Version { get; }

    /// <summary>For each write to a register: the version that its transaction had read or written just before.</summary>
    public int[] WrittenOver { get; }

    public int StepCount => _stepKey.Count;

    public ReadOnlySpan<int> TransactionOf => CollectionsMarshal.AsSpan(_stepTransaction);

    public ReadOnlySpan<int> KeyOf => CollectionsMarshal.AsSpan(_stepKey);

    public ReadOnlySpan<StepKind> KindOf => CollectionsMarshal.AsSpan(_stepKind);

    public IEnumerable<int> StepsOf(int transaction) =>
        Enumerable.Range(Starts[transaction], Starts[transaction + 1] - Starts[transaction]);

    /// <summary>The value of a write or an append.</summary>
    public string Written(int step) => (string)ValueOf(step).Value!;

    /// <summary>The value that a read of a register returned; null for none.</summary>
    public string? Found(int step) => (string?)ValueOf(step).Value;

    /// <summary>The elements that a read of a list returned.</summary>
    public ReadOnlySpan<string> FoundList(int step)
    {
        var (value, length) = ValueOf(step);
        return value is List<string> list ? ListPrefix.Of(list, length) : (string[]?)value;
    }

    public bool IsAborted(int transaction) => _outcomes[transaction] == OperationOutcome.Fail;

    public bool IsOk(int transaction) => _outcomes[transaction] == OperationOutcome.Ok;

    /// <summary>The position of a transaction's invocation in the order of all events.</summary>
    public long InvokedAt(int transaction) => _columns?.InvokedAt(transaction) ?? Entries[transaction].Invoked.Index;

    /// <summary>The position of its completion.</summary>
    public long CompletedAt(int transaction) =>
        _columns?.CompletedAt(transaction) ?? Entries[transaction].Completed.Index;

    public int ProcessOf(int transaction) => _columns?.ProcessOf(transaction) ?? Entries[transaction].Process;

    /// <summary>Records that a write was read, which proves that its transaction committed, unless it is known to have failed.</summary>
    public void WasRead(int write)
    {
        var writer = TransactionOf[write];
        if (!IsAborted(writer) && !HasDirtyReads) Committed[writer] = true;
    }

    /// <summary>The transaction of a write if it committed; otherwise -1.</summary>
    public int CommittedWriter(int write) => write >= 0 && Committed[TransactionOf[write]] ? TransactionOf[write] : -1;

    /// <summary>The committed writer of a list element, or of the last earlier one that has a committed writer; -1 for none.</summary>
    public int WriterAt(int[] order, int place)
    {
        while (place >= 0 && CommittedWriter(order[place]) < 0) place--;
        return place < 0 ? -1 : TransactionOf[order[place]];
    }

    /// <summary>The next write of the same transaction to the same key; null if there is none.</summary>
    public int? WrittenAgain(int write)
    {
        for (var step = write + 1; step < Starts[TransactionOf[write] + 1]; step++)
            if (KeyOf[step] == KeyOf[write] && KindOf[step] != StepKind.Read)
                return step;
        return null;
    }

    /// <summary>Describes a step, such as <c>read x = [1 2]</c>.</summary>
    public string Words(int step)
    {
        var key = Keys[KeyOf[step]];
        return KindOf[step] switch
        {
            StepKind.Append => $"appended {Written(step)} to {key}",
            StepKind.Write => $"wrote {key} = {Written(step)}",
            _ when KindOfKey[KeyOf[step]] == StepKind.Append => $"read {key} = {ListWords(FoundList(step))}",
            _ when Found(step) is { } value => $"read {key} = {value}",
            _ => $"read {key} before any write",
        };
    }

    private (object? Value, int Length) ValueOf(int step)
    {
        if (_columns is null) return _values[step];
        var transaction = TransactionOf[step];
        return _columns.ValueAt(transaction, step - Starts[transaction], isOnlyWrites: !IsOk(transaction));
    }

    private static string ListWords(ReadOnlySpan<string> list) => list.Length <= MaxElements
        ? $"[{string.Join(' ', list!)}]"
        : $"[... {string.Join(' ', list[^MaxElements..]!)}]";

    /// <summary>Creates the error for a value that was written twice.</summary>
    public HistoryFormatException WrittenTwice(int first, int second) => InputError(
        Entries[TransactionOf[second]],
        $"it {Words(second)} for the second time, after `{Entries[TransactionOf[first]]}`"
        + (Entries[TransactionOf[first]].Line is > 0 and var line ? $" in line {line}" : "")
        + ": write each value to a key only once, or reads are ambiguous");

    /// <summary>Creates an error that names the line of the input if there is one.</summary>
    public static HistoryFormatException InputError(HistoryEntry entry, string complaint) => entry.Line > 0
        ? new HistoryFormatException(entry.Line, complaint)
        : new HistoryFormatException($"{entry.Who}, operation at index {entry.Invoked.Index}: {complaint}");

    private static IReadOnlyList<TransactionStep> StepsDone(HistoryEntry entry, Transaction asked)
    {
        if (entry.Result is not TransactionResult done)
            throw InputError(entry, $"the result of a committed transaction must be its steps, not `{entry.Result}`");
        if (done.Steps.Count != asked.Steps.Count)
            throw InputError(entry, $"the transaction has {asked.Steps.Count} steps, but its result has {done.Steps.Count}");
        for (var i = 0; i < done.Steps.Count; i++)
        {
            var (wanted, got) = (asked.Steps[i], done.Steps[i]);
            if (wanted.Kind != got.Kind || wanted.Key != got.Key || (wanted.Kind != StepKind.Read && wanted.Value != got.Value))
                throw InputError(entry, $"step {i + 1} is `{wanted}` in the transaction, but `{got}` in its result");
        }

        return done.Steps;
    }

    private void Add(int transaction, HistoryEntry entry, IReadOnlyList<TransactionStep> steps, KeyNames keys)
    {
        var isOk = Committed[transaction];
        for (var i = 0; i < steps.Count; i++)
        {
            var step = steps[i];
            if (step.Kind == StepKind.Read && !isOk) continue;
            if (step.Kind != StepKind.Read && step.Value is null) throw InputError(entry, $"`{step}` has no value");
            _stepTransaction.Add(transaction);
            _stepKey.Add(keys.NumberOf(step, entry));
            _stepKind.Add(step.Kind);
            if (_columns is not null) continue;
            _values.Add(step switch
            {
                { Kind: not StepKind.Read } => (step.Value, 0),
                { List: string[] list } => (list, list.Length),
                { List: ListPrefix list } => (list.Whole, list.Count),
                { List: { } list } => (list.ToArray(), list.Count),
                _ => (step.Value, 0),
            });
        }
    }

    /// <summary>Numbers the keys, and ensures that each is either a list or a register.</summary>
    private sealed class KeyNames
    {
        private readonly Dictionary<string, int> _numbers = [];

        public List<string> All { get; } = [];

        public List<StepKind> Kinds { get; } = [];

        public int NumberOf(in TransactionStep step, HistoryEntry entry)
        {
            ref var place = ref CollectionsMarshal.GetValueRefOrAddDefault(_numbers, step.Key, out var isKnown);
            if (!isKnown)
            {
                place = All.Count;
                All.Add(step.Key);
                Kinds.Add(StepKind.Read);
            }

            var kind = step switch
            {
                { Kind: not StepKind.Read } => step.Kind,
                { List: not null } => StepKind.Append,
                { Value: not null } => StepKind.Write,
                _ => StepKind.Read,
            };
            if (kind == StepKind.Read) return place;
            if (Kinds[place] == StepKind.Read) Kinds[place] = kind;
            if (Kinds[place] != kind)
                throw InputError(entry, $"`{step}` uses key {step.Key} as {NameOf(kind)}, "
                + $"but an earlier step used it as {NameOf(Kinds[place])}");
            return place;
        }

        private static string NameOf(StepKind kind) => kind == StepKind.Append ? "a list" : "a single value";
    }
}
