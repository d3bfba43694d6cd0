using Faultline.Workbench.Experiments.Caching;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Experiments;

/// <summary>Says which experiments of a project run, and how.</summary>
public sealed record TestOptions
{
    /// <summary>The names of the experiments, in which <c>*</c> is any text. Default: none, for all.</summary>
    public IReadOnlyList<string> Only { get; init; } = [];

    /// <summary>The time after which the test stops, with the experiments that are done. Default: none.</summary>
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

    /// <summary>The groups of experiments. Recovery alone generates no requests. Default: all.</summary>
    public TestChecks Checks { get; init; } = TestChecks.All;

    /// <summary>Whether the user has asked for the group of data by its name, and not as one of all.</summary>
    internal bool NamesData { get => field || (Checks.HasFlag(TestChecks.Data) && Checks != TestChecks.All); init; }

    /// <summary>A file with requests or an API, or the URL of a document or a start page; null for none.</summary>
    public string? Requests { get; init; }

    /// <summary>Further such files and URLs, which are used after <see cref="Requests"/>. Default: none.</summary>
    public IReadOnlyList<string> MoreRequests { get; init; } = [];

    /// <summary>All files and URLs with requests, in order.</summary>
    internal IReadOnlyList<string> RequestSources => Requests is null ? MoreRequests : [Requests, .. MoreRequests];

    /// <summary>The headers of all requests, each as <c>Name: value</c>.</summary>
    public IReadOnlyList<string> Headers { get; init; } = [];

    /// <summary>The <c>test.json</c> of an earlier test, whose findings do not fail this one; null for none.</summary>
    public string? Baseline { get; init; }

    /// <summary>The content of that file, once the test has read it.</summary>
    internal Baselines.EarlierTest? Earlier { get; init; }

    /// <summary>Keeps the workload for later tests of the same project; null to generate it each time.</summary>
    internal WorkloadCache? Cache { get; init; }

    /// <summary>The old image of each service whose upgrade is tested.</summary>
    internal IReadOnlyDictionary<string, string> UpgradeFrom { get; init; } = new Dictionary<string, string>();

    /// <summary>Whether every experiment runs in full, as those that <see cref="Only"/> names do.</summary>
    public bool IsExhaustive { get => field || Only.Count > 0; init; }

    /// <summary>The part of the experiments that runs, counted from 1.</summary>
    internal (int Number, int Count) Shard { get; init; } = (1, 1);

    /// <summary>Takes what the test does before its experiments.</summary>
    internal Action<string>? Stage { get; init; }

    /// <summary>Takes a line for each finding as soon as it is proven, and one with an estimate of the time.</summary>
    internal Action<string>? Announce { get; init; }

    /// <summary>Makes the timer of the time limit.</summary>
    internal TimeProvider Timers { get; init; } = TimeProvider.System;
}

/// <summary>The groups of experiments.</summary>
[Flags]
public enum TestChecks
{
    /// <summary>No experiments.</summary>
    None = 0,

    /// <summary>After a fault, the project works again.</summary>
    Recovery = 1,

    /// <summary>The data after a race or a fault equals that of a run without one.</summary>
    Data = 2,

    /// <summary>Stops, new containers, first starts, slow dependencies and overload.</summary>
    Deployments = 4,

    /// <summary>All groups.</summary>
    All = Recovery | Data | Deployments,
}
