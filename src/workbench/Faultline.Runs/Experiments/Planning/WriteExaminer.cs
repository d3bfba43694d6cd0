using Faultline.Workbench.Experiments.Predicting;
using Faultline.Workbench.Experiments.Running;
using Faultline.Workbench.Experiments.Sweeping;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Planning;

/// <summary>The experiments on one write.</summary>
/// <param name="Gap">Why they cannot check it fully; null if they can.</param>
/// <param name="Planned">All of them.</param>
/// <param name="Chosen">Those that the test is to run.</param>
internal sealed record StudiedWrite(WriteGap? Gap, List<Experiment> Planned, List<ChosenExperiment> Chosen)
{
    /// <summary>Gets the step at which it may work better, and should be studied again; null for none.</summary>
    public Step? Earlier { get; init; }
}

/// <summary>Studies a write, lists its experiments, and sweeps them if it can. Several threads can use it.</summary>
/// <param name="testbed">The project with its workload.</param>
/// <param name="options">The options.</param>
internal sealed class WriteExaminer(Testbed testbed, TestOptions options)
{
    private ProjectOutline Project => testbed.Project;

    public StudiedWrite Examine(WaitingWrite write, bool maySweep) => ProgramRun.Guard(() =>
    {
        using var sweep = maySweep ? WriteSweep.Begin(Project, write.Step) : null;
        var study = sweep?.Study ?? Project.Workload.Study(write.Step);
        if (study.Obstacle is not null && write.AtEnd is { Gap: not WriteGap.FailsAlone } atEnd) return atEnd;

        var listed = Catalog.List(Project, write.Subject with { Step = study.Step }, study, options.Checks);
        var planned = Foresight.Mark(Project.Forecast.ModelOf(study), listed);
        var chosen = ChosenExperiment.AllOf(planned, testbed, options.Only, options.IsExhaustive);
        var studied = new StudiedWrite(study.Gap, planned, chosen)
        {
            Earlier = study.Obstacle is not null && write.AtEnd is null ? EarlierUseOf(write.Step) : null,
        };
        var results = sweep?.Run(chosen) ?? [];
        foreach (var one in chosen)
        {
            if (results.TryGetValue(one.Experiment.Name, out var result)) one.Take(result);
            else if (results.GetValueOrDefault(one.Experiment.Resembles ?? "") is { Cause: not null } ofCheaper)
                one.Take(ofCheaper);
        }

        return studied;
    });

    /// <summary>An operation may no longer work or change anything after the workload has used it.</summary>
    private Step? EarlierUseOf(Step step) => Project.Workload.Sent
        .Where(sent => sent is { HasWorked: true, Step.IsGenerated: true } && sent.Step.Key == step.Key)
        .Select(static sent => sent.Step).Take(1).FirstOrDefault(earlier => earlier.Name != step.Name);
}
