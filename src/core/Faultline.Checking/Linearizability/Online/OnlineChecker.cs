using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Checking.Linearizability.Online;

/// <summary>
/// Checks linearizability during a run. Memory depends on the number of overlapping operations, not on their total number.
/// </summary>
/// <remarks>
/// Pass all invocations and completions in order. A violation is reported as soon as no continuation of the history can be linearizable.
/// For each part, the checker remembers the possible configurations, the open operations and those with unknown outcomes, and some recent
/// ones for the explanation. Not thread-safe.
/// </remarks>
/// <typeparam name="TState">The state type of the model.</typeparam>
/// <param name="model">The expected behaviour.</param>
/// <param name="limits">The maximum number of states per part, and the effort for a counterexample; null for the defaults.</param>
public sealed class OnlineChecker<TState>(SequentialModel<TState> model, SearchLimits? limits = null)
{
    private readonly SearchLimits _limits = limits ?? SearchLimits.Default;
    private readonly Dictionary<string, OnlinePart<TState>> _byName = new(StringComparer.Ordinal);
    private readonly List<OnlinePart<TState>> _parts = [];
    private readonly Dictionary<HistoryEntry, OnlineOperation> _open = new(ReferenceEqualityComparer.Instance);
    private OnlinePart<TState>? _whole;
    private long _now;
    private long _operations;

    /// <summary>The first violation; null if there is none.</summary>
    public CheckResult? Violation { get; private set; }

    /// <summary>The number of remembered configurations of all parts.</summary>
    public int Configurations => _parts.Sum(static part => part.Configurations);

    /// <summary>
    /// The number of remembered operations of all parts: open ones, those with unknown outcomes that may still take effect, and those
    /// that depend on them.
    /// </summary>
    public int Remembered => _parts.Sum(static part => part.Remembered);

    /// <summary>Call this when an operation is invoked.</summary>
    /// <param name="entry">The operation. Pass the same object when it completes.</param>
    /// <exception cref="ArgumentException">The model does not support the operation.</exception>
    public void Invoked(HistoryEntry entry)
    {
        ArgumentNullException.ThrowIfNull(entry);
        if (Violation is not null) return;
        var part = PartOf(entry.Operation);
        var operation = new OnlineOperation(entry, part.Number);
        if (!_open.TryAdd(entry, operation)) throw new ArgumentException($"`{entry}` is already open", nameof(entry));
        _operations++;
        part.Invoked(operation, _now++);
    }

    /// <summary>Call this when an operation has completed, with its outcome and result in the entry.</summary>
    /// <param name="entry">The operation.</param>
    /// <returns>The violation, if there is one now; otherwise null.</returns>
    /// <exception cref="ArgumentException">The operation is not open, or the model does not support its result.</exception>
    public CheckResult? Completed(HistoryEntry entry)
    {
        ArgumentNullException.ThrowIfNull(entry);
        if (Violation is not null) return Violation;
        if (!_open.Remove(entry, out var operation)) throw new ArgumentException($"`{entry}` is not open", nameof(entry));
        return Violation = _parts[operation.Part].Completed(operation, _now++);
    }

    /// <summary>Gets the verdict for all operations so far.</summary>
    /// <returns>Broken with the first violation; undecided if a part exceeded the limits; otherwise held.</returns>
    public CheckResult Conclude()
    {
        for (var i = 0; i < _parts.Count && Violation is null; i++) Violation = _parts[i].LookAhead();
        if (Violation is not null) return Violation;
        return _parts.Find(static part => part.Trouble is not null) is { } lost
            ? new CheckResult(Verdict.Undecided, lost.Trouble!)
            : new CheckResult(
                Verdict.Held,
                $"{Figures.Count(_operations, "operation")} in {Figures.Count(_parts.Count, "part")} are linearizable");
    }

    private OnlinePart<TState> PartOf(Operation operation)
    {
        var name = model.PartOf(operation);
        if (name is null) return _whole ??= NewPart(null);
        if (!_byName.TryGetValue(name, out var part)) _byName.Add(name, part = NewPart(name));
        return part;
    }

    private OnlinePart<TState> NewPart(string? name)
    {
        var part = new OnlinePart<TState>(_parts.Count, model, model.NameOfPart(name), _limits);
        _parts.Add(part);
        return part;
    }
}
