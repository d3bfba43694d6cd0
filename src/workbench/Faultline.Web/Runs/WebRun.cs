using Faultline.Checking.Verdicts;
using Faultline.Workbench.Mining;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Snapshots;
using Faultline.Workbench.Stages;
using Faultline.Workbench.Stepping;
using Faultline.Workbench.Traces;

namespace Faultline.Web.Runs;

/// <summary>
/// A run that a user watches: it is played in parts, can be inspected at any moment, and runs to its end in the background.
/// </summary>
internal sealed class WebRun : IDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly SemaphoreSlim _stage = new(1);
    private readonly SemaphoreSlim _inside = new(1);
    private readonly SnapshotStore _snapshots;
    private readonly RunMoments _moments;
    private readonly StageFeed _feed;
    private readonly Lazy<Stepper> _stepper;
    private readonly Lazy<Task<CompletedRun>> _outcome;
    private readonly Lazy<Task<BlockHistory>> _blocks;

    public WebRun(RunSetup setup, SnapshotStore snapshots)
    {
        (Setup, _snapshots) = (setup, snapshots);
        _moments = new RunMoments(setup);
        _feed = new StageFeed(setup, _moments);
        _stepper = new Lazy<Stepper>(() => new Stepper(setup, _moments));
        _outcome = new Lazy<Task<CompletedRun>>(() => Task.Run(Complete, _stop.Token));
        _blocks = new Lazy<Task<BlockHistory>>(() => Task.Run(() => BlockHistory.From(setup, _stop.Token), _stop.Token));
    }

    public RunSetup Setup { get; }

    /// <summary>The result of the whole run, with its decisive moments. It is computed on first use.</summary>
    public Task<CompletedRun> Outcome => _outcome.Value;

    /// <summary>The blocks that its nodes mine. It fails for a system without blocks.</summary>
    public Task<BlockHistory> Blocks => _blocks.Value;

    /// <summary>The completed part of the run, from 0 to 1.</summary>
    public double Progress { get; private set; }

    /// <summary>Plays a part of the run.</summary>
    public Task<StageFrames> PlayAsync(TimeSpan from, TimeSpan until, int maxMessages, CancellationToken cancellation) =>
        AloneAsync(_stage, () => _feed.Next(from, until, maxMessages), cancellation);

    /// <summary>Looks into the run just before the first event at a time.</summary>
    public Task<T> LookAsync<T>(TimeSpan time, Func<Stepper, T> look, CancellationToken cancellation) => AloneAsync(_inside, () =>
    {
        _stepper.Value.GoTo(time, cancellation);
        return look(_stepper.Value);
    }, cancellation);

    public void Dispose()
    {
        _stop.Cancel();
        _stop.Dispose();
    }

    private async Task<T> AloneAsync<T>(SemaphoreSlim turn, Func<T> work, CancellationToken cancellation)
    {
        // Programs cannot be played in parts: they run once, and the page shows the recording.
        if (Setup.HasPrograms) await Outcome.WaitAsync(cancellation).ConfigureAwait(false);
        await turn.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            return await Task.Run(work, cancellation).ConfigureAwait(false);
        }
        finally
        {
            turn.Release();
        }
    }

    private CompletedRun Complete()
    {
        var options = new RunOptions
        {
            KeepFingerprints = true,
            Moments = _moments,
            Snapshots = _snapshots,
            Progress = progress => Progress = progress.Virtual / progress.Duration,
            Cancellation = _stop.Token,
        };
        var run = Runner.Run(Setup, options);
        if (run.Report.Verdict == Verdict.Broken) run = _snapshots.Confirm(run, Setup, options);
        return TraceRecorder.Explain(run, new RunOptions { Cancellation = _stop.Token });
    }
}
