using Faultline.Model.Operations;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Tracing;
using Faultline.Simulation.Worlds;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Stepping;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Stages;

/// <summary>Converts the steps of a world to the data that a stage shows. It begins where the run is.</summary>
internal sealed class StageRecorder(RunScene run, RunSetup setup) : WorldObserver
{
    /// <summary>The number of operations over which the service is measured.</summary>
    private const int MaxLatest = 100;

    private readonly IReadOnlyList<NodeId> _users = setup.UserHosts;
    private readonly OrderedDictionary<NodeId, StageHost> _hosts =
        new(setup.Hosts.Nodes.Concat(setup.Hosts.Clients).Select(host => KeyValuePair.Create(host, run.HostOf(host))));
    private readonly Dictionary<long, StageMessage> _open = [];
    private readonly List<StageMessage> _messages = [];
    private readonly Queue<StageChange> _changes = new();
    private readonly List<HistoryEntry> _asked = [];
    private readonly Queue<HistoryEntry> _latest = new();
    private int _known;

    /// <summary>Whether messages are kept; without, only the state of the hosts is followed.</summary>
    public bool KeepsMessages { get; set; } = true;

    public override bool WantsTrace => true;

    public override void OnTrace(in TraceEntry entry)
    {
        switch (entry.Kind)
        {
            case TraceKind.Sent when KeepsMessages:
                _open[entry.Number] = new StageMessage(entry.Time, null, entry.Host, entry.Peer, TraceWords.Name(entry), IsLost: false);
                break;
            case TraceKind.Arrived or TraceKind.Missed or TraceKind.Lost when _open.Remove(entry.Number, out var message):
                _messages.Add(message with { Arrived = entry.Time, IsLost = entry.Kind != TraceKind.Arrived });
                break;
            case TraceKind.Started:
                Change(entry, StageChangeKind.Up, TraceWords.Of(entry));
                break;
            case TraceKind.Stopped:
                Change(entry, StageChangeKind.Down, TraceWords.Of(entry));
                break;
            case TraceKind.Said:
                Said(entry, (NodeEvent)entry.What!);
                break;
            case TraceKind.FaultBegan or TraceKind.FaultHealed:
                var fault = (Fault)entry.What!;
                var kind = entry.Kind == TraceKind.FaultBegan ? StageChangeKind.FaultBegins : StageChangeKind.FaultHeals;
                Change(entry, kind, $"{fault.Kind} {fault.Where}");
                break;
        }
    }

    /// <summary>Whether a message that was sent before a time is still on its way.</summary>
    public bool HasOpen(TimeSpan before) => _open.Values.Any(message => message.Sent < before);

    /// <summary>Follows the hosts up to a time, and discards everything else that was recorded before it.</summary>
    public void Skip(TimeSpan time) => Take(time, time, maxMessages: 0);

    /// <summary>Takes everything that was recorded before a time.</summary>
    public StageFrames Take(TimeSpan from, TimeSpan until, int maxMessages)
    {
        StageHost[] hosts = [.. _hosts.Values];
        var changes = new List<StageChange>();
        while (_changes.TryPeek(out var change) && change.Time < until)
        {
            Apply(_changes.Dequeue());
            changes.Add(change);
        }

        var messages = _messages.Concat(_open.Values).Where(message => message.Sent < until)
            .OrderBy(static message => message.Sent).ToList();
        _messages.RemoveAll(message => message.Sent < until);
        foreach (var number in _open.Where(open => open.Value.Sent < until).Select(static open => open.Key).ToArray()) _open.Remove(number);
        var every = maxMessages > 0 ? (messages.Count + maxMessages - 1) / maxMessages : 1;
        var shown = every > 1 ? [.. messages.Where((_, place) => place % every == 0)] : messages;
        return new StageFrames(from, until, hosts)
        {
            Messages = shown,
            MessagesLeftOut = messages.Count - shown.Count,
            Changes = changes,
            Operations = [.. CompletedBefore(until).Where(entry => entry.Completed.Time >= from).Select(OperationOf)],
            Service = ServiceAt(until),
        };
    }

    /// <summary>The operations that completed before a time, in order, once.</summary>
    private HistoryEntry[] CompletedBefore(TimeSpan time)
    {
        var entries = run.History.Entries;
        for (; _known < entries.Count; _known++) _asked.Add(entries[_known]);
        HistoryEntry[] completed = [.. _asked.Where(entry => entry.Completed.Time < time).OrderBy(static entry => entry.Completed)];
        _asked.RemoveAll(entry => entry.Completed.Time < time);
        foreach (var entry in completed)
        {
            _latest.Enqueue(entry);
            if (_latest.Count > MaxLatest) _latest.Dequeue();
        }

        return completed;
    }

    private StageService? ServiceAt(TimeSpan time)
    {
        if (_latest.Count == 0) return null;
        TimeSpan[] latencies = [.. _latest.Select(static entry => entry.Completed.Time - entry.Scheduled).Order()];
        return new StageService(
            _latest.Count / Math.Max(0.001, (time - _latest.Peek().Completed.Time).TotalSeconds),
            _latest.Count(static entry => entry.Outcome == OperationOutcome.Ok) / (double)_latest.Count,
            latencies[latencies.Length / 2],
            latencies[^1],
            _asked.Count(entry => entry.Invoked.Time <= time - TimeSpan.FromSeconds(1)));
    }

    private StageOperation OperationOf(HistoryEntry entry) =>
        new(entry.Invoked.Time, entry.Completed.Time, _users[entry.Process % _users.Count], entry.Outcome, entry.ToString())
        {
            Index = entry.Invoked.Index,
        };

    private void Said(in TraceEntry entry, in NodeEvent said)
    {
        var kind = said.Kind switch
        {
            NodeEventKind.BecameLeader => StageChangeKind.Leads,
            NodeEventKind.SteppedDown => StageChangeKind.Follows,
            NodeEventKind.Decided => StageChangeKind.Decides,
            _ => StageChangeKind.News,
        };
        if (kind is not StageChangeKind.News || said.IsNews)
            Change(entry, kind, kind == StageChangeKind.Decides ? "" : TraceWords.Of(said), said.Index);
    }

    private void Change(in TraceEntry entry, StageChangeKind kind, string text, long index = 0) =>
        _changes.Enqueue(new StageChange(entry.Time, kind, entry.Host, text, index));

    private void Apply(in StageChange change)
    {
        if (!_hosts.TryGetValue(change.Host, out var host)) return;
        _hosts[change.Host] = change.Kind switch
        {
            StageChangeKind.Up => host with { IsUp = true },
            StageChangeKind.Down => host with { IsUp = false, Leads = null },
            StageChangeKind.Leads => host with { Leads = change.Text },
            StageChangeKind.Follows => host with { Leads = null },
            StageChangeKind.Decides => host with { Index = Math.Max(host.Index, change.Index) },
            _ => host,
        };
    }
}
