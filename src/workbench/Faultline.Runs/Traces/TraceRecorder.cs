using Faultline.Simulation.Tracing;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Traces;

/// <summary>Records the decisive moments of runs.</summary>
public static class TraceRecorder
{
    /// <summary>Adds to a run's report what explains its result: the decisive moments, and the cause of a wrong answer.</summary>
    /// <param name="run">The completed run.</param>
    /// <param name="options">Progress and cancellation; other options are ignored.</param>
    /// <returns>The run with <see cref="RunReport.Trace"/> and <see cref="RunReport.Cause"/>.</returns>
    /// <exception cref="InvariantViolationException">The repeated run differs, which is a bug in determinism.</exception>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static CompletedRun Explain(CompletedRun run, RunOptions options) =>
        AddCause(Describe(run, options), options);

    /// <summary>Adds to a run's report the decisive moments, its log, and the facts of its programs.</summary>
    /// <inheritdoc cref="Explain" path="/param|/exception"/>
    /// <returns>The run with <see cref="RunReport.Trace"/>.</returns>
    public static CompletedRun Describe(CompletedRun run, RunOptions options)
    {
        ArgumentNullException.ThrowIfNull(run);
        ArgumentNullException.ThrowIfNull(options);
        var trace = Record(run, options);
        var focus = run.Report.Decision?.FindStep()?.Before.Time ?? trace.Window.Focus.From;
        var (log, facts) =
            (RunLog.Around(run, focus), run.Report.Programs ?? ProgramFacts.Of(run, options.Cancellation));
        return run with { Report = run.Report with { Trace = trace, Log = log, Programs = facts } };
    }

    /// <summary>Repeats a run with other faults, and adds the cause of its failure to its report.</summary>
    /// <inheritdoc cref="Explain" path="/param|/exception"/>
    /// <returns>The run with <see cref="RunReport.Cause"/>.</returns>
    public static CompletedRun AddCause(CompletedRun run, RunOptions options)
    {
        ArgumentNullException.ThrowIfNull(run);
        var cause = run.Report.IsReal ? null : run.Setup.Engine.FindCause(run, options);
        return AddDiskModel(run with { Report = run.Report with { Cause = cause } }, options);
    }

    /// <summary>Repeats a run with the disk models that promise more, and adds the first with which it fails.</summary>
    /// <inheritdoc cref="Explain" path="/param|/exception"/>
    /// <returns>The run with <see cref="RunReport.NeededDiskModel"/>.</returns>
    public static CompletedRun AddDiskModel(CompletedRun run, RunOptions options)
    {
        ArgumentNullException.ThrowIfNull(run);
        return run with { Report = run.Report with { NeededDiskModel = DiskCause.NeededModel(run, options) } };
    }

    /// <summary>Repeats a run until its decisive moments are over, and records them.</summary>
    /// <param name="run">The completed run.</param>
    /// <param name="options">Progress and cancellation; other options are ignored.</param>
    /// <returns>The trace.</returns>
    /// <exception cref="InvariantViolationException">The repeated run differs, which is a bug in determinism.</exception>
    public static RunTrace Record(CompletedRun run, RunOptions options)
    {
        var window = DecisiveMoments.Of(run.Report);
        var recording = new WindowRecording(window.Stretches, 20 * RunTrace.MaxSteps);
        if (run.Steps is { } steps)
        {
            foreach (var step in steps.Entries) recording.OnTrace(step);
            return RunTraceBuilder.Build(TracedRun.From(run), window, recording);
        }

        // Without fingerprints, only whole runs can be compared.
        var hasFingerprints = run.Fingerprints.Length > 0;
        var repeated = Runner.Watch(
            run.Setup,
            new RunOptions
            {
                Observer = recording,
                Expected = hasFingerprints ? run.Fingerprints : null,
                Progress = progress => options.Progress?.Invoke(progress with { Stage = "recording the decisive moments" }),
                Cancellation = options.Cancellation,
            },
            hasFingerprints ? window.Stretches[^1].Until : null);
        var hash = Runner.WordsOf(repeated.Hash);
        Invariant.Holds(hasFingerprints ? repeated.DivergedAt < 0 : hash == run.Report.TraceHash,
            $"the run was not repeated exactly: {(hasFingerprints
                ? $"its event {repeated.DivergedAt} differs"
                : $"its trace hash was {run.Report.TraceHash} and is now {hash}")}. This is a bug in the "
            + $"determinism of the simulator or of {run.Report.Settings.System}: please report it with this command: {run.Report.Command}");
        return RunTraceBuilder.Build(TracedRun.From(run), window, recording);
    }
}
