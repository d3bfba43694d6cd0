using System.Globalization;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Searches;

namespace Faultline.Workbench.Campaigns;

/// <summary>Runs the same settings with many seeds in parallel.</summary>
public static class Campaign
{
    /// <summary>The maximum number of seeds.</summary>
    public const int MaxSeeds = 10_000_000;

    /// <summary>Runs the seeds.</summary>
    /// <param name="settings">The settings; their seed is ignored.</param>
    /// <param name="seeds">The seeds, and how to run them.</param>
    /// <param name="progress">Called after each seed, from several threads but one call at a time; null for none.</param>
    /// <param name="cancellation">Cancels the campaign.</param>
    /// <returns>The report. Except for the wall time, it does not depend on the number of threads.</returns>
    /// <exception cref="BadInputException">The settings are invalid.</exception>
    public static CampaignReport Run(
        RunSettings settings, CampaignSeeds seeds, Action<SeedReport>? progress = null, CancellationToken cancellation = default) =>
        Run(SystemRegistry.Of(settings), settings, seeds, progress, cancellation);

    /// <summary>Runs the seeds with a given system.</summary>
    /// <param name="system">The system. It need not be in the <see cref="SystemRegistry"/>.</param>
    /// <param name="settings">The settings; their seed is ignored.</param>
    /// <param name="seeds">The seeds, and how to run them.</param>
    /// <param name="progress">Called after each seed, from several threads but one call at a time; null for none.</param>
    /// <param name="cancellation">Cancels the campaign.</param>
    /// <returns>The report. Except for the wall time, it does not depend on the number of threads.</returns>
    /// <exception cref="BadInputException">The settings are invalid.</exception>
    public static CampaignReport Run(
        SystemDefinition system, RunSettings settings, CampaignSeeds seeds, Action<SeedReport>? progress = null,
        CancellationToken cancellation = default) =>
        new SeedSource(system, settings, seeds, progress).RunAll(farm: null, cancellation);
}

/// <summary>The seeds of a campaign, and how to run them.</summary>
/// <param name="First">The first seed.</param>
/// <param name="Last">The last seed, inclusive.</param>
public sealed record CampaignSeeds(ulong First, ulong Last)
{
    /// <summary>Whether to continue after a seed with a broken guarantee. Default: false.</summary>
    public bool KeepGoing { get; init; }

    /// <summary>The objectives that are measured in each run. Default: none.</summary>
    public ObjectiveChoice Objectives { get; init; } = ObjectiveChoice.None;

    /// <inheritdoc cref="RunOptions.Notice"/>
    public Action<string>? Notice { get; init; }

    /// <summary>The number of threads. Default: one per core.</summary>
    public int Threads { get; init; } = Environment.ProcessorCount;

    /// <summary>The faults of every seed, so only the schedule varies. Default: null, each draws its own.</summary>
    public FaultPlan? Plan { get; init; }

    /// <summary>Whether each seed also varies the load and the system's options (<see cref="Variation"/>). Default: false.</summary>
    public bool Vary { get; init; }

    /// <summary>Whether to find out which code the Linux programs of nodes reach. Default: false.</summary>
    public bool MeasuresCoverage { get; init; }

    /// <summary>Gets the settings with which a seed runs.</summary>
    /// <param name="system">The system.</param>
    /// <param name="settings">The settings of the campaign.</param>
    /// <param name="seed">The seed.</param>
    /// <returns>The settings.</returns>
    public RunSettings SettingsOf(SystemDefinition system, RunSettings settings, ulong seed)
    {
        ArgumentNullException.ThrowIfNull(settings);
        return Vary
            ? Variation.Draw(system, new WorkloadVariation(system, settings).Draw(seed))
            : settings with { Seed = seed };
    }

    /// <summary>Sets up the run with a number, counted from 0.</summary>
    internal RunSetup SetupOf(RunSetup campaign, int number, FaultPlan? plan = null) =>
        RunSetup.Create(
            campaign.System, SettingsOf(campaign.System, campaign.Settings, First + (ulong)number), plan ?? Plan);

    /// <summary>The number of seeds.</summary>
    public int Count => checked((int)(Last - First + 1));

    public override string ToString() => $"{First}..{Last}";

    /// <summary>Parses a range of seeds such as <c>1..2000</c>.</summary>
    /// <param name="text">The text.</param>
    /// <returns>The seeds.</returns>
    /// <exception cref="BadInputException">The text is not a range of seeds.</exception>
    public static CampaignSeeds Parse(string text)
    {
        var parts = text.Split("..");
        if (parts.Length != 2 || !TryParseSeed(parts[0], out var first) || !TryParseSeed(parts[1], out var last))
            throw new BadInputException($"\"{text}\" is not a range of seeds: write one such as 1..2000");
        if (last < first) throw new BadInputException($"the seeds {text} run backwards: write the lower one first");
        if (last - first >= Campaign.MaxSeeds) throw new BadInputException($"{text} are more than {Campaign.MaxSeeds:N0} seeds");
        return new CampaignSeeds(first, last);
    }

    private static bool TryParseSeed(string text, out ulong seed) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out seed);
}
