using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Experiments;

/// <summary>Says which experiments of a project run, and how.</summary>
public sealed record TestOptions
{
    /// <summary>The names of the experiments, in which <c>*</c> is any text. Default: none, for all.</summary>
    public IReadOnlyList<string> Only { get; init; } = [];

    /// <summary>The time after which no experiment begins, and a very slow one is stopped. Default: none.</summary>
    public TimeSpan? TimeLimit { get; init; }

    /// <summary>The number of experiments that run at once. Default: one per core.</summary>
    public int Threads { get; init; } = Environment.ProcessorCount;

    /// <summary>Whether experiments go on from the snapshot after the baseline. Default: true.</summary>
    public bool UsesSnapshot { get; init; } = true;

    /// <inheritdoc cref="RunOptions.Results"/>
    public string? Results { get; init; }

    /// <inheritdoc cref="RunOptions.Notice"/>
    public Action<string>? Notice { get; init; }

    /// <summary>Saves the run of an experiment under its name. Several threads call it. Default: null.</summary>
    public Action<string, CompletedRun>? Save { get; init; }

    /// <summary>Takes each result, one at a time, with the number of all experiments. Default: null.</summary>
    public Action<ExperimentResult, int>? Progress { get; init; }

    /// <summary>Stops the baseline and the experiments.</summary>
    public CancellationToken Cancellation { get; init; }

    /// <summary>Saves a baseline that has failed, and returns the end of the error, which says where.</summary>
    internal Func<CompletedRun, string>? SaveBaseline { get; init; }

    /// <summary>Whether the test goes on if <see cref="Save"/> fails. Its caller then reports the error.</summary>
    internal bool SurvivesSaveErrors { get; init; }

    /// <summary>Makes the timers of the <see cref="RunDeadline"/>.</summary>
    internal TimeProvider Timers { get; init; } = TimeProvider.System;
}
