using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Programs;
using Faultline.Workbench.References;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Experiments.Running;

/// <summary>Leads the run of a scripted experiment, for <c>test</c>, <c>replay</c> and <c>confirm</c> alike.</summary>
internal static class ScriptRunner
{
    /// <summary>Runs an experiment, from the checkpoint of its workload if its options allow snapshots.</summary>
    public static CompletedRun Run(RunSetup setup, RunOptions options)
    {
        var spec = setup.Settings.Experiment!;
        var rehearsal = options.Controls!.RehearsalOf(spec);
        if (KindOf(spec).BeginsAtBoot) options = options with { Snapshots = null };
        var checkpoint = options.Snapshots is null ? null : rehearsal.Walk.CheckpointBefore(StepOf(spec, rehearsal));
        using var branch = rehearsal.Branches.Resume(checkpoint, (setup, options));
        if (branch is not null) return branch.Run.Finish(Perform(spec, rehearsal, branch));

        using var run = new ProgramRun(setup, options);
        return run.Finish();
    }

    /// <inheritdoc cref="RunScript"/>
    public static ScriptResult? Perform(ProgramRun run, ExperimentSpec spec, Rehearsal rehearsal)
    {
        var branch = rehearsal.Branches.Lead(run, rehearsal.Requests);
        if (KindOf(spec).BeginsAtBoot) return Perform(spec, rehearsal, branch);
        return branch.Session.TakeOver()
            ? Perform(spec, rehearsal, rehearsal.Walk.Advance(branch, StepOf(spec, rehearsal)))
            : null;
    }

    private static ScriptResult Perform(ExperimentSpec spec, Rehearsal rehearsal, Branch branch)
    {
        var run = new ScriptedRun(spec, spec.Script!, rehearsal, branch);
        var evidence = KindOf(spec).Perform(run);
        return evidence.Judge() with { Masked = evidence.Masked, ControlCrashes = new(run.FindCrashesWithoutFault) };
    }

    private static Step? StepOf(ExperimentSpec spec, Rehearsal rehearsal) =>
        spec.Script!.Step is { } name ? rehearsal.StepOf(name) : null;

    private static ScriptKind KindOf(ExperimentSpec spec) =>
        Catalog.Scripted.FirstOrDefault(kind => kind.Name == spec.Kind)
        ?? throw new BadInputException(
            "this build does not know the kind of this experiment: run `faultline test` again");
}
