using Faultline.Workbench.Objectives;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Searches;

/// <summary>The options of a search for bugs.</summary>
public sealed record SearchOptions
{
    /// <summary>The time after which no run begins, and a very slow one is stopped. Default: 1 minute.</summary>
    public TimeSpan TimeLimit { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>The maximum number of runs. Default: unlimited.</summary>
    public int Runs { get; init; } = int.MaxValue;

    /// <summary>The seed of the search. Default: 1.</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>
    /// The number of runs at once. With one thread, the same seed, corpus and number of runs repeat the search exactly. Default: one per
    /// core.
    /// </summary>
    public int Threads { get; init; } = Environment.ProcessorCount;

    /// <summary>Whether to continue after a finding, and look for others. Default: false.</summary>
    public bool KeepGoing { get; init; }

    /// <summary>Objectives that every run must meet. A run that misses one is a finding too. Default: none.</summary>
    public ObjectiveChoice Objectives { get; init; } = ObjectiveChoice.None;

    /// <summary>
    /// The time within which a new leader must decide something while nothing fails. If it does not, and another leader replaces it, the
    /// run is a finding too. Default: null, leaders are not checked.
    /// </summary>
    public TimeSpan? LeaderDecidesWithin { get; init; }

    /// <summary>
    /// For Linux programs, the number of short futures of earlier moments that follow each run from nothing. They try
    /// more faults in the same time, and fewer options. Default: none.
    /// </summary>
    public int Futures { get; init; }

    /// <summary>Runs to begin with, such as the corpus of an earlier search. Default: none.</summary>
    public IReadOnlyList<Trial> Corpus { get; init; } = [];

    /// <summary>What the searches have spent that the <see cref="Corpus"/> comes from. Default: nothing.</summary>
    public SearchEffort Earlier { get; init; }

    /// <summary>Called after each run, one call at a time; null for none.</summary>
    public Action<SearchProgress>? Progress { get; init; }

    /// <summary>Called with each new finding and its run, one call at a time; null for none.</summary>
    public Action<SearchFinding, CompletedRun>? Found { get; init; }

    /// <inheritdoc cref="RunOptions.Notice"/>
    public Action<string>? Notice { get; init; }

    /// <summary>Called with each run that was stopped after the time limit, one at a time; null for none.</summary>
    public Action<RunSetup>? Stopped { get; init; }

    /// <summary>Cancels the search. What it has found until then is reported.</summary>
    public CancellationToken Cancellation { get; init; }

    /// <summary>Makes the timers of the <see cref="RunDeadline"/>.</summary>
    internal TimeProvider Timers { get; init; } = TimeProvider.System;
}

/// <summary>The progress of a search.</summary>
/// <param name="Runs">The number of runs.</param>
/// <param name="VirtualTime">Their virtual time.</param>
/// <param name="Behaviors">The number of distinct behaviors observed.</param>
/// <param name="LastNew">The run that reached a new one last, counted from 1.</param>
/// <param name="Kept">The number of runs in the corpus.</param>
/// <param name="Findings">The number of findings with different causes.</param>
public readonly record struct SearchProgress(
    int Runs, TimeSpan VirtualTime, int Behaviors, int LastNew, int Kept, int Findings)
{
    /// <summary>The number of short futures that showed nothing new, and so did not become runs.</summary>
    public int Futures { get; init; }
}
