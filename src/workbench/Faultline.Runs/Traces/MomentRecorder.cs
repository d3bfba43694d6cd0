using Faultline.Simulation.Tracing;
using Faultline.Workbench.Stepping;

namespace Faultline.Workbench.Traces;

/// <summary>Records the steps around any moment of a run. The run need not be completed.</summary>
public static class MomentRecorder
{
    private const int EventsBefore = 1_500;
    private const int EventsAfter = 500;

    /// <summary>The most events before an operation's completion. An operation can take very long.</summary>
    private const int MaxEventsBefore = 8_000;

    /// <summary>Records the steps around a time.</summary>
    /// <param name="stepper">The run. Afterwards, it is at the end of the recorded part.</param>
    /// <param name="time">The time.</param>
    /// <param name="operation">
    /// The history index of an operation that completed then, and its invocation, to be shown with all that led to it; null for none.
    /// </param>
    /// <param name="cancellation">Cancels the recording.</param>
    /// <returns>The trace.</returns>
    public static RunTrace Record(Stepper stepper, TimeSpan time, HistoryMoment? operation, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(stepper);
        stepper.GoTo(time, cancellation);
        var position = stepper.Position;
        if (operation is { } invoked) stepper.GoTo(invoked.Time, cancellation);
        var (first, last) = (Math.Max(0, position - MaxEventsBefore), Math.Max(0, position - EventsBefore));
        stepper.GoTo(Math.Clamp(stepper.Position, first, last), cancellation);
        var until = position + EventsAfter;
        var from = stepper.Now;
        var recording = new WindowRecording([new Stretch(from, TimeSpan.MaxValue)], RunTrace.MaxSteps);
        foreach (var host in stepper.Setup.Hosts.Nodes.Where(host => stepper.NodeOn(host) is null))
            recording.OnTrace(new TraceEntry(stepper.Position, from, TraceKind.Stopped, host, default, 0, null));
        while (stepper.Position < until && !cancellation.IsCancellationRequested && stepper.Forward())
            foreach (var entry in stepper.Last)
                recording.OnTrace(entry);
        cancellation.ThrowIfCancellationRequested();

        var history = stepper.History;
        var asked = history.Entries.FirstOrDefault(entry => entry.Invoked.Index == operation?.Index);
        var moment = asked is null
            ? new DecisiveMoment(time, time, Duration.Format(time))
            : new DecisiveMoment(asked.Invoked.Time, asked.HasEnded ? asked.Completed.Time : time, $"1 {asked.Operation}")
            {
                Operation = asked.Invoked.Index,
            };
        var window = new DecisiveWindow
        {
            Reason = $"around {(asked is null ? Duration.Format(time) : asked.Operation)}",
            Moments = [moment],
            Focus = moment,
            Stretches = [new Stretch(from, stepper.Now > time ? stepper.Now : time)],
        };
        HistoryEntry[] shown = asked is null ? [] : [asked];
        return RunTraceBuilder.Build(new TracedRun(stepper.Setup, history, [shown], stepper.Now), window, recording);
    }
}
