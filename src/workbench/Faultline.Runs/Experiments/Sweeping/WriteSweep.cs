using Faultline.Workbench.Experiments.Data;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Sweeping;

/// <summary>What a sweep says about one experiment. It can pass it, but never accuse.</summary>
/// <param name="Cause">What an ordinary run must prove, alike for all that show it; null if it has passed.</param>
/// <param name="Masked">What was left out when its rows were compared.</param>
internal sealed record SweptResult(string? Cause, IReadOnlyList<MaskedField> Masked);

/// <summary>Runs the study of one write and its experiments in one run, and compares only rows.</summary>
internal sealed class WriteSweep : IDisposable
{
    private readonly ProjectOutline _project;
    private readonly Sweep _sweep;

    private WriteSweep(ProjectOutline project, Sweep sweep, Step step)
    {
        _project = project;
        _sweep = sweep;
        Study = project.Workload.In(sweep).Study(step);
    }

    public OperationStudy Study { get; }

    /// <summary>Gets whether the trace of a step suggests that it can be swept.</summary>
    public static bool Suits(ProjectOutline project, Step step) =>
        project.Forecast.TraceOf(step) is { } trace && project.Workload.Sweeps.MaySuit(trace);

    /// <summary>Studies a write; null if putting its rows back does not undo it.</summary>
    public static WriteSweep? Begin(ProjectOutline project, Step step)
    {
        if (project.Forecast.TraceOf(step) is not { } trace || !project.Workload.Sweeps.Suit(trace)) return null;
        var sweep = project.Workload.Sweeps.Begin(step);
        WriteSweep? valid = null;
        try
        {
            var begun = new WriteSweep(project, sweep, step);
            return valid = begun.AreReadsUndone() ? begun : null;
        }
        finally
        {
            if (valid is null) sweep.Dispose();
        }
    }

    /// <summary>Runs those experiments that it can, as long as nothing spoils it. Call it once.</summary>
    /// <returns>Their results, by their names. All others need an ordinary run.</returns>
    public Dictionary<string, SweptResult> Run(IEnumerable<ChosenExperiment> experiments)
    {
        var results = new Dictionary<string, SweptResult>();
        var fitting = experiments.Where(chosen => chosen.IsDue && Fits(chosen.Experiment))
            .OrderBy(chosen => WearOf(chosen.Experiment)).ToList();
        if (fitting.Count == 0) return results;

        Study.LookOnlyAtRows();
        _sweep.ExpectAlike(Study.Once, Study.Run([Study.Move], MaskReason.Clock));
        foreach (var chosen in fitting.TakeWhile(_ => !_sweep.IsSpoiled))
            if (Run(chosen) is { } result)
                results[chosen.Experiment.Name] = result;
        return results;
    }

    public void Dispose() => _sweep.Dispose();

    /// <summary>The study has read the data last, so a cache in the application would still show the write.</summary>
    private bool AreReadsUndone()
    {
        if (_sweep.IsSpoiled || !Study.Sent.HasWorked) return !_sweep.IsSpoiled;
        using var branch = _sweep.Open();
        var trial = new DataTrial(Study, branch, []);
        var data = trial.Look(mayLogIn: false);
        if (IsAsNever(Study.Judge)) return !_sweep.IsSpoiled;

        // A list may have another order each time.
        var masks = Study.Judge.Masks.With(data, trial.Look(mayLogIn: false), MaskReason.Reading);
        return IsAsNever(Study.Judge with { Masks = masks }) && !_sweep.IsSpoiled;

        bool IsAsNever(DataJudge judge) => judge.Judge(data, [Study.Never]).HasNoDifference;
    }

    private IEnumerable<Step> StepsOf(Experiment experiment) =>
        (experiment.Script!.Moves ?? []).Select(move => _project.Workload.StepOf(move.Step));

    /// <summary>
    /// A partner that changes files uses up its run, many refusals may use up a pool, and a deletion may cascade.
    /// </summary>
    private (bool, bool, bool) WearOf(Experiment experiment) => (
        !StepsOf(experiment).All(step => Suits(_project, step)),
        experiment.Kind is Refusals,
        StepsOf(experiment).Any(static step => step.Method == "DELETE"));

    /// <summary>A disturbed job may run again minutes later.</summary>
    private bool IsInJob(Experiment experiment) => Study.JobCalls.Exists(call => call.Point == experiment.Script!.Call);

    private bool Fits(Experiment experiment) => experiment.Kind is DataKind { CanBeSwept: true } && !IsInJob(experiment)
        && StepsOf(experiment).All(
            step => _project.Forecast.TraceOf(step) is { } trace && _project.Workload.Sweeps.Follow(trace));

    private SweptResult? Run(ChosenExperiment chosen)
    {
        var (experiment, spec) = (chosen.Experiment, chosen.Next.Spec);
        using var branch = _sweep.Open();
        var (watch, crashes) = (new DataTrial(Study, branch, []), branch.Session.Crashes.Count);
        _sweep.Differences.Clear();
        var run = new ScriptedRun(spec, spec.Script!, Study.Rehearsal, branch);
        var evidence = ((DataKind)experiment.Kind).Perform(run);
        var result = evidence.Judge();

        // A hold or a fault that has met nothing is still waiting for its call.
        var isUnusual = result.HasNoEffect || watch.HasRestart || branch.Session.Crashes.Count > crashes;
        if (isUnusual || experiment.Kind is Refusals) _sweep.Retire(branch);
        if (isUnusual || _sweep.IsSpoiled) return null;
        var hasPassed = result is { Finding: null, Gap: null, Remarks: [] } && _sweep.Differences.Count == 0;
        return new SweptResult(hasPassed ? null : CauseOf(experiment), evidence.Masked);
    }

    /// <summary>One proof serves all calls at which a write and a partner spoil the same columns.</summary>
    private string CauseOf(Experiment experiment)
    {
        var partner = experiment.Script!.Moves is [.., var last] ? last.Step : experiment.Kind.Name;
        return $"{Study.Step.Name} {partner} {string.Join(' ', _sweep.Differences)}";
    }
}
