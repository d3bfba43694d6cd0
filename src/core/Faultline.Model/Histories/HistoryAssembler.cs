using System.Globalization;
using Faultline.Model.Operations;

namespace Faultline.Model.Histories;

/// <summary>Builds a history from invocations and completions in the order of their arrival, and rejects impossible ones.</summary>
/// <remarks>
/// 1. Indices grow, and times do not run backwards.
/// 2. A process has one operation open at a time, and a completion belongs to it.
/// 3. A process whose operation has an unknown outcome is over.
/// </remarks>
public sealed class HistoryAssembler
{
    /// <summary>The reason of a read whose result is not in the history.</summary>
    internal const string Untold = "the history does not say what it read";

    /// <summary>The index of the first operation that may have been invoked at any time.</summary>
    private const long BeforeAll = -1L << 40;

    private readonly List<HistoryEntry> _entries = [];
    private readonly Dictionary<int, HistoryEntry> _open = [];
    private readonly Dictionary<int, int> _places = [];
    private readonly Dictionary<int, int> _over = [];
    private readonly List<HistoryEntry> _withoutInvocation = [];

    /// <summary>For transactions: when each process completed its latest operation, if the invocation is known.</summary>
    private readonly Dictionary<int, HistoryMoment> _ends = [];
    private readonly Dictionary<string, int> _numbers = new(StringComparer.Ordinal);
    private readonly Dictionary<int, string> _names = [];
    private TransactionColumns? _columns;
    private HistoryMoment _last = new(-1, TimeSpan.Zero);
    private int _lastLine;

    /// <summary>The number of operations.</summary>
    public int Count => (_columns?.Count ?? _entries.Count) + _withoutInvocation.Count;

    /// <summary>Stores further entries in columns: the history is still empty, and will contain only transactions.</summary>
    public void ExpectTransactions() => _columns = new TransactionColumns(_names);

    /// <summary>The number of a process that has a name: no recorder counts that far.</summary>
    public int NumberOf(string name)
    {
        if (_numbers.TryGetValue(name, out var number)) return number;
        number = int.MaxValue - _numbers.Count;
        _numbers.Add(name, number);
        _names.Add(number, name);
        return number;
    }

    /// <summary>Records an event, whether or not it belongs to the history.</summary>
    public HistoryMoment Pass(int line, long index, TimeSpan time)
    {
        if (index <= _last.Index)
        {
            throw new HistoryFormatException(
                line, $"index {index} does not follow index {_last.Index} in line {_lastLine}: put the lines in the order of events, "
                + "each with its own index");
        }

        if (time < _last.Time)
        {
            throw new HistoryFormatException(
                line, $"time {Seconds(time)} is before {Seconds(_last.Time)} of line {_lastLine}: put the lines in the order of time");
        }

        _lastLine = line;
        return _last = new HistoryMoment(index, time);
    }

    /// <summary>The open operation of a process; null if it has none.</summary>
    public HistoryEntry? OpenOf(int process) => _open.GetValueOrDefault(process);

    /// <summary>Adds the beginning of an operation.</summary>
    public void Invoke(int line, int process, HistoryMoment at, Operation operation, TimeSpan? scheduled = null)
    {
        if (_over.TryGetValue(process, out var end))
        {
            throw new HistoryFormatException(
                line, $"process {NameOf(process)} ended with an unknown outcome in line {end}: let its client go on as a new process");
        }

        var entry = new HistoryEntry
        {
            Process = process,
            ProcessName = _names.GetValueOrDefault(process)!,
            Operation = operation,
            Scheduled = scheduled ?? at.Time,
            Invoked = at,
            Line = line,
        };
        if (!_open.TryAdd(process, entry))
        {
            throw new HistoryFormatException(
                line, $"process {NameOf(process)} has an operation open already, since line {_open[process].Line}: complete it first, or "
                + "name another process");
        }

        if (_columns is null) _entries.Add(entry);
        else _places.Add(process, _columns.Begin(entry));
    }

    /// <summary>Adds the end of the operation that a process has begun.</summary>
    public void Complete(
        int line, int process, HistoryMoment at, OperationOutcome outcome, OperationResult? result, string? reason = null)
    {
        if (!_open.Remove(process, out var entry))
        {
            throw new HistoryFormatException(
                line, $"process {NameOf(process)} has no operation open: a completion needs an invocation of its process before it");
        }

        entry.Completed = at;
        entry.Outcome = outcome;
        entry.Result = result;
        entry.Reason = reason;

        if (_columns is not null)
        {
            _places.Remove(process, out var place);
            _columns.End(place, entry);
            _ends[process] = at;
        }

        // A process whose operation has an unknown outcome is over; its operation stays open.
        if (outcome == OperationOutcome.Info) _over.Add(process, line);
    }

    /// <summary>Ends a read whose result is not in the history; its process continues.</summary>
    public void CompleteUntold(int process, HistoryMoment at)
    {
        _open.Remove(process, out var entry);
        (entry!.Completed, entry.IsUntold, entry.Reason) = (at, true, Untold);
    }

    /// <summary>Adds a transaction of which only the completion is known.</summary>
    /// <remarks>
    /// It may have begun at any time, but after the previous operation of its process. So only the order within each process is certain. If
    /// the process is unknown, the transaction gets a process of its own. Indices of events must be even, to leave one free after each
    /// event.
    /// </remarks>
    public void Complete(
        int line, int? process, HistoryMoment at, Operation operation, OperationOutcome outcome, OperationResult? result,
        string? reason)
    {
        var owner = process ?? -1 - _withoutInvocation.Count;
        var invoked = new HistoryMoment(BeforeAll + _withoutInvocation.Count, TimeSpan.Zero);
        if (_ends.TryGetValue(owner, out var end))
        {
            invoked = end with { Index = end.Index + 1 };
            _ends[owner] = at;
        }

        _withoutInvocation.Add(new HistoryEntry
        {
            Process = owner,
            ProcessName = _names.GetValueOrDefault(owner)!,
            Operation = operation,
            Scheduled = invoked.Time,
            Invoked = invoked,
            Completed = at,
            Outcome = outcome,
            Result = result,
            Reason = reason,
            Line = line,
        });
        if (process is { } known && outcome == OperationOutcome.Info) _over.TryAdd(known, line);
    }

    /// <summary>Creates the history. Operations without a completion stay open.</summary>
    public History Build(bool hasRealTime = true)
    {
        if (_columns is not null)
        {
            foreach (var (process, place) in _places) _columns.End(place, _open[process]);
            if (_withoutInvocation.Count == 0) return new History(_columns) { HasRealTime = hasRealTime };
            _entries.AddRange(_withoutInvocation);
            _entries.AddRange(_columns);
            _entries.Sort(static (one, other) => one.Invoked.CompareTo(other.Invoked));
        }

        return new History(_entries) { HasRealTime = hasRealTime };
    }

    private string NameOf(int process) => _names.TryGetValue(process, out var name)
        ? Visible.Of(name)
        : process.ToString(CultureInfo.InvariantCulture);

    private static string Seconds(TimeSpan time) =>
        (time.Ticks / (decimal)TimeSpan.TicksPerSecond).ToString("0.#######", CultureInfo.InvariantCulture) + " s";
}
