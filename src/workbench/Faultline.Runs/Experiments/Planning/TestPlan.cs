using Faultline.Programs.Sessions;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Experiments.Data;
using Faultline.Workbench.Experiments.Deployments;
using Faultline.Workbench.Experiments.Recovery;
using Faultline.Workbench.Experiments.Running;
using Faultline.Workbench.Programs;
using Faultline.Workbench.References;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Planning;

/// <summary>The experiments of a test, in an order that depends on neither the clock nor the threads.</summary>
internal sealed class TestPlan
{
    /// <summary>With more operations, each gets its best experiments before any gets the others.</summary>
    private const int ManyOperations = 8;

    /// <summary>So many operations come before further restarts, if there are many, or a restart is costly.</summary>
    private const int LeadingOperations = 12;

    private readonly TestOptions _options;
    private readonly List<ChosenExperiment> _data = [];
    private readonly Queue<DataSubject> _subjects;
    private readonly bool _hasManyOperations;
    private int _dealt, _testable;

    /// <param name="used">The project with its workload, if it has one.</param>
    /// <param name="probed">The project for the experiments of recovery.</param>
    /// <param name="old">The project with its old images; null for none.</param>
    /// <param name="options">The options.</param>
    /// <exception cref="BadInputException">No pattern can match any experiment.</exception>
    public TestPlan(Testbed used, Testbed probed, Testbed? old, TestOptions options)
    {
        Used = used;
        Probed = probed;
        _options = options;

        // A second fault needs its first one.
        string[] patterns = [.. options.Only.Select(SecondFaults.FirstOf)];
        var recovery = options.Checks.HasFlag(TestChecks.Recovery) ? Catalog.List(probed.Project) : [];
        if (!options.IsExhaustive) recovery = new Equivalence(probed.Project, recovery).Mark();
        Recovery = Deal(Choose(recovery, probed, patterns));
        (FirstRound, LaterRounds) = InRounds(Recovery);
        if (old is not null) Deployments.AddRange(Deal(Choose([.. new Upgrade().List(old.Project)], old, patterns)));
        if (options.Checks.HasFlag(TestChecks.Deployments))
            Deployments.AddRange(Deal(Choose(Catalog.ListDeployments(used.Project), used, patterns)));

        Subjects = options.Checks == TestChecks.Recovery ? [] : DataSubject.AllOf(used.Project);
        var own = Subjects.Where(subject => (patterns.Length == 0 || patterns.Any(subject.MayMatch)) && IsInShard());
        _subjects = new(own.OrderBy(subject => !HasChanged(subject)));
        _hasManyOperations = _subjects.Count > ManyOperations;
        if (_subjects.Count == 0) RefuseIfEmpty();
    }

    public Testbed Used { get; }

    public Testbed Probed { get; }

    public List<ChosenExperiment> Recovery { get; }

    /// <summary>Gets one of those for each service and each link.</summary>
    public List<ChosenExperiment> FirstRound { get; }

    /// <summary>Gets the others: first the calls that write, and then the rest.</summary>
    public List<ChosenExperiment> LaterRounds { get; }

    public List<ChosenExperiment> Deployments { get; } = [];

    public IEnumerable<ChosenExperiment> Chosen => Recovery.Concat(Deployments).Concat(_data);

    /// <summary>Gets the experiments so far, chosen or not.</summary>
    public List<Experiment> Listed { get; } = [];

    /// <summary>Gets the operations that have not been studied yet.</summary>
    public IReadOnlyCollection<DataSubject> Waiting => _subjects;

    /// <summary>Gets the writes that have worked, chosen or not.</summary>
    public IReadOnlyList<DataSubject> Subjects { get; }

    /// <summary>Gets those that have been studied, by their <see cref="DataSubject.Prefix"/>.</summary>
    public Dictionary<string, StudiedWrite> Studied { get; } = [];

    /// <summary>Gets whether the other experiments should still wait for more operations.</summary>
    public bool PrefersData => _subjects.Count > 0 && _testable < LeadingOperations
        && (_hasManyOperations || Used.Project.Services.Any(Used.Project.IsCostly));

    /// <summary>Gets the next experiments on data: those of new operations, and then those that have waited.</summary>
    /// <param name="count">The number of operations.</param>
    public List<ChosenExperiment> NextOfData(int count)
    {
        if (_subjects.Count > 0)
            return AddOperations(count).FindAll(chosen => !(_hasManyOperations && chosen.Experiment.CanWait));

        var operations = _data.Where(static chosen => chosen.IsDue)
            .GroupBy(static chosen => chosen.Experiment.Script!.Step).Take(count).ToList();
        if (operations.Count > 0) Used.Project.Workload.ForgetStudies();
        return [.. operations.SelectMany(static experiments => experiments)];
    }

    /// <summary>Studies the next operations, and adds their experiments.</summary>
    public List<ChosenExperiment> AddOperations(int count)
    {
        var subjects = _subjects.Take(count).ToList();
        var (project, before) = (Used.Project, _data.Count);
        project.Workload.ForgetStudies();
        var studies = Threads.Select(subjects, _options.Threads, Study, progress: null);
        foreach (var study in studies)
        {
            var subject = _subjects.Dequeue() with { Step = study.Step };
            if (study.Obstacle is null) _testable++;
            var planned = Catalog.List(project, subject, study, _options.Checks);
            var chosen = Choose(planned, Used, _options.Only);
            Studied[subject.Prefix] = new StudiedWrite(study.Gap, planned, chosen);
            _data.AddRange(chosen);
        }

        if (_subjects.Count == 0) RefuseIfEmpty();
        return _data[before..];
    }

    /// <summary>Adds a second fault at the calls that only a first one has brought about.</summary>
    public List<ChosenExperiment> AddSecondFaults()
    {
        const int usualCount = 4;
        var survived = Recovery.Where(static chosen => chosen.Result.Outcome == ExperimentOutcome.Recovered)
            .Select(static chosen => (chosen.Experiment, chosen.Trial.NewCalls));
        var all = SecondFaults.List(Probed.Project, survived);
        var marked = all.Select((experiment, index) =>
            index < usualCount ? experiment : experiment with { CoveredBy = all[usualCount - 1].Name });
        var chosen = Choose([.. marked], Probed, _options.Only);
        Recovery.AddRange(chosen);
        return chosen;
    }

    private static (List<ChosenExperiment> First, List<ChosenExperiment> Later) InRounds(List<ChosenExperiment> all)
    {
        var first = all.Where(static chosen => chosen.IsDue)
            .Where(static chosen => chosen.Experiment.Cell.Table is MatrixCell.Services or MatrixCell.Connections)
            .OrderBy(static chosen => chosen.Experiment.Kind is not (Crash or Reset or PowerLoss))
            .DistinctBy(static chosen => chosen.Experiment.Cell.Row).ToList();
        return (first, [.. all.Except(first).OrderByDescending(static chosen => FindsMuch(chosen.Experiment))]);

        static bool FindsMuch(Experiment experiment) => experiment.Kind is RestartWithout or NewAddress
            || (experiment.Plan.Faults is [CallFault { Call: { } call }] && !CallEffects.IsRead(call));
    }

    /// <summary>
    /// An operation that no longer works or changes anything after the workload is studied where the workload has used
    /// it.
    /// </summary>
    private OperationStudy Study(DataSubject subject) => ProgramRun.Guard(() =>
    {
        var workload = Used.Project.Workload;
        var study = workload.Study(subject.Step);
        var earlier = workload.Sent.FirstOrDefault(
            sent => sent is { HasWorked: true, Step.IsGenerated: true } && sent.Step.Key == subject.Step.Key);
        if (study.Obstacle is null || earlier is null) return study;
        var first = workload.Study(earlier.Step);
        return first.Obstacle is null || !study.Sent.HasWorked ? first : study;
    });

    private bool HasChanged(DataSubject subject) =>
        _options.Earlier?.HasChanged(subject.Step.Key, Used.Project.Reach?.Operations ?? []) == true;

    private void RefuseIfEmpty()
    {
        if (_options.Only is not [var first, ..] || Chosen.Any() || _options.Shard.Count > 1) return;
        throw new BadInputException($"--only cannot be \"{SecondFaults.FirstOf(first)}\": {ExplainNoMatch(first)}");
    }

    private string ExplainNoMatch(string pattern)
    {
        if (pattern.StartsWith(DataKind.Prefix, StringComparison.Ordinal))
        {
            if (!_options.Checks.HasFlag(TestChecks.Data)) return "add data to --checks";
            if (Subjects.Count == 0)
                return "no request that writes has worked, so give --requests a file, or run your tests after --";
            if (Studied.Values.FirstOrDefault() is { Planned: [], Gap: { } gap })
                return $"the write has no experiments, since {gap.Describe()}. {gap.Remedy()}";
        }

        var examples = Listed.DistinctBy(static experiment => experiment.Kind).Select(static one => one.Name).ToList();
        if (Subjects is [var subject, ..]) examples.Add($"{subject.Prefix}*");
        return examples.Count > 0
            ? $"there are experiments such as {string.Join(", ", examples)}"
            : "the groups of --checks have no experiment in this project, so choose others";
    }

    private List<ChosenExperiment> Choose(List<Experiment> experiments, Testbed testbed, IReadOnlyList<string> patterns)
    {
        Listed.AddRange(experiments);
        var chosen = experiments.Where(experiment => patterns.Count == 0 || patterns.Any(experiment.Matches))
            .Select(experiment => new ChosenExperiment(experiment, testbed, mayBeBrief: !_options.IsExhaustive))
            .ToList();
        var covers = chosen.Where(static one => one.Experiment.CoveredBy is null)
            .ToDictionary(static one => one.Experiment.Name);
        foreach (var one in chosen.Where(_ => !_options.IsExhaustive))
            one.Cover = covers.GetValueOrDefault(one.Experiment.CoveredBy ?? "");
        return chosen;
    }

    /// <summary>Keeps the share of this shard. A covered experiment goes with the one that stands for it.</summary>
    private List<ChosenExperiment> Deal(List<ChosenExperiment> all)
    {
        var own = all.Where(chosen => chosen.Cover is null && IsInShard()).ToHashSet();
        return all.FindAll(chosen => own.Contains(chosen.Cover ?? chosen));
    }

    private bool IsInShard() => _dealt++ % _options.Shard.Count == _options.Shard.Number - 1;
}

/// <summary>The experiments on one write.</summary>
/// <param name="Gap">Why they cannot check it fully; null if they can.</param>
/// <param name="Planned">All of them.</param>
/// <param name="Chosen">Those that the test is to run.</param>
internal sealed record StudiedWrite(WriteGap? Gap, List<Experiment> Planned, List<ChosenExperiment> Chosen);
