using Faultline.Programs.Sessions;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Experiments.Data;
using Faultline.Workbench.Experiments.Deployments;
using Faultline.Workbench.Experiments.Recovery;
using Faultline.Workbench.Experiments.Running;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Planning;

/// <summary>The experiments of a test, in an order that depends on neither the clock nor the threads.</summary>
internal sealed class TestPlan
{
    /// <summary>With more operations, each gets its best experiments before any gets the others.</summary>
    private const int ManyOperations = 8;

    private readonly TestOptions _options;
    private readonly List<ChosenExperiment> _data = [];
    private readonly WriteQueue _queue;
    private readonly bool _hasManyOperations;
    private int _dealt;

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
        _queue = new WriteQueue(used.Project, [.. own], HasChanged);
        _hasManyOperations = _queue.Count > ManyOperations;
        IsLarge = _hasManyOperations || (_queue.Count > 0 && used.Project.Services.Any(used.Project.IsCostly));
        if (_queue.Count == 0) RefuseIfEmpty();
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
    public IReadOnlyCollection<DataSubject> Waiting => [.. _queue.Subjects];

    /// <summary>Gets the writes that have worked, chosen or not.</summary>
    public IReadOnlyList<DataSubject> Subjects { get; }

    /// <summary>Gets those that have been studied, by their <see cref="DataSubject.Prefix"/>.</summary>
    public Dictionary<string, StudiedWrite> Studied { get; } = [];

    /// <summary>Gets whether its data takes so long that it comes first, and is swept where it can be.</summary>
    public bool IsLarge { get; }

    public bool HasDataToDo => _queue.Count > 0 || _data.Exists(static chosen => chosen.IsDue);

    /// <summary>Gets the next experiments on data: those of new operations, and then those that have waited.</summary>
    /// <param name="count">The number of operations.</param>
    public List<ChosenExperiment> NextOfData(int count)
    {
        if (_queue.Count == 0) return OfNextOperations(static chosen => chosen.IsDue, count);
        var added = AddOperations(count, maySweep: IsLarge && !_options.IsExhaustive);
        return added.FindAll(chosen => !_hasManyOperations || !chosen.Experiment.CanWait
            || chosen.Result.Swept || chosen.Suspicion is not null);
    }

    /// <summary>Gets the next experiments that only a sweep has run.</summary>
    public List<ChosenExperiment> NextOfSwept(int count) =>
        OfNextOperations(static chosen => chosen.Result.Swept, count);

    /// <summary>Studies the next operations, and adds their experiments. After a stop, finished ones stay.</summary>
    public List<ChosenExperiment> AddOperations(int count, bool maySweep)
    {
        var (writes, before) = (_queue.Peek(count), _data.Count);
        var (examiner, studied) = (new WriteExaminer(Used, _options), new StudiedWrite?[writes.Count]);
        Used.Project.Workload.TrimStudies();
        try
        {
            Threads.ForEach(
                writes.Count, _options.Threads, index => studied[index] = examiner.Examine(writes[index], maySweep));
        }
        finally
        {
            foreach (var (write, result) in writes.Zip(studied))
                if (result is not null)
                    Add(write, result);
        }

        if (_queue.Count == 0) RefuseIfEmpty();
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

    private void Add(WaitingWrite write, StudiedWrite studied)
    {
        _queue.Remove(write);
        if (studied.Earlier is { } earlier)
        {
            _queue.Postpone(write with { Step = earlier, AtEnd = studied with { Earlier = null } });
            return;
        }

        Studied[write.Subject.Prefix] = studied;
        Listed.AddRange(studied.Planned);
        _data.AddRange(studied.Chosen);
    }

    private List<ChosenExperiment> OfNextOperations(Func<ChosenExperiment, bool> isWanted, int count)
    {
        var operations = _data.Where(isWanted).GroupBy(static chosen => chosen.Experiment.Script!.Step).Take(count);
        var experiments = operations.SelectMany(static some => some).ToList();
        if (experiments.Count > 0) Used.Project.Workload.TrimStudies();
        return experiments;
    }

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
        return ChosenExperiment.AllOf(experiments, testbed, patterns, _options.IsExhaustive);
    }

    /// <summary>Keeps the share of this shard. A covered experiment goes with the one that stands for it.</summary>
    private List<ChosenExperiment> Deal(List<ChosenExperiment> all)
    {
        var own = all.Where(chosen => chosen.Cover is null && IsInShard()).ToHashSet();
        return all.FindAll(chosen => own.Contains(chosen.Cover ?? chosen));
    }

    private bool IsInShard() => _dealt++ % _options.Shard.Count == _options.Shard.Number - 1;
}
