using Faultline.Clocks;
using Faultline.Simulation.Tracing;
using Faultline.Simulation.Worlds;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Orders;

/// <summary>Records which event of a run happened before which, with the times of each kind of clock.</summary>
/// <remarks>
/// An event is a step of a host: it handles a message, a timer, a disk request or a user's request. It knows all earlier events of its
/// host, and those that the sender of its message knew.
/// </remarks>
internal sealed class EventOrder(HostClocks clocks, TraceWindow window) : WorldObserver
{
    /// <summary>The maximum number of entries, which take up to a gigabyte of memory.</summary>
    private const long MaxEntries = 200_000_000;

    private readonly Dictionary<NodeId, Line> _lines = [];
    private readonly Dictionary<long, Step> _sent = [];
    private long _entries;

    public override bool WantsTrace => true;

    /// <summary>The first event whose direct cause has a later time by the wall clocks; null if there is none.</summary>
    public WrongOrder? First { get; private set; }

    /// <summary>The hosts in the order of their first events, with their steps.</summary>
    public IReadOnlyList<Line> Lines => [.. _lines.Values];

    /// <summary>The maximum time by which a hybrid clock was ahead of its host's wall clock.</summary>
    public TimeSpan HybridLead { get; private set; }

    public override void OnTrace(in TraceEntry entry)
    {
        if (entry.Time < window.From || entry.Time > window.Until || entry.Host.IsNone) return;
        switch (entry.Kind)
        {
            case TraceKind.Arrived:
                // A copy of a message has the same cause as the first one.
                Take(entry, _sent.GetValueOrDefault(entry.Number));
                break;
            case TraceKind.Timer or TraceKind.DiskDone or TraceKind.Requested or TraceKind.Started:
                Take(entry, null);
                break;
            case TraceKind.Sent:
                _sent[entry.Number] = Take(entry, null);
                break;
        }
    }

    private Step Take(in TraceEntry entry, Step? cause)
    {
        if (!_lines.TryGetValue(entry.Host, out var line)) _lines.Add(entry.Host, line = new Line(entry.Host, _lines.Count));
        if (line.Steps.Count > 0 && line.Steps[^1].Event == entry.Event) return line.Steps[^1];
        var wall = clocks.Read(entry.Host, entry.Time);
        var before = line.Steps.Count > 0 ? line.Steps[^1] : null;

        // Vector clocks: how many events of each host came before.
        var known = new int[_lines.Count];
        foreach (var earlier in (Step?[])[before, cause])
            for (var i = 0; i < (earlier?.Known.Length ?? 0); i++)
                known[i] = Math.Max(known[i], earlier!.Known[i]);
        known[line.Place]++;
        if ((_entries += known.Length) > MaxEntries)
            throw new BadInputException("the run has too many events to compare: give a part of it with --from and --until");

        line.Time.Now = wall;
        var step = new Step(
            line, entry.Event, entry.Time, wall, known,
            cause is null ? line.Lamport.Now() : line.Lamport.Observe(cause.Lamport),
            cause is null ? line.Hybrid.Now() : line.Hybrid.Observe(cause.Hybrid));
        line.Steps.Add(step);
        if (step.Hybrid.Time - wall is var lead && lead > HybridLead) HybridLead = lead;
        if (First is null)
        {
            if (before?.Wall > wall) First = new WrongOrder(before, step, null);
            else if (cause?.Wall > wall) First = new WrongOrder(cause, step, TraceWords.Name(entry));
        }

        return step;
    }

    /// <summary>A host with its clocks.</summary>
    internal sealed class Line(NodeId host, int place)
    {
        public NodeId Host => host;

        public int Place => place;

        public WallTime Time { get; } = new();

        public LamportClock Lamport { get; } = new(host.Number);

        public HybridLogicalClock Hybrid => field ??= new HybridLogicalClock(Time, new() { MaximumOffset = Timeout.InfiniteTimeSpan });

        public List<Step> Steps { get; } = [];
    }

    /// <summary>An event.</summary>
    /// <param name="Line">Its host.</param>
    /// <param name="Event">Its number in the trace.</param>
    /// <param name="Time">The true time.</param>
    /// <param name="Wall">The wall clock of its host.</param>
    /// <param name="Known">The vector clock.</param>
    /// <param name="Lamport">The Lamport clock.</param>
    /// <param name="Hybrid">The hybrid logical clock.</param>
    internal sealed record Step(
        Line Line, long Event, TimeSpan Time, DateTimeOffset Wall, int[] Known, LamportTimestamp Lamport, HybridTimestamp Hybrid);

    /// <summary>The wall clock of a host, for a clock that wants a <see cref="TimeProvider"/>.</summary>
    internal sealed class WallTime : TimeProvider
    {
        public DateTimeOffset Now { get; set; }

        public override DateTimeOffset GetUtcNow() => Now;

        public override long GetTimestamp() => Now.UtcTicks;
    }
}

/// <summary>An event and its direct cause, which is later by the wall clocks.</summary>
/// <param name="Cause">The cause.</param>
/// <param name="Effect">The event.</param>
/// <param name="Message">The message that the cause sent; null if both are events of one host.</param>
internal sealed record WrongOrder(EventOrder.Step Cause, EventOrder.Step Effect, string? Message);
