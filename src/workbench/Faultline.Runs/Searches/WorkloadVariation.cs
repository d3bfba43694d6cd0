using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Searches;

/// <summary>Varies runs of programs as the entry <c>search</c> of their file says, and no others.</summary>
/// <param name="system">The system.</param>
/// <param name="asked">The user's settings.</param>
internal sealed class WorkloadVariation(SystemDefinition system, RunSettings asked)
{
    /// <summary>A failure is frequent from so many runs on.</summary>
    private const int Frequent = 2;

    /// <summary>One run out of this many ignores frequent failures: others may need the same items.</summary>
    private const int CarelessShare = 5;

    private const int MaxDraws = 20;

    /// <summary>For each failure, the values of options and the items of lists that all its runs had.</summary>
    private readonly Dictionary<FindingId, (HashSet<string> Items, int Runs)> _failures = [];

    private RunSettings Usual => field ??= RunSetup.DefaultsOf(system);

    private IReadOnlyList<SearchedWorkload> Suited => field ??=
        [.. (system as ProgramSystem)?.Workloads.Where(workload => workload.Suits(asked, Usual)) ?? []];

    /// <summary>Whether there are workloads to draw from.</summary>
    public bool HasAny => Suited.Count > 0;

    /// <summary>Gets the settings of a seed.</summary>
    public RunSettings Draw(ulong seed)
    {
        var (settings, random) = (asked with { Seed = seed }, Prng.Stream(seed, "workload"));
        SearchedWorkload[] lots = [.. Suited.SelectMany(static one => Enumerable.Repeat(one, one.Weight))];
        if (lots.Length == 0) return settings;
        var workload = random.Pick(lots);
        var draws = Enumerable.Range(0, MaxDraws).Select(_ => workload.Draw(settings, Usual, random)).ToList();
        return random.Below(CarelessShare) == 0 ? draws[0] : draws.MinBy(LikelyFailures)!;
    }

    /// <summary>Learns of a failure. It ends its run, so it hides all others if most runs have what it needs.</summary>
    public void Avoid(FindingId failure, RunSettings run)
    {
        var (items, runs) = _failures.GetValueOrDefault(failure, (ItemsOf(run), 0));
        items.IntersectWith(ItemsOf(run));
        _failures[failure] = (items, runs + 1);
    }

    /// <summary>Changes one option of a run; null if the run is of no workload.</summary>
    public RunSettings? Change(RunSettings run, Prng random) => Of(run)?.Change(asked, run, random);

    /// <summary>Gets whether one workload can have drawn two runs, or none has drawn either.</summary>
    public bool AreAlike(RunSettings one, RunSettings other) => Of(one) == Of(other);

    /// <summary>Gets whether the workload of a run lets faults strike the first start of its nodes.</summary>
    public bool StrikesFirstStart(RunSettings run) => Of(run)?.StrikesFirstStart == true;

    /// <summary>Combines an earlier run with the user's settings; null if its faults no longer go with them.</summary>
    public Trial? Adopt(Trial earlier)
    {
        var settings = Variation.Adopt(system, asked, earlier.Settings);
        if (system is not ProgramSystem { Workloads.Count: > 0 }) return earlier with { Settings = settings };
        settings = settings with { Nodes = asked.Nodes };
        settings = Of(earlier.Settings)?.Adopt(settings, Usual, earlier.Settings) ?? settings;
        return settings.Faults == earlier.Settings.Faults ? earlier with { Settings = settings } : null;
    }

    private int LikelyFailures(RunSettings run) =>
        _failures.Values.Count(failure => failure.Runs >= Frequent && failure.Items.IsSubsetOf(ItemsOf(run)));

    private HashSet<string> ItemsOf(RunSettings run) =>
    [
        .. (system as ProgramSystem)?.Declared.Where(static option => !option.IsScript).SelectMany(option =>
            option.WrittenIn(run).Split(',').Select(item => $"{option.Option.Name}={item}")) ?? [],
    ];

    private SearchedWorkload? Of(RunSettings run) => Suited.FirstOrDefault(workload => workload.Has(run));
}
