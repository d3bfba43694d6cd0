using Faultline.Simulation.Tracing;
using Faultline.Workbench.Orders;

namespace Faultline.Workbench.Traces;

/// <summary>Creates a trace from the recording: its items, and the users' operations with everything that belongs to each.</summary>
internal static class RunTraceBuilder
{
    public static RunTrace Build(TracedRun run, DecisiveWindow window, WindowRecording recording)
    {
        var steps = new NearestSteps(window, recording, RunTrace.MaxSteps);
        var lines = new TraceLines(run, window);
        window = window with { Stretches = steps.Stretches };
        var items = new TraceItems(lines.Of, static entry => (TraceWords.Name(entry), Text(entry)));
        var operations = new TracedOperations(run, window, lines);
        foreach (var entry in steps.Kept)
        {
            items.Add(entry);
            operations.Add(entry);
        }

        var clocks = new HostClocks(run.Setup.Plan);
        var order = items.Order();
        var places = new int[order.Length];
        foreach (var (place, item) in order.Index()) places[item] = place;
        return new RunTrace
        {
            Window = window,
            Lines = [.. lines.Names.Select(run.Setup.Naming.Rename)],
            ClientsLeftOut = lines.ClientsLeftOut,
            Outages = recording.Outages.Within(new Stretch(window.Stretches[0].From, window.Stretches[^1].Until), lines.Of),
            Items = [.. order.Select(item => WithClocks(items.Items[item], lines, clocks))],
            Operations = operations.Build(items, places),
            Gaps = steps.Gaps,
            StepsLeftOut = steps.LeftOut,
        };
    }

    /// <summary>Marks a message that arrived before it was sent, by the wall clocks of its hosts.</summary>
    private static TraceItem WithClocks(TraceItem item, TraceLines lines, HostClocks clocks)
    {
        if (item.Kind != TraceItemKind.Message || item.Line == item.Peer) return item;
        var early = clocks.Read(lines.IdOf(item.Line), item.Start) - clocks.Read(lines.IdOf(item.Peer), item.End);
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
