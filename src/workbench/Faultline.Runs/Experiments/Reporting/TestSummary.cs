using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Experiments.Deployments;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Reporting;

/// <summary>Makes the report of a test from its plan.</summary>
internal static class TestSummary
{
    /// <param name="settings">The settings of the project.</param>
    /// <param name="plan">The plan; null if the time limit has passed before there was one.</param>
    /// <param name="options">The options.</param>
    /// <param name="tally">The counts of the runs.</param>
    /// <param name="notes">What else has happened.</param>
    public static TestReport Of(
        RunSettings settings, TestPlan? plan, TestOptions options, CampaignTally tally, IEnumerable<RunNote> notes)
    {
        var report = new TestReport
        {
            System = settings.System,
            Seed = settings.Seed,
            Findings = [],
            Experiments = [],
            DataChecked = false,
            Gap = "the test stopped before its first experiment. Give a longer --time-limit",
            Tally = tally,
            Services = ServicesOf(settings),
            FirstFile = settings.Programs!.Path,
            Folder = settings.Programs.Spec.Folder,
            Baseline = options.Earlier?.Compare(known: [], experiments: [], isComplete: false),
        };
        if (plan is null) return report;

        var (project, chosen) = (plan.Probed.Project, plan.Chosen.ToList());
        var writes = new WriteInventory(plan, options).List();
        var hasHistory = plan.Recovery.Count > 0 && BaselineNotes.ChecksData(project.Baseline, plan.Probed.Setup);
        var recovery = BaselineNotes.Of(project, plan.Probed.Setup.Settings)
            .Where(note => plan.Recovery.Count > 0 || note.Kind is NoteKind.Ignored or NoteKind.Happened).ToList();
        var findings = FindingGroups.Of(project, chosen, options.Earlier).ToLookup(static finding => finding.IsKnown);
        var results = chosen.ConvertAll(static one => one.Result);
        return report with
        {
            ProjectName = project.Cluster.Spec.ProjectName,
            Findings = [.. findings[false]],
            Baseline = options.Earlier?.Compare([.. findings[true]], results, isComplete: options.Only.Count == 0),
            Experiments = results,
            Operations = [.. plan.Used.Project.Reach?.Operations ?? []],
            Walks = plan.Used.Project.Reach?.Walks ?? [],
            Availability = [.. chosen.SelectMany(static one => one.Trial.Availability)],
            Masked = [.. chosen.SelectMany(static one => one.Trial.Masked).DistinctBy(WithoutReason)],
            AllNotes =
            [
                .. recovery, .. Checked(plan, writes).Select(static text => new RunNote(NoteKind.Checked, text)),
                .. Gaps(plan, options, writes, hasHistory)
                .Select(static text => new RunNote(NoteKind.NotChecked, text)), .. notes,
                .. Happened(plan, options).Select(static text => new RunNote(NoteKind.Happened, text)),
                .. ServerErrors(plan).Select(static text => new RunNote(NoteKind.ServerError, text)),
                .. tally.NotesExcept(recovery).Where(static note => note.Kind == NoteKind.Happened),
            ],
            DataChecked = hasHistory || writes.Operations.Any(HasComparedData),
            HasHistory = hasHistory,
            HasRecovery = plan.Recovery.Exists(static one => one.Result.Outcome != ExperimentOutcome.NotRun),
            Writes = writes,
            ShowsWrites = writes.Known > 0 && (UntestedData.IsExpected(options) || plan.Studied.Count > 0),
            Gap = GapOf(plan, options, writes, hasHistory),
        };
    }

    public static List<string> ServicesOf(RunSettings settings)
    {
        var cluster = settings.Programs!.With(settings);
        var nodes = cluster.Programs.Hosts.Nodes.Where(node => cluster.SpecOf(node).Stub is null);
        return [.. nodes.Select(cluster.ServiceOf).Distinct()];
    }

    private static (string, string, string) WithoutReason(MaskedField masked) =>
        (masked.Operation, masked.Place, masked.Field);

    /// <summary>The races of a write that no read shows compare only their statuses.</summary>
    private static bool HasComparedData(WriteResult write) =>
        write is { Status: not WriteStatus.NotChecked, Reason: not WriteGap.NoVisibleEffect };

    private static string? GapOf(TestPlan plan, TestOptions options, WriteCoverage writes, bool hasHistory)
    {
        var chosen = plan.Chosen.ToList();
        if (chosen.Count == 0 && options.Shard.Count > 1 && plan.Waiting.Count == 0) return null;

        var ofExperiments = TestCoverage.GapOf(plan.Probed.Project, chosen);
        var ofData = UntestedData.GapOf(options, writes, plan.Used.Project.Reach?.Signs ?? default, hasHistory);
        return plan.Recovery.Count > 0 ? ofExperiments ?? ofData : ofData ?? ofExperiments;
    }

    private static IEnumerable<string> Checked(TestPlan plan, WriteCoverage writes)
    {
        if (writes.Tested > 0)
            yield return $"the data of {Figures.Count(writes.Tested, "write")} under {writes.DescribeKinds()}, "
                + "against runs without any";
        if (plan.Chosen.Count(static one => one.Result.Outcome == ExperimentOutcome.Covered) is > 0 and var covered)
            yield return $"{Figures.Count(covered, "more experiment")} only through equivalent ones; --exhaustive "
                + "runs all";
        if (plan.Chosen.Count(static one => one.Result.Swept) is > 0 and var swept)
            yield return $"{Figures.Count(swept, "experiment")} only by the rows in the database; --exhaustive "
                + "compares the reads too";
    }

    private static IEnumerable<string> Gaps(TestPlan plan, TestOptions options, WriteCoverage writes, bool hasHistory)
    {
        foreach (var gap in plan.Used.Project.Reach?.Gaps ?? []) yield return gap;
        if (plan.Deployments.Exists(static one => one is { Experiment.Kind: Overload, IsDue: false }))
            yield return "overload of the CPU, since computing takes no virtual time";
        if (hasHistory || writes.Tested > 0) yield break;
        if (!options.Checks.HasFlag(TestChecks.Data)) yield return "data. Add data to --checks";
        else if (plan.Subjects.Count == 0)
            yield return "data, since no request that writes has worked. Run your tests after --, "
                + "or give --requests a file";
        else yield return "data, since no experiment on it has run";
    }

    private static IEnumerable<string> ServerErrors(TestPlan plan) =>
        plan.Used.Project.Reach?.ServerErrors.Values ?? Enumerable.Empty<string>();

    private static IEnumerable<string> Happened(TestPlan plan, TestOptions options)
    {
        var cluster = plan.Used.Project.Cluster;
        foreach (var walk in plan.Used.Project.Reach?.Walks ?? []) yield return walk.Summary;
        foreach (var pattern in options.Only.Where(IsUnknown))
            yield return $"--only has {pattern}, which matches no experiment";

        // Any other text may be an operation, a table or a field.
        var accepted = cluster.Spec.Accepted.Concat(cluster.NodeSpecs.SelectMany(static node => node.Accepted))
            .Select(static one => one.Text);
        foreach (var pattern in accepted.Distinct()
            .Where(text => plan.Listed.Exists(one => text.Split('.')[0] == one.Kind.Name) && IsUnknown(text)))
            yield return $"`accept` has {pattern}, which is no experiment";

        foreach (var same in plan.Chosen.SelectMany(static one => one.Trial.Remarks)
            .GroupBy(static remark => remark.Subject))
            yield return same.First().Text;
        if (plan.Probed.Runner.Snapshots?.Obstacle is { } obstacle)
            yield return $"each experiment started from nothing, because {obstacle}";

        bool IsUnknown(string pattern) =>
            !plan.Listed.Exists(experiment => experiment.Matches(SecondFaults.FirstOf(pattern)))
            && !plan.Waiting.Any(subject => subject.MayMatch(pattern));
    }
}
