namespace Faultline.Jobs;

/// <summary>The state of a coordinator.</summary>
/// <param name="Machines">The connected workers.</param>
/// <param name="Campaigns">The running and the earlier campaigns, the newest first.</param>
public sealed record FarmStatus(IReadOnlyList<Machine> Machines, IReadOnlyList<CampaignStatus> Campaigns)
{
    /// <summary>Describes a finding, and since which commit the campaigns with the same title have it.</summary>
    /// <param name="campaign">One of the campaigns.</param>
    /// <param name="finding">One of its findings.</param>
    /// <returns>The description, as one line.</returns>
    public string Describe(CampaignStatus campaign, Finding finding)
    {
        var runs = finding.Count == 1 ? "1 run" : $"{finding.Count:N0} runs";
        var history = Since(campaign, finding) switch
        {
            (_, null) => "",
            (null, var bad) => $"; seen since commit {bad}",
            var (good, bad) => $"; seen since commit {bad}, not in {good}",
        };
        return $"{finding.First.Cause} failed in {runs}, first with seed {finding.First.Seed}{history}";
    }

    /// <summary>The commit of the last campaign that got as far without the failure, and that of the first one after it.</summary>
    private (string? Good, string? Bad) Since(CampaignStatus campaign, Finding finding)
    {
        var bad = campaign.Commit;
        foreach (var earlier in Campaigns.Where(other => other.Title == campaign.Title && other.Started < campaign.Started))
        {
            if (earlier.Tally.Findings.Any(other => other.First.Cause == finding.First.Cause)) bad = earlier.Commit;
            else if (earlier.Tally.Runs > finding.Run) return (earlier.Commit, bad);
        }

        return (null, bad);
    }
}

/// <summary>A worker.</summary>
/// <param name="Name">Its host name and process id.</param>
/// <param name="Threads">The number of runs that it performs at once.</param>
/// <param name="Refusals">For each campaign that it cannot run, by id: the reason.</param>
public sealed record Machine(string Name, int Threads, IReadOnlyDictionary<string, string> Refusals);

/// <summary>The state of a campaign.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Title">The title of its job.</param>
/// <param name="Commit">The Git commit of its sender; null if there is none.</param>
/// <param name="Started">The time of its start.</param>
/// <param name="Tally">Its results so far.</param>
public sealed record CampaignStatus(string Id, string Title, string? Commit, DateTimeOffset Started, Tally Tally);

/// <summary>The sum of the first runs of a campaign. Each run is counted once, in the order of their numbers.</summary>
/// <param name="Findings">One finding for each cause, in the order of their first runs.</param>
public sealed record Tally(IReadOnlyList<Finding> Findings)
{
    /// <summary>The number of runs.</summary>
    public int Runs { get; init; }

    /// <summary>Their virtual time in seconds.</summary>
    public double VirtualSeconds { get; init; }

    /// <summary>The recent number of runs per second.</summary>
    public double RunsPerSecond { get; init; }

    /// <summary>In a search: the number of distinct behaviors.</summary>
    public int Behaviors { get; init; }

    /// <summary>In a search: the number of lessons.</summary>
    public int Lessons { get; init; }

    /// <summary>In a search: the last run with a lesson, counted from 1.</summary>
    public int LastNew { get; init; }

    /// <summary>Whether no more runs follow.</summary>
    public bool IsOver { get; init; }
}
