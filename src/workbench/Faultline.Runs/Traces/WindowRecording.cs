using Faultline.Simulation.Tracing;
using Faultline.Simulation.Worlds;

namespace Faultline.Workbench.Traces;

/// <summary>Keeps the steps of a few stretches of a run, and when hosts were down in all of it.</summary>
internal sealed class WindowRecording : WorldObserver
{
    private readonly Recording[] _recordings;

    /// <summary>A recording that has not begun.</summary>
    /// <param name="stretches">The stretches to keep, in order of time.</param>
    /// <param name="maxSteps">The most steps kept of each stretch.</param>
    public WindowRecording(IReadOnlyList<Stretch> stretches, int maxSteps) =>
        _recordings = [.. stretches.Select(stretch => new Recording(stretch.From, stretch.Until, maxSteps))];

    public override bool WantsTrace => true;

    /// <summary>The recordings of all time spans.</summary>
    public IReadOnlyList<Recording> Recordings => _recordings;

    public OutageRecording Outages { get; } = new();

    public override void OnTrace(in TraceEntry entry)
    {
        foreach (var recording in _recordings) recording.OnTrace(entry);
        Outages.Add(entry);
    }
}
