using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Shrinking;

/// <summary>The options for shrinking a run.</summary>
public sealed record ShrinkOptions
{
    /// <summary>The name of the guarantee that every candidate must break. Default: null, the first one that the run broke.</summary>
    public string? Promise { get; init; }

    /// <summary>The maximum number of candidates to try. Default: 20,000.</summary>
    public int Tries { get; init; } = 20_000;

    /// <summary>The time limit. The result depends on the machine only if this limit is reached. Default: 60 s.</summary>
    public TimeSpan TimeLimit { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>The number of candidates to run in parallel. The result does not depend on it. Default: one per core.</summary>
    public int Threads { get; init; } = Environment.ProcessorCount;

    /// <summary>
    /// Whether candidates of Linux programs go on from snapshots. The result does not depend on it. Default: true.
    /// </summary>
    public bool UsesSnapshots { get; init; } = true;

    /// <summary>Called with the progress after each round of candidates; null for none.</summary>
    public Action<ShrinkProgress>? Progress { get; init; }

    /// <summary>Cancels shrinking.</summary>
    public CancellationToken Cancellation { get; init; }

    /// <summary>Makes the timers of the <see cref="RunDeadline"/>.</summary>
    internal TimeProvider Timers { get; init; } = TimeProvider.System;

    /// <summary>Gets the time limit that suits a run: 60 s, or five minutes for programs, whose runs take seconds.</summary>
    /// <param name="settings">The settings of the run.</param>
    /// <returns>The time limit.</returns>
    public static TimeSpan TimeLimitOf(RunSettings settings) =>
        settings.HasPrograms ? TimeSpan.FromMinutes(5) : new ShrinkOptions().TimeLimit;
}

/// <summary>The progress of shrinking.</summary>
/// <param name="Pass">The current pass, such as <c>fewer operations</c>.</param>
/// <param name="Tries">The number of candidates so far.</param>
/// <param name="Faults">The remaining number of faults.</param>
/// <param name="Operations">The remaining number of operations.</param>
/// <param name="Clients">The remaining number of clients.</param>
/// <param name="Nodes">The remaining number of nodes.</param>
/// <param name="Duration">The remaining virtual duration.</param>
public readonly record struct ShrinkProgress(
    string Pass, int Tries, int Faults, int Operations, int Clients, int Nodes, TimeSpan Duration);

/// <summary>The reasons for which shrinking ends.</summary>
public enum ShrinkEnd
{
    /// <summary>Nothing more can be removed.</summary>
    Minimal,

    /// <summary>The maximum number of candidates was reached.</summary>
    OutOfTries,

    /// <summary>The time limit was reached.</summary>
    OutOfTime,
}
