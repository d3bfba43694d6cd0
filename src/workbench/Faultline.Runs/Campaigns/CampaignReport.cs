using System.Globalization;
using Faultline.Checking.Verdicts;
using Faultline.Programs.Points;
using Faultline.Simulation.Searches;
using Faultline.Workbench.Assertions;
using Faultline.Workbench.Files;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Searches;

namespace Faultline.Workbench.Campaigns;

/// <summary>The result of one seed.</summary>
/// <param name="Seed">The seed.</param>
/// <param name="Verdict">The verdict.</param>
/// <param name="TraceHash">The trace hash.</param>
/// <param name="NotHeld">The guarantees that did not hold, with details.</param>
/// <param name="Ok">The number of successful operations.</param>
/// <param name="Failed">The number of operations without effect.</param>
/// <param name="Unknown">The number of operations with an unknown outcome.</param>
/// <param name="Messages">The number of sent messages.</param>
/// <param name="VirtualTime">The duration in virtual time.</param>
/// <param name="FaultKinds">The effects of the faults.</param>
public sealed record SeedReport(
    ulong Seed, Verdict Verdict, string TraceHash, IReadOnlyList<PromiseReport> NotHeld, long Ok, long Failed, long Unknown,
    long Messages, TimeSpan VirtualTime, IReadOnlyList<FaultKindReport> FaultKinds)
{
    /// <summary>The faults that exceeded what the system tolerates; null if there were none.</summary>
    public string? NotCovered { get; init; }

    /// <summary>For a swarm: the fault kinds that were enabled for the seed. Otherwise null.</summary>
    public IReadOnlyList<string>? Swarm { get; init; }

    /// <summary>The result of each objective. Default: none.</summary>
    public IReadOnlyList<SeedObjective> Objectives { get; init; } = [];

    /// <summary>The assertions inside programs. Default: none.</summary>
    public IReadOnlyList<AssertionCount> Assertions { get; init; } = [];

    /// <inheritdoc cref="RunReport.Notes"/>
    internal IReadOnlyList<RunNote> Notes { get; init; } = [];

    /// <summary>The guarantees that the run has checked. The options of programs can choose them.</summary>
    internal IReadOnlyList<(string Name, string Statement)> Checked { get; init; } = [];

    /// <summary>The result of an experiment of <c>faultline test</c>; null for other trials.</summary>
    internal Experiments.Running.ExperimentTrial? Experiment { get; init; }

    /// <summary>The strategies of this trial of a search.</summary>
    internal IReadOnlyList<Strategy> Strategies { get; init; } = [];

    /// <summary>Why this trial of a search has no result; null if it has one.</summary>
    internal string? Refusal { get; init; }

    /// <summary>Creates the report of a trial that is refused, with the options that the search has given it.</summary>
    internal static SeedReport Refused(RunSettings trial, BadInputException error) => Refused(trial, error.Message);

    /// <summary>Creates the report of a trial that has no result for some reason.</summary>
    internal static SeedReport Refused(RunSettings trial, string reason) =>
        new(trial.Seed, Verdict.Undecided, "", [], 0, 0, 0, 0, default, [])
        {
            Refusal = reason + (trial.Options.Count == 0 ? "" : "\nThe options were: ")
                + string.Join(", ", trial.Options.Select(static option => $"{option.Key}={option.Value}")),
        };

    /// <summary>Creates the report of a trial of a search with the user's settings.</summary>
    internal static SeedReport From(RunReport report, Trial trial, RunSettings asked) =>
        From(report, ObjectiveChoice.None) with { Strategies = [.. trial.StrategiesBeside(asked)] };

    internal static SeedReport From(RunReport report, ObjectiveChoice objectives) => new(
        report.Settings.Seed, report.Verdict, report.TraceHash,
        [.. report.Promises.Where(static guarantee => guarantee.Result.Verdict != Verdict.Held)],
        report.ServiceLevels.Ok, report.ServiceLevels.Failed, report.ServiceLevels.Unknown, report.Network.Sent,
        report.VirtualTime, report.FaultKinds)
    {
        NotCovered = report.NotCovered,
        Checked = [.. report.Promises.Select(static guarantee => (guarantee.Name, guarantee.Statement))],
        Notes = report.Notes,
        Swarm = report.Swarm,
        Assertions = report.Assertions,
        Objectives = SeedObjective.Measure(report, objectives),
    };
}

/// <summary>The result of a campaign.</summary>
/// <param name="Settings">The settings, without a seed.</param>
/// <param name="Seeds">The requested seeds.</param>
/// <param name="Runs">The seeds that were run, in order: all of them, or up to the first broken one.</param>
/// <param name="WallTime">The wall time.</param>
public sealed record CampaignReport(
    RunSettings Settings, CampaignSeeds Seeds, IReadOnlyList<SeedReport> Runs, TimeSpan WallTime)
{
    /// <summary>
    /// The worst verdict of all seeds: broken, then exceeded, then undecided, then held. It is at best undecided if
    /// they have all missed an assertion.
    /// </summary>
    public Verdict Verdict => Tally.Verdict;

    /// <summary>The assertions inside programs, over all seeds.</summary>
    public IReadOnlyList<AssertionCount> Assertions => Tally.Assertions;

    /// <summary>The code that was reached; null if that was not measured.</summary>
    /// <remarks>It includes later seeds that ran beside the first broken one.</remarks>
    public IReadOnlyList<ProgramCoverage>? Coverage { get; init; }

    /// <summary>The first seed with a broken guarantee, or null.</summary>
    public SeedReport? FirstBroken => Runs.FirstOrDefault(static run => run.Verdict == Verdict.Broken);

    /// <summary>The first seed in which faults exceeded what the system tolerates and a guarantee failed, or null.</summary>
    public SeedReport? FirstExceeded => Runs.FirstOrDefault(static run => run.Verdict == Verdict.Exceeded);

    /// <summary>For a swarm: gets the number of seeds for which a fault kind was enabled.</summary>
    /// <param name="kind">The fault kind.</param>
    /// <returns>The number of seeds.</returns>
    public int SeedsWith(string kind) => Runs.Count(run => run.Swarm?.Contains(kind) == true);

    /// <summary>A hash of all trace hashes: 16 hexadecimal digits.</summary>
    public string TraceHash => Runs
        .Aggregate(StableHash.Start, static (hash, run) =>
            StableHash.Mix(hash, ulong.Parse(run.TraceHash, NumberStyles.HexNumber, CultureInfo.InvariantCulture)))
        .ToString("x16", CultureInfo.InvariantCulture);

    /// <summary>The number of operations in all runs.</summary>
    public OperationCounts Operations => new(
        Runs.Sum(static run => run.Ok), Runs.Sum(static run => run.Failed), Runs.Sum(static run => run.Unknown));

    /// <summary>The result of each objective over all seeds.</summary>
    public IReadOnlyList<CampaignObjective> Objectives =>
        [.. Seeds.Objectives.Objectives.Select((objective, number) => CampaignObjective.Create(objective, number, Runs))];

    /// <summary>The effects of the faults in all runs by kind, in the order of <see cref="Simulation.Faults.FaultKinds.All"/>.</summary>
    public IReadOnlyList<FaultKindReport> FaultKinds => Tally.Faults;

    /// <summary>The tally of its campaign, or a new one if somebody has given it other runs.</summary>
    internal CampaignTally Tally
    {
        get => field?.Runs == Runs.Count ? field : field = CampaignTally.For(Settings, Seeds, Runs);
        init;
    }
}
