using Faultline.Workbench.Experiments.Kinds;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Experiments.Running;

/// <summary>An experiment that a test is to run, with its result so far.</summary>
internal sealed class ChosenExperiment(Experiment experiment, ExperimentSchedule schedule)
{
    public Experiment Experiment { get; } = experiment;

    public ExperimentTrial Trial { get; set; } = new(
        new ExperimentResult(ExperimentOutcome.NotRun),
        new PlannedRun(new(experiment.Name, experiment.Kind.Name, experiment.Targets, schedule), experiment.Plan));

    public ExperimentResult Result =>
        Trial.Result with { Name = Experiment.Name, Fault = Experiment.Description, Cell = Experiment.Cell };
}
