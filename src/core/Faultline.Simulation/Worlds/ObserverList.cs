using Faultline.Model.Operations;
using Faultline.Simulation.Tracing;

namespace Faultline.Simulation.Worlds;

/// <summary>The observers of a world.</summary>
internal sealed class ObserverList(EventQueue events, Trace trace)
{
    private WorldObserver[] _all = [];

    /// <summary>The observers of each kind of step.</summary>
    private readonly WorldObserver[][] _tracers = [.. Enum.GetValues<TraceKind>().Select(static _ => Array.Empty<WorldObserver>())];

    public IReadOnlyList<WorldObserver> All => _all;

    /// <summary>Gets the node that has become leader last; none before the first election.</summary>
    public NodeId Leader { get; private set; }

    /// <summary>
    /// Gets or sets what turns each step into those that observers get; null to leave them as they are.
    /// </summary>
    public Action<TraceEntry>? Translator { get; set; }

    /// <summary>Whether any observer wants steps of a kind. If none does, nothing is prepared for <see cref="Tell"/>.</summary>
    public bool Want(TraceKind kind) => _tracers[(int)kind].Length > 0;

    public void Add(WorldObserver observer)
    {
        _all = [.. _all, observer];
        if (observer.WantsTrace) AddTracer(observer);
    }

    /// <summary>Forgets an observer.</summary>
    public void Remove(WorldObserver observer)
    {
        _all = [.. _all.Where(other => other != observer)];
        RemoveTracer(observer);
    }

    /// <summary>Adds one that only wants to know steps, until it is removed.</summary>
    public void AddTracer(WorldObserver tracer)
    {
        for (var kind = 0; kind < _tracers.Length; kind++)
            if (tracer.Wants((TraceKind)kind))
                _tracers[kind] = [.. _tracers[kind], tracer];
    }

    public void RemoveTracer(WorldObserver tracer)
    {
        for (var kind = 0; kind < _tracers.Length; kind++)
            if (_tracers[kind].Contains(tracer))
                _tracers[kind] = [.. _tracers[kind].Where(other => other != tracer)];
    }

    /// <summary>Notifies observers that subscribe to every step.</summary>
    public void Tell(TraceKind kind, NodeId host, NodeId peer = default, long number = 0, object? what = null)
    {
        if (Want(kind)) TellTracers(kind, host, peer, number, what);
    }

    /// <summary>Gives a step to the observers that want it, past the <see cref="Translator"/>.</summary>
    public void Show(in TraceEntry entry)
    {
        foreach (var tracer in _tracers[(int)entry.Kind]) tracer.OnTrace(entry);
    }

    /// <summary>Reports a step that a host takes by itself. For a twin, only messages are reported.</summary>
    public void TellOfStep(TraceKind kind, Host host, long number = 0, object? what = null)
    {
        if (!host.IsTwin) Tell(kind, host.Id, number: number, what: what);
    }

    /// <summary>A separate method, so that the code that runs for every step is short enough to be inlined.</summary>
    private void TellTracers(TraceKind kind, NodeId host, NodeId peer, long number, object? what)
    {
        var entry = new TraceEntry(trace.Events, new TimeSpan(events.Now), kind, host, peer, number, what);
        if (Translator is { } translate) translate(entry);
        else Show(entry);
    }

    public void Said(NodeId node, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind == NodeEventKind.BecameLeader) Leader = node;
        foreach (var observer in _all) observer.OnNodeEvent(new TimeSpan(events.Now), node, nodeEvent);
    }

    public void Completed(long request, OperationOutcome outcome, OperationResult? result, string? reason)
    {
        foreach (var observer in _all) observer.OnCompleted(request, outcome, result, reason);
    }

    public void Down(NodeId node, Outage outage)
    {
        foreach (var observer in _all) observer.OnOutage(node, outage);
    }
}
