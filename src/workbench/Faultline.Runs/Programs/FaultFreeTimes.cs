using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Programs;

/// <summary>The times without drawn faults that programs need, whichever kinds the user chooses. A profile can have its own.</summary>
/// <param name="Calm">The time to start.</param>
/// <param name="Quiet">The time to recover at the end of a run.</param>
internal sealed record FaultFreeTimes(TimeSpan Calm, TimeSpan Quiet)
{
    /// <summary>Gets the quiet time of a run. A short run keeps a third of its time after the start for faults and operations.</summary>
    public TimeSpan QuietIn(RunSettings run)
    {
        var usual = run.Profile?.Quiet ?? new TimeSpan(Math.Clamp((run.Duration - Calm).Ticks * 2 / 3, 0, Quiet.Ticks));
        return run.Duration - run.QuietFrom is { } longer && longer > usual ? longer : usual;
    }

    /// <summary>Gets the time at which the quiet time of a run begins.</summary>
    public TimeSpan EndIn(RunSettings run) => run.Duration - QuietIn(run);
}
