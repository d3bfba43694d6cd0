using Faultline.Workbench.Runs;
using Faultline.Workbench.Stepping;

namespace Faultline.Workbench.Stages;

/// <summary>Plays a run part by part, for animation. The parts are the same at every playback.</summary>
/// <remarks>Not thread-safe.</remarks>
/// <param name="setup">The run.</param>
/// <param name="moments">Moments of the run that others use as well; null for its own.</param>
public sealed class StageFeed(RunSetup setup, RunMoments? moments = null)
{
    /// <summary>A message that takes longer is shown as one that stays in transit.</summary>
    private static readonly TimeSpan MaxFlight = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan Glance = TimeSpan.FromMilliseconds(1);

    private readonly TimeSpan _piece = TimeSpan.FromTicks(Math.Max(1, setup.Settings.Duration.Ticks / 400));

    private readonly RunMoments _moments = moments ?? new RunMoments(setup);

    private RunScene _run = null!;
    private StageRecorder? _recorder;

    /// <summary>The end of the last part.</summary>
    public TimeSpan Position { get; private set; }

    /// <summary>Gets the next part of the run, or one from anywhere else in it.</summary>
    /// <param name="from">The start of the part.</param>
    /// <param name="until">The end of the part, exclusive.</param>
    /// <param name="maxMessages">The maximum number of messages. If there are more, a regular sample of them is given.</param>
    /// <returns>The part; it ends earlier if the run does.</returns>
    public StageFrames Next(TimeSpan from, TimeSpan until, int maxMessages)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(from.Ticks, nameof(from));
        ArgumentOutOfRangeException.ThrowIfLessThan(until, from);
        var recorder = _recorder is { } current && from >= Position
            ? _moments.Before(from, after: _run.Events) is { } nearer ? Enter(nearer) : current
            : Enter(_moments.Before(from)!);
        var end = setup.Settings.Duration;
        if (from > Position)
        {
            recorder.KeepsMessages = false;
            RunUntil(from < end ? from : end);
            recorder.Skip(from);
        }

        recorder.KeepsMessages = maxMessages > 0;
        RunUntil(until < end ? until : end);

        // Messages are drawn on their whole way, so the world runs ahead until those of this part have arrived.
        var limit = until + MaxFlight;
        while (_run.Now < limit && _run.Now < end && IsRunning && recorder.HasOpen(until)) _run.RunUntil(_run.Now + Glance);
        Position = until;
        return recorder.Take(from, until, maxMessages) with
        {
            IsLast = until >= end || !IsRunning,
            Error = _run.Finding is { } finding ? $"{finding.Node} failed: {finding.Message}" : null,
        };
    }

    private bool IsRunning => _run is { Finding: null, IsStopped: false };

    /// <summary>Runs in short pieces, and leaves moments to come back to.</summary>
    private void RunUntil(TimeSpan time)
    {
        while (IsRunning && _run.Now < time)
        {
            _run.RunUntil(_run.Now + _piece < time ? _run.Now + _piece : time);
            _moments.Keep(_run);
        }
    }

    private StageRecorder Enter(RunScene run)
    {
        _run = run;
        _recorder = new StageRecorder(run, setup);
        _run.Observe(_recorder);
        Position = _run.Now;
        return _recorder;
    }
}
