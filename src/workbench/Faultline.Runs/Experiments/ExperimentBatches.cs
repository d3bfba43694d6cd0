using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Experiments.Locating;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Experiments.Reporting;
using Faultline.Workbench.Experiments.Running;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Experiments;

/// <summary>Runs the experiments of a plan, some at a time, and proves what they find.</summary>
/// <remarks>
/// A brief run or a sweep may only nominate its experiment for an ordinary run. That is left out if an earlier
/// experiment has looked the same and was judged, so the sizes of the batches change no result.
/// </remarks>
/// <param name="plan">The plan.</param>
/// <param name="options">The options. Their cancellation includes the time limit.</param>
/// <param name="tally">Counts the runs.</param>
/// <param name="farm">The farm that performs them; null for this machine.</param>
internal sealed class ExperimentBatches(TestPlan plan, TestOptions options, CampaignTally tally, FarmChoice? farm)
{
    private readonly Dictionary<string, ChosenExperiment> _proven = [];
    private readonly HashSet<string> _announced = [];
    private readonly LineFinder _lines = new(plan.Used);
    private bool _hasRepeated;

    public TestOptions Options => options;

    public CampaignTally Tally => tally;

    /// <summary>Gets why the run of an experiment could not be saved; null if all were.</summary>
    public BadInputException? SaveError { get; private set; }

    /// <summary>Gets the experiments that ran differently without a snapshot.</summary>
    public List<RunNote> Notes { get; } = [];

    public void Run(IReadOnlyCollection<ChosenExperiment> batch)
    {
        foreach (var chosen in batch.Where(static chosen => chosen.Result.Swept)) ShowProgress(chosen);
        var due = batch.Where(static chosen => chosen.IsDue).ToList();
        if (due.Count == 0) return;
        Perform([.. due.Where(static chosen => chosen.Suspicion is null), .. FirstOfEachCause(due)]);
        while (FirstOfEachCause(due) is [_, ..] next) Perform(next);
        Conclude();
    }

    /// <summary>Gives experiments that have passed in a sweep an ordinary run, which sees more than rows.</summary>
    public void RunInFull(List<ChosenExperiment> swept)
    {
        Perform(swept);
        Conclude();
    }

    /// <summary>Repeats the first scripted finding from nothing, and all others if that one runs differently.</summary>
    /// <remarks>This comes last, because it takes a start and the whole workload.</remarks>
    public void RepeatScripts()
    {
        foreach (var chosen in plan.Chosen.Where(static one => one.Trial.Findings.Count > 0))
        {
            if (chosen.Experiment.Kind is not ScriptKind { BeginsAtBoot: false }) continue;
            chosen.Trial = Repeat(chosen, isFromNothing: true);
            if (Notes.Count == 0) return;
        }
    }

    /// <summary>Saves the run of an experiment, and lets go of it. A full disk must not cost the verdict.</summary>
    public ExperimentTrial Save(ExperimentTrial trial)
    {
        var name = trial.Planned.Spec.Name;
        var unsaved = trial with { Run = null };

        // An operation has dozens of experiments, and each run repeats the whole workload.
        var isDull = trial is
        {
            Planned.Spec.Script: not null,
            Result.Outcome: ExperimentOutcome.Recovered or ExperimentOutcome.NoEffect
        };
        if (trial.Run is not { } run || options.Save is null || trial.IsNominated
            || (isDull && options.Only.Count == 0))
            return unsaved;
        try
        {
            options.Save(name, run);
            return unsaved with { Result = trial.Result with { Folder = name } };
        }
        catch (BadInputException error) when (options.SurvivesSaveErrors)
        {
            SaveError ??= error;
            return unsaved;
        }
    }

    /// <summary>Takes the result of an experiment.</summary>
    public void Take(ChosenExperiment chosen, ExperimentTrial trial)
    {
        var (suspicion, wasSwept) = (chosen.Suspicion, chosen.Result.Swept);
        var isExplained = trial.Result.Outcome == ExperimentOutcome.Broken
            || (chosen.IsDue && trial is { Result.Outcome: ExperimentOutcome.Recovered, Remarks: [_, ..] });
        if (suspicion is not null && isExplained) _proven[suspicion] = chosen;
        chosen.Trial = trial;
        if (trial.IsNominated) return;
        if (!wasSwept) ShowProgress(chosen);

        // A scripted run on this machine proves its finding by itself.
        if (farm is null && chosen.Experiment.Script is not null && trial.Findings.Count > 0) Announce(chosen);
    }

    /// <summary>Gets one nominated experiment for each suspicion, and covers those whose cause is proven.</summary>
    private List<ChosenExperiment> FirstOfEachCause(List<ChosenExperiment> experiments)
    {
        foreach (var chosen in experiments)
            if (chosen.Suspicion is { } suspicion)
                chosen.Cover = _proven.GetValueOrDefault(suspicion);
        return [.. experiments.Where(static one => one.Suspicion is not null).DistinctBy(static one => one.Suspicion)];
    }

    private void ShowProgress(ChosenExperiment chosen) =>
        options.Progress?.Invoke(chosen.Result, plan.Chosen.Count(static one => one.Cover is null));

    private void Conclude()
    {
        ConfirmFindings();
        FindLines();
    }

    private void Perform(List<ChosenExperiment> experiments)
    {
        foreach (var some in experiments.GroupBy(static chosen => chosen.Testbed.Runner))
        {
            new TestSource(this, [.. some]).Run(farm, options.Cancellation);
            options.Cancellation.ThrowIfCancellationRequested();
        }
    }

    /// <summary>Announces the findings of an experiment that no earlier one has shown.</summary>
    private void Announce(ChosenExperiment chosen)
    {
        var name = chosen.Experiment.Name;
        foreach (var finding in FindingGroups.Of(plan.Probed.Project, plan.Chosen, options.Earlier))
        {
            var isNew = finding.Experiments.Contains(name) && !finding.Experiments.Any(_announced.Contains);
            if (isNew) Announce(finding);
        }

        _announced.Add(name);
    }

    private void Announce(TestFinding finding) =>
        options.Announce?.Invoke($"{(finding.IsKnown ? "known" : "found")}: {finding.Sentence}");

    /// <summary>
    /// Announces new findings. The first is repeated from nothing, which shows that snapshots can be trusted.
    /// </summary>
    private void ConfirmFindings()
    {
        while (FindingGroups.Of(plan.Probed.Project, plan.Chosen, options.Earlier).Find(IsNew) is { } finding)
        {
            var chosen = FirstOf(finding);
            var isFromNothing = chosen.Experiment.Script is null && (!_hasRepeated || Notes.Count > 0);
            _hasRepeated |= isFromNothing;
            var isKnown = finding.Experiments.Any(_announced.Contains);
            _announced.Add(chosen.Experiment.Name);
            if (isFromNothing || farm is not null) chosen.Trial = Repeat(chosen, isFromNothing);
            if (!isKnown && chosen.Trial.Findings.Count > 0) Announce(finding);
        }

        bool IsNew(TestFinding finding) => !_announced.Contains(finding.Experiments[0]);
    }

    /// <summary>Looks for the lines of each bug, in the first experiment that shows it.</summary>
    private void FindLines()
    {
        while (FindingGroups.Of(plan.Probed.Project, plan.Chosen, options.Earlier).Find(LacksLines) is { } finding)
        {
            var chosen = FirstOf(finding);
            foreach (var own in chosen.Trial.Findings) chosen.Lines.TryAdd(own.Subject, _lines.Find(chosen, own));
        }

        bool LacksLines(TestFinding finding) => !FirstOf(finding).Lines.ContainsKey(finding.Victim.Name);
    }

    private ChosenExperiment FirstOf(TestFinding finding) =>
        plan.Chosen.First(chosen => chosen.Experiment.Name == finding.Experiments[0]);

    private ExperimentTrial Repeat(ChosenExperiment chosen, bool isFromNothing)
    {
        var trial = chosen.Trial;
        var again = chosen.Testbed.Runner.Repeat(trial.Planned, isFromNothing);
        if (again.Result.TraceHash == trial.Result.TraceHash) return trial.Result.Folder is null ? Save(again) : trial;

        var reason = $"{trial.Planned.Spec.Name} ran differently when it was repeated without the snapshot";
        var changed = again.Run?.Inputs.Paths.FirstOrDefault(chosen.Testbed.Lifetime.HasChanged);
        var cause = changed is null
            ? again.Run?.Warning
            : $"its programs use {Printable.Line(changed)}, which has changed during the test";
        Notes.Add(new(NoteKind.Happened, cause is null ? reason : $"{reason}: {cause}"));
        return Save(again.Findings.Count > 0 ? again : ExperimentTrial.Undecided(trial.Planned, reason) with
        {
            Run = again.Run,
        });
    }
}
