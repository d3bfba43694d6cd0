using Faultline.Workbench.Experiments.Locating;
using Faultline.Workbench.Experiments.Running;
using Faultline.Workbench.Experiments.Sweeping;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Experiments.Planning;

/// <summary>An experiment that a test is to run, with its result so far.</summary>
internal sealed class ChosenExperiment
{
    private string? _causeInSweep;

    /// <param name="experiment">The experiment.</param>
    /// <param name="testbed">The project on which it runs.</param>
    /// <param name="mayBeBrief">Whether a brief run comes first, if it has a plan of faults.</param>
    public ChosenExperiment(Experiment experiment, Testbed testbed, bool mayBeBrief)
    {
        Experiment = experiment;
        Testbed = testbed;
        var schedule = mayBeBrief && experiment.Script is null ? testbed.BriefScheduleOf(experiment) : testbed.Schedule;
        var spec = new ExperimentSpec(experiment.Name, experiment.Kind.Name, experiment.Targets, schedule)
        {
            Script = experiment.Script,
        };
        Trial = new(new ExperimentResult(ExperimentOutcome.NotRun), new PlannedRun(spec, experiment.Plan));
    }

    public Experiment Experiment { get; }

    public Testbed Testbed { get; }

    public ExperimentTrial Trial { get; set; }

    /// <summary>Gets or sets the experiment that runs in its place; null for none.</summary>
    /// <remarks>That one may get a cover of its own later, when the cause that it would show is proven.</remarks>
    public ChosenExperiment? Cover { get => field?.Cover ?? field; set; }

    /// <summary>Gets the lines of its findings, by their subjects. Only a bug's first experiment has any.</summary>
    public Dictionary<string, FoundLines> Lines { get; } = [];

    /// <summary>Gets whether it has still to run.</summary>
    public bool IsDue => Cover is null && Trial.Result.Outcome == ExperimentOutcome.NotRun;

    /// <summary>Gets what a cheap run has seen, while no ordinary one has judged that; otherwise null.</summary>
    public string? Suspicion => this switch
    {
        { Cover: not null } => null,
        { Trial.IsNominated: true } =>
            $"{Experiment.Targets.ElementAtOrDefault(0)} {Trial.Suspicion ?? Experiment.Name}",
        { IsDue: true } => _causeInSweep,
        _ => null,
    };

    /// <summary>Gets the run that it needs next.</summary>
    public PlannedRun Next => Trial.IsNominated
        ? Trial.Planned with { Spec = Trial.Planned.Spec with { Schedule = Testbed.Schedule } }
        : Trial.Planned;

    public ExperimentResult Result =>
        (Cover is { IsDue: false }
            ? new(ExperimentOutcome.Covered) { CoveredBy = Cover.Experiment.Name }
            : Trial.Result)
        with
        { Name = Experiment.Name, Fault = Experiment.Description, Cell = Experiment.Cell };

    /// <summary>Chooses the experiments that match one of some patterns, or all if there is none.</summary>
    public static List<ChosenExperiment> AllOf(
        List<Experiment> experiments, Testbed testbed, IReadOnlyList<string> patterns, bool isExhaustive)
    {
        var chosen = experiments.Where(experiment => patterns.Count == 0 || patterns.Any(experiment.Matches))
            .Select(experiment => new ChosenExperiment(experiment, testbed, mayBeBrief: !isExhaustive)).ToList();
        var covers = chosen.Where(static one => one.Experiment.CoveredBy is null)
            .ToDictionary(static one => one.Experiment.Name);
        foreach (var one in chosen.Where(_ => !isExhaustive))
            one.Cover = covers.GetValueOrDefault(one.Experiment.CoveredBy ?? "");
        return chosen;
    }

    /// <summary>Takes what a sweep says. If that has seen a difference, it is still due.</summary>
    public void Take(SweptResult swept)
    {
        _causeInSweep = swept.Cause;
        if (swept.Cause is null)
            Trial = Trial with { Result = new(ExperimentOutcome.Recovered) { Swept = true }, Masked = swept.Masked };
    }
}
