using Faultline.Simulation.Tracing;
using Faultline.Workbench.Orders;

namespace Faultline.Workbench.Traces;

/// <summary>Creates a trace from the recording: its items, and the users' operations with everything that belongs to each.</summary>
internal sealed class RunTraceBuilder
{
    private readonly TracedRun _run;
    private readonly DecisiveWindow _window;
    private readonly WindowRecording _recording;
    private readonly NearestSteps _steps;
    private readonly TraceLines _lines;

    public RunTraceBuilder(TracedRun run, DecisiveWindow window, WindowRecording recording)
    {
        (_run, _recording) = (run, recording);
        _steps = new NearestSteps(window, recording, RunTrace.MostSteps);
        _window = window with { Stretches = _steps.Stretches };
        _lines = new TraceLines(run, window);
    }

    public RunTrace Build()
    {
        var items = new TraceItems(_lines.Of, static entry => (TraceWords.Name(entry), Text(entry)));
        var operations = new TracedOperations(_run, _window, _lines);
        foreach (var entry in _steps.Kept)
        {
            items.Add(entry);
            operations.Add(entry);
        }

        var clocks = new HostClocks(_run.Setup.Plan);
        var order = items.Order();
        var places = new int[order.Length];
        foreach (var (place, item) in order.Index()) places[item] = place;
        return new RunTrace
        {
            Window = _window,
            Lines = _lines.Names,
            ClientsLeftOut = _lines.ClientsLeftOut,
            Outages = _recording.Outages.Within(new Stretch(_window.Stretches[0].From, _window.Stretches[^1].Until), _lines.Of),
            Items = [.. order.Select(item => WithClocks(items.Items[item], clocks))],
            Operations = operations.Build(items, places),
            Gaps = _steps.Gaps,
            StepsLeftOut = _steps.LeftOut,
        };
    }

    /// <summary>Marks a message that arrived before it was sent, by the wall clocks of its hosts.</summary>
    private TraceItem WithClocks(TraceItem item, HostClocks clocks)
    {
        if (item.Kind != TraceItemKind.Message || item.Line == item.Peer) return item;
        var early = clocks.Read(_lines.IdOf(item.Line), item.Start) - clocks.Read(_lines.IdOf(item.Peer), item.End);
        return early <= TimeSpan.Zero ? item : item with
        {
            IsBackwards = true,
            Text = $"{item.Text}\nby the clocks of its hosts, it arrived {Duration.Format(early)} before it was sent",
        };
    }

    /// <summary>The text of a step. For a message, the line already shows the sender.</summary>
    private static string Text(in TraceEntry entry) => entry.Kind switch
    {
        TraceKind.Sent or TraceKind.Lost or TraceKind.Arrived or TraceKind.Missed => TraceWords.What(entry),
        TraceKind.DiskDone => $"{entry.Host}'s disk: {TraceWords.Of((StorageCompletion)entry.What!)}",
        _ => TraceWords.Of(entry),
    };
}
