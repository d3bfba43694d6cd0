using Faultline.Model.Operations;
using Faultline.Simulation.Tracing;

namespace Faultline.Workbench.Traces;

/// <summary>The users' operations within a window, with everything that belongs to each.</summary>
internal sealed class TracedOperations
{
    /// <summary>A longer chain from an answer back to its request is cut off.</summary>
    private const int MaxChainLength = 1_000;

    private readonly TracedRun _run;
    private readonly DecisiveWindow _window;
    private readonly TraceLines _lines;
    private readonly TimeSpan _end;
    private readonly Dictionary<long, int> _numbers = [];
    private readonly List<HistoryEntry> _entries;

    /// <summary>The event in which each operation was answered; -1 if that is unknown.</summary>
    private readonly long[] _answers;

    private readonly Dictionary<long, int> _requests = [];

    public TracedOperations(TracedRun run, DecisiveWindow window, TraceLines lines)
    {
        (_run, _window, _lines, _end) = (run, window, lines, window.Stretches[^1].Until);
        foreach (var proof in run.Proofs)
            foreach (var (place, entry) in proof.Index())
                _numbers.TryAdd(entry.Invoked.Index, place + 1);
        var decisive = window.Moments.Where(static moment => moment.Operation is not null)
            .Select(static moment => moment.Operation!.Value).ToHashSet();
        _entries =
        [
            .. run.History.Entries
                .Where(entry => decisive.Contains(entry.Invoked.Index) || IsWithin(entry))
                .OrderByDescending(entry => decisive.Contains(entry.Invoked.Index))
                .ThenBy(entry => DecisiveMoments.Distance(window.Focus, entry.Invoked.Time))
                .Take(RunTrace.MaxOperations)
                .OrderBy(static entry => entry.Invoked),
        ];
        _answers = new long[_entries.Count];
        Array.Fill(_answers, -1);
    }

    /// <summary>Learns from a step which operation a request is, and when it was answered.</summary>
    public void Add(in TraceEntry entry)
    {
        if (entry.Kind == TraceKind.Requested)
        {
            var operation = FindOpen(entry);
            if (operation >= 0) _requests[entry.Number] = operation;
        }
        else if (entry.Kind == TraceKind.Answered && _requests.Remove(entry.Number, out var operation))
        {
            _answers[operation] = entry.Event;
        }
    }

    public IReadOnlyList<TracedOperation> Build(TraceItems items, int[] places)
    {
        var ofLine = items.Items.Index().Where(static item => item.Item.IsMessage)
            .SelectMany(static item => new[] { (item.Item.Line, item), (Line: item.Item.Peer, item) })
            .ToLookup(static end => end.Line, static end => end.item);
        return
        [
            .. _entries.Select((entry, place) =>
            {
                var line = _lines.OfProcess(entry.Process);
                var belonging = new SortedSet<int>();
                foreach (var (number, item) in ofLine[line])
                    if (item.Start >= entry.Invoked.Time && item.End <= entry.Completed.Time)
                        belonging.Add(places[number]);
                foreach (var number in Chain(_answers[place], entry, items)) belonging.Add(places[number]);
                var end = entry.HasEnded ? entry.Completed.Time : _run.End;
                return new TracedOperation(
                    line, entry.Invoked.Index, _numbers.GetValueOrDefault(entry.Invoked.Index), entry.Invoked.Time, end,
                    entry.HasEnded ? entry.Outcome : OperationOutcome.Info, $"{entry.Operation} → {entry.Answer}", [.. belonging]);
            }),
        ];
    }

    /// <summary>The events from an answer back to its request, through the messages and disk requests that caused them.</summary>
    private static IEnumerable<int> Chain(long answer, HistoryEntry entry, TraceItems items)
    {
        var happened = answer;
        for (var length = 0; length < MaxChainLength && items.Causes.TryGetValue(happened, out var item); length++)
        {
            if (items.Items[item].Start < entry.Invoked.Time) yield break;
            yield return item;
            happened = items.Items[item].Event;
        }
    }

    /// <summary>Most operations of a long run fail the first test.</summary>
    private bool IsWithin(HistoryEntry entry) =>
        entry.Invoked.Time <= _end && _lines.OfProcess(entry.Process) >= 0 && Overlaps(entry);

    private bool Overlaps(HistoryEntry entry) =>
        _window.Stretches.Any(stretch => entry.Invoked.Time <= stretch.Until && entry.Completed.Time >= stretch.From);

    /// <summary>The operation that a request is: asked by one of the host's users, open now, the same words; -1 for none.</summary>
    private int FindOpen(in TraceEntry request)
    {
        for (var place = _entries.Count - 1; place >= 0; place--)
        {
            var entry = _entries[place];
            if (entry.Invoked.Time > request.Time || entry.Completed.Time < request.Time || _requests.ContainsValue(place)) continue;
            if (IsAskedOf(entry, request) && entry.Operation.Equals(request.What)) return place;
        }

        return -1;
    }

    private bool IsAskedOf(HistoryEntry entry, in TraceEntry request)
    {
        if (request.Host.IsClient) return _lines.OfProcess(entry.Process) == _lines.Of(request.Host);
        var client = entry.Process % _run.Setup.Cluster.Clients.Count;
        return _run.Setup.Cluster.Nodes[client % _run.Setup.Cluster.Nodes.Count] == request.Host;
    }
}
