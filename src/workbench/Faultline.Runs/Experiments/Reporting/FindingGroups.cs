using Faultline.Programs.Probing;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Experiments.Baselines;
using Faultline.Workbench.Experiments.Locating;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Experiments.Recovery;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Experiments.Reporting;

/// <summary>Groups the findings of experiments by service and cause. One bug shows in many of them.</summary>
internal static class FindingGroups
{
    /// <summary>Gets one finding for each bug: first of writes, then of recovery, then of deployments.</summary>
    /// <param name="project">The project.</param>
    /// <param name="all">Its experiments.</param>
    /// <param name="earlier">The baseline; null for none.</param>
    public static List<TestFinding> Of(ProjectOutline project, IEnumerable<ChosenExperiment> all, EarlierTest? earlier)
    {
        var sightings = all.SelectMany(
            static chosen => chosen.Trial.Findings, (chosen, finding) => SightingOf(project, chosen, finding));
        if (earlier is null) return Of(project, sightings);
        var byChange = sightings.ToLookup(sighting => KnownFindings.IsRegression(project, earlier, sighting));
        var others = Of(project, byChange[false]).Select(finding => KnownFindings.Recognize(earlier, finding));
        return [.. Of(project, byChange[true]), .. others];
    }

    private static Sighting SightingOf(ProjectOutline project, ChosenExperiment chosen, Finding finding)
    {
        var sighting = new Sighting(finding, chosen.Experiment, CauseOf(project, chosen.Experiment, finding))
        {
            IsCallRepeated = chosen.Result.CallRepeated,
            Code = chosen.Lines.GetValueOrDefault(finding.Subject, FoundLines.Stopped),
        };
        return sighting with { Key = KnownFindings.KeyOf(project, sighting) };
    }

    private static List<TestFinding> Of(ProjectOutline project, IEnumerable<Sighting> sightings)
    {
        var told = sightings.ToLookup(static sighting => sighting.Finding.Story is not null);
        var others = OfScripts(told[true]).ToLookup(
            static group => group[0].IsOfData || group[0].Finding.Story!.Symptom is not null, DescribeScripted);
        return [.. others[true], .. OfRecovery(project, told[false]), .. others[false]];
    }

    /// <summary>Lists the worst harm first. A bug that does several is told by its worst.</summary>
    private static IEnumerable<List<Sighting>> OfScripts(IEnumerable<Sighting> sightings)
    {
        var groups = Group(sightings.OrderBy(static sighting => sighting.Finding.Story!.Harm), FindSameStory);
        return JoinSameLines(groups).OrderBy(static group => RankOf(group[0].Finding.Story!));
    }

    private static (Harm, bool) RankOf(FindingStory story) => (story.Harm, !story.IsOfAcknowledged);

    private static List<List<Sighting>> JoinSameLines(List<List<Sighting>> groups)
    {
        var joined = new List<List<Sighting>>();
        foreach (var group in groups)
        {
            if (joined.Find(other => other[0].Code.AreSameAs(group[0].Code)) is { } same) same.AddRange(group);
            else joined.Add(group);
        }

        return joined;
    }

    private static TestFinding Create(List<Sighting> group)
    {
        var (finding, experiment, _) = group[0];
        var names = group.Select(static sighting => sighting.Experiment.Name).Distinct();
        return new TestFinding(Victim.Of(finding), experiment.Description, [.. names])
        {
            Keys = [.. group.Select(static sighting => sighting.Key).Distinct()],
            Lines = group[0].Code.Lines,
            MissingLines = group[0].Code.Gap,
        };
    }

    private static List<Sighting>? FindSameStory(List<List<Sighting>> groups, Sighting sighting) =>
        groups.Find(group => group.Exists(other => sighting.Finding.Story!.HasSameCause(other.Finding.Story!)));

    private static TestFinding DescribeScripted(List<Sighting> group)
    {
        var finding = group[0].Finding;
        var operations = group.Select(static sighting => sighting.Experiment.Cell)
            .Where(static cell => cell.Table == MatrixCell.Operations).Select(static cell => cell.Row);
        return Create(group) with
        {
            Remedy = finding.Story!.Advice,
            IsRace = finding.Story is { Symptom.Bug: DataBug.Race } or { Symptom.Bug: DataBug.Error, Rivals: [_, ..] },
            Story = finding.Story.Lines,
            OtherOperations = [.. operations.Except(finding.Story.Operations)],
        };
    }

    /// <summary>Lists the project's own, then dependencies, then restart policies.</summary>
    private static List<TestFinding> OfRecovery(ProjectOutline project, IEnumerable<Sighting> all)
    {
        var sightings = all.OrderBy(RankOfCause).ToLookup(static sighting => sighting.Finding.LacksRestartPolicy);
        var groups = Group(sightings[false], FindSameCause).GroupBy(static group => AppearanceOf(group[0]))
            .Select(static alike => alike.SelectMany(static group => group).ToList())
            .OrderBy(static group => group[0].Finding.IsDependency).ToList();
        if (sightings[true].Any()) groups.Add([.. sightings[true].OrderBy(static seen => seen.Finding.IsDependency)]);
        return groups.ConvertAll(group => Describe(project, group));
    }

    /// <summary>What disturbs all services joins a narrower cause. One call explains wrong data best.</summary>
    private static (bool, bool) RankOfCause(Sighting sighting) => (
        sighting.Cause is null,
        sighting.IsOfData && sighting.Experiment.Plan.Faults is not [CallFault { Times: null }]);

    /// <summary>Of the services that an experiment disturbs, a failing one misses the one that it calls.</summary>
    private static NodeId? CauseOf(ProjectOutline project, Experiment experiment, Finding finding)
    {
        if (experiment.Targets.Count == 0 || experiment.Kind is ClockBack) return null;
        if (finding.Host is not { IsClient: false } node) return experiment.Targets[0];
        return experiment.Targets.OrderBy(target => !ServiceLink.Leads(project.Links, node, target)).First();
    }

    private static List<Sighting>? FindSameCause(List<List<Sighting>> groups, Sighting sighting)
    {
        var alike = groups.FindAll(group => group[0].Harm == sighting.Harm);

        // A bug in the start of a service shows in each experiment that restarts it, whatever else happens.
        return alike.Find(group => sighting.Cause is null || group[0].Cause == sighting.Cause)
            ?? alike.Find(group => group[0].Cause is { } cause && sighting.Experiment.Restarted.Contains(cause));
    }

    /// <summary>Adds each sighting to the group that is found for it, or else to a new one.</summary>
    private static List<List<Sighting>> Group(
        IEnumerable<Sighting> sightings, Func<List<List<Sighting>>, Sighting, List<Sighting>?> find)
    {
        var groups = new List<List<Sighting>>();
        foreach (var sighting in sightings)
        {
            var group = find(groups, sighting);
            if (group is null) groups.Add([sighting]);
            else group.Add(sighting);
        }

        return groups;
    }

    /// <summary>A service that fails in the same words for several causes has one bug, as with replicas.</summary>
    private static (object, FindingId, string) AppearanceOf(Sighting first) => (
        first.Harm, FindingId.OfEnd(FindingKind.NoRecovery, said: first.Finding.Log ?? $"{first.Cause}"),
        first.Experiment.Kind.Name);

    private static TestFinding Describe(ProjectOutline project, List<Sighting> group)
    {
        var experiment = group[0].Experiment;
        return Create(group) with
        {
            Repeater = group[0].IsCallRepeated && experiment.Targets is [_, var caller] ? project.NameOf(caller) : null,
            Remedy = Remedies.For(project, group),
            Reproduce = experiment.Commands,
        };
    }
}

/// <summary>A finding in one experiment.</summary>
/// <param name="Finding">The finding.</param>
/// <param name="Experiment">The experiment.</param>
/// <param name="Cause">The service whose fault shows it; null if all were disturbed.</param>
internal sealed record Sighting(Finding Finding, Experiment Experiment, NodeId? Cause)
{
    /// <inheritdoc cref="ExperimentResult.CallRepeated"/>
    public bool IsCallRepeated { get; init; }

    /// <inheritdoc cref="KnownFindings.KeyOf"/>
    public string Key { get; init; } = "";

    public FoundLines Code { get; init; } = FoundLines.Stopped;

    public bool IsOfData => Finding.Symptom == Symptom.WrongData;

    /// <summary>Gets who fails in what way. Lost data and doubled data are different bugs.</summary>
    public (string, HarmKind, string) Harm =>
        (Finding.Subject, Victim.HarmOf(Finding), IsOfData ? Finding.Description : "");
}
