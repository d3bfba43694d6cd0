using Faultline.Checking.Verdicts;
using Faultline.Programs.Points;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Assertions;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Searches;

namespace Faultline.Workbench.Campaigns;

/// <summary>Counts what the runs of a campaign or a search have shown, for its report.</summary>
/// <param name="title">What ran, such as <c>etcd, seeds 1..100</c>.</param>
public sealed class CampaignTally(string title)
{
    private readonly OrderedDictionary<string, GuaranteeTally> _guarantees = [];
    private readonly OrderedDictionary<string, FindingGroup> _findings = [];
    private readonly FaultSums _sums = new();
    private readonly List<(int Run, int Behaviors)> _growth = [];
    private IReadOnlyList<FaultKindReport>? _faults;

    /// <summary>Gets what ran.</summary>
    public string Title => title;

    /// <summary>Gets the number of runs.</summary>
    public int Runs { get; private set; }

    /// <summary>Gets the number of runs that were undecided, or had more faults than the system tolerates.</summary>
    public int UndecidedRuns { get; private set; }

    /// <summary>Gets or sets the wall time.</summary>
    public TimeSpan WallTime { get; set; }

    /// <summary>Gets whether it has ended too early to say that an assertion is never reached.</summary>
    internal bool IsCutShort { get => field || Runs < 2; private set; }

    /// <summary>Gets the worst verdict.</summary>
    public Verdict Verdict => Verdicts.Worst(Findings.Select(static group => group.Verdict)
        .Append(AssertionWords.Missed(Assertions) is null ? Verdict.Held : Verdict.Undecided));

    /// <summary>Gets the assertions inside programs. They are not among the <see cref="Guarantees"/>.</summary>
    public IReadOnlyList<AssertionCount> Assertions { get; private set; } = [];

    /// <summary>Gets each guarantee with the number of runs that had each verdict.</summary>
    public IReadOnlyList<GuaranteeTally> Guarantees => [.. _guarantees.Values];

    /// <summary>
    /// Gets the runs that did not hold, grouped by what failed: broken ones first, then by their first run.
    /// </summary>
    public IReadOnlyList<FindingGroup> Findings =>
        [.. _findings.Values.OrderBy(static group => group.Verdict != Verdict.Broken)];

    /// <summary>Gets the faults by kind, with how many had no effect.</summary>
    public IReadOnlyList<FaultKindReport> Faults => _faults ?? [.. _sums.Reports()];

    /// <summary>
    /// Gets the number of behaviours after each run that met a new one. Plain seeds count only logs.
    /// </summary>
    public IReadOnlyList<(int Run, int Behaviors)> Growth => _growth;

    /// <inheritdoc cref="CampaignReport.Coverage"/>
    public IReadOnlyList<ProgramCoverage>? Coverage { get; private set; }

    /// <summary>Counts the seeds of a campaign.</summary>
    /// <param name="report">The campaign.</param>
    /// <returns>The counts.</returns>
    public static CampaignTally Of(CampaignReport report)
    {
        ArgumentNullException.ThrowIfNull(report);
        var tally = new CampaignTally($"{report.Settings.System}, seeds {report.Seeds}");
        (tally.WallTime, tally._faults, tally.Assertions) = (report.WallTime, report.FaultKinds, report.Assertions);
        tally._growth.AddRange(report.Growth);
        tally.Coverage = report.Coverage;
        tally.IsCutShort = report.Runs.Count < report.Seeds.Count;
        var common = RunSetup.Create(report.Settings, FaultPlan.Empty);
        foreach (var run in report.Runs)
        {
            // The varied options of programs can choose what is checked.
            var setup = report.Seeds.Vary && report.Settings.HasPrograms
                ? RunSetup.Create(report.Seeds.SettingsOf(common.System, report.Settings, run.Seed), FaultPlan.Empty)
                : common;
            var all = setup.Promises.Select(static one => (one.Name, one.Statement))
                .Append((GuaranteeChecks.Invariants, setup.Engine.Invariants));
            tally.Add($"seed {run.Seed}", all, run.NotHeld, run.FaultKinds);
        }

        return tally;
    }

    /// <summary>Counts a search. One on a farm tells only its findings.</summary>
    /// <param name="report">The search.</param>
    /// <param name="system">The name of its system.</param>
    /// <returns>The counts.</returns>
    public static CampaignTally Of(SearchReport report, string system)
    {
        ArgumentNullException.ThrowIfNull(report);
        var tally = report.Tally ?? new CampaignTally($"{system}, search");
        var others = report.Findings.Where(found => report.Tally is null || !RunAssertions.IsOne(found.Guarantee));
        foreach (var found in others.Where(
            found => tally.Guarantees.All(one => one.Name != found.Guarantee || one.Broken == 0)))
        {
            // An objective or an idle leader is no guarantee of a run.
            tally._findings[found.Failure] =
                new(found.Guarantee, Verdict.Broken, found.Detail, $"run {found.Run}", found.Count, []);
            tally._guarantees[found.Guarantee] =
                new(found.Guarantee, "", report.Progress.Runs - found.Count, found.Count, 0);
        }

        (tally.Runs, tally.WallTime) = (report.Progress.Runs, report.WallTime);
        tally.IsCutShort = report.Findings.Count > 0;
        return tally;
    }

    /// <summary>Counts a run.</summary>
    /// <param name="name">What finds it again, such as <c>seed 7</c>.</param>
    /// <param name="report">Its report.</param>
    /// <param name="behaviors">The number of behaviours that all runs have met; 0 if unknown.</param>
    public void Add(string name, RunReport report, int behaviors = 0)
    {
        ArgumentNullException.ThrowIfNull(report);
        foreach (var kind in report.FaultKinds) _sums.Add(kind.Kind, kind.Count, kind.Inert, kind.Amounts);
        Add(
            name, report.Promises.Select(static one => (one.Name, one.Statement)),
            [.. report.Promises.Where(static one => one.Result.Verdict != Verdict.Held)], report.FaultKinds);
        Assertions = AssertionCount.Sum(Assertions.Concat(report.Assertions));
        if (behaviors > _growth.LastOrDefault().Behaviors) _growth.Add((Runs, behaviors));
    }

    /// <summary>Counts a run only for the guarantees that it has checked.</summary>
    private void Add(
        string run, IEnumerable<(string Name, string Statement)> guarantees, IReadOnlyList<PromiseReport> notHeld,
        IReadOnlyList<FaultKindReport> faults)
    {
        Runs++;
        if (notHeld.Count > 0 && notHeld.All(static one => one.Result.Verdict != Verdict.Broken)) UndecidedRuns++;
        foreach (var (name, statement) in guarantees.Concat(notHeld.Select(static one => (one.Name, one.Statement)))
            .DistinctBy(static one => one.Name).Where(static one => !RunAssertions.IsOne(one.Name)))
        {
            var count = _guarantees.GetValueOrDefault(name) ?? new(name, statement, 0, 0, 0);
            _guarantees[name] = notHeld.FirstOrDefault(one => one.Name == name)?.Result.Verdict switch
            {
                null => count with { Held = count.Held + 1 },
                Verdict.Broken => count with { Broken = count.Broken + 1 },
                _ => count with { Undecided = count.Undecided + 1 },
            };
        }

        string[] struck = [.. faults.Where(static kind => kind.Inert < kind.Count).Select(static kind => kind.Kind)];
        foreach (var (name, _, result) in notHeld)
        {
            var key = $"{result.Verdict} {SearchFinding.FailureOf(name, result.Detail)}";
            _findings[key] = _findings.TryGetValue(key, out var group)
                ? group with { Count = group.Count + 1, Faults = [.. group.Faults.Intersect(struck)] }
                : new FindingGroup(name, result.Verdict, result.Detail, run, 1, struck);
        }
    }
}

/// <summary>A guarantee, and in how many runs it had each verdict.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Statement">What it says.</param>
/// <param name="Held">The runs in which it held.</param>
/// <param name="Broken">Those in which it failed.</param>
/// <param name="Undecided">Those that were undecided, or had more faults than the system tolerates.</param>
public sealed record GuaranteeTally(string Name, string Statement, int Held, int Broken, int Undecided);

/// <summary>The runs in which one guarantee, or one assertion, had the same verdict.</summary>
/// <param name="Guarantee">The name of the guarantee.</param>
/// <param name="Verdict">The verdict.</param>
/// <param name="Detail">The finding of the first run.</param>
/// <param name="First">That run, such as <c>seed 7</c>.</param>
/// <param name="Count">The number of runs.</param>
/// <param name="Faults">The kinds of fault that struck in every one of them; none if that is unknown.</param>
public sealed record FindingGroup(
    string Guarantee, Verdict Verdict, string Detail, string First, int Count, IReadOnlyList<string> Faults);
