using Faultline.Workbench.Requests;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Baselines;

/// <summary>The result with which <c>--baseline</c> compares a test.</summary>
/// <param name="Path">Its file.</param>
/// <param name="Findings">Its findings, with those that it knew from a baseline of its own.</param>
internal sealed record EarlierTest(string Path, IReadOnlyList<EarlierFinding> Findings)
{
    public const string Remedy = "give --baseline the test.json of an earlier test of this project";

    /// <summary>Gets the names of its services; none if it is of a release that did not store them.</summary>
    public IReadOnlyList<string> Services { get; init; } = [];

    /// <summary>Gets the names of the experiments that have passed.</summary>
    public IReadOnlySet<string> Passed { get; init; } = new HashSet<string>();

    /// <summary>Gets the calls of each operation that has worked, by its <see cref="Step.Key"/>.</summary>
    public IReadOnlyDictionary<string, HashSet<string>> Calls { get; init; } =
        new Dictionary<string, HashSet<string>>();

    /// <summary>Gets the keys of the writes among them.</summary>
    public IReadOnlySet<string> Writes { get; init; } = new HashSet<string>();

    /// <summary>Refuses a result that has at most half of the services of a project, and the reverse.</summary>
    /// <exception cref="BadInputException">It is of another project.</exception>
    public void CheckServices(IReadOnlyList<string> services)
    {
        if (Services is [] || 2 * Services.Intersect(services).Count() > Math.Min(Services.Count, services.Count))
            return;
        var names = Printable.Line(string.Join(", ", Services.Take(5)));
        throw new BadInputException($"{Path} is of another project, with the services {names}: {Remedy}");
    }

    /// <summary>Refuses a result that shares no operation with a project, apart from its start page.</summary>
    /// <exception cref="BadInputException">It is of another project.</exception>
    public void CheckOperations(IEnumerable<ReachedOperation> operations)
    {
        var startPage = Step.KeyOf("GET /");
        var own = operations.Select(static one => Step.KeyOf(one.Name)).Where(key => key != startPage).ToList();
        var earlier = Calls.Keys.Where(key => key != startPage).ToList();
        if (own.Count > 0 && earlier.Count > 0 && !own.Intersect(earlier).Any())
            throw new BadInputException($"{Path} is of another project, with other operations: {Remedy}");
    }

    /// <summary>Gets whether an operation is new, or makes other calls than before.</summary>
    /// <param name="key">Its <see cref="Step.Key"/>.</param>
    /// <param name="operations">All operations of today.</param>
    public bool HasChanged(string key, IEnumerable<ReachedOperation> operations)
    {
        var today = operations.FirstOrDefault(operation => operation.Worked && Step.KeyOf(operation.Name) == key);
        return !Calls.TryGetValue(key, out var calls) || (today is not null && !calls.SetEquals(today.Calls));
    }

    /// <summary>Says what has become of its findings.</summary>
    /// <param name="known">The findings of today that it has too.</param>
    /// <param name="experiments">The experiments of today.</param>
    /// <param name="isComplete">Whether those are all that their operations have.</param>
    public BaselineResult Compare(
        IReadOnlyList<TestFinding> known, IReadOnlyList<ExperimentResult> experiments, bool isComplete)
    {
        var gone = Findings.Where(earlier => !known.Any(one => earlier.Is(one.Victim.Name, one.Keys, one.Experiments)))
            .ToLookup(earlier => IsFixed(earlier, experiments, isComplete));
        return new BaselineResult(Path, known, [.. gone[true]], [.. gone[false]]);
    }

    private static bool IsFixed(EarlierFinding finding, IReadOnlyList<ExperimentResult> experiments, bool isComplete)
    {
        var outcomes = new List<ExperimentOutcome>();
        foreach (var name in finding.Experiments)
        {
            var same = experiments.Where(experiment => experiment.Name == name).ToList();

            // A fix often changes the call after which an experiment is named. Its kind then stands for it.
            if (same is [] && isComplete && KindOf(name) is { } kind)
                same = [.. experiments.Where(experiment => KindOf(experiment.Name) == kind)];
            if (same is []) return false;
            outcomes.AddRange(same.Select(static experiment => experiment.Outcome));
        }

        return outcomes.Contains(ExperimentOutcome.Recovered)
            && outcomes.TrueForAll(static one => one is ExperimentOutcome.Recovered or ExperimentOutcome.Covered);
    }

    /// <summary>Gets the operation and the kind in the name of an experiment on data; null for other names.</summary>
    private static (string, string)? KindOf(string name) =>
        name.Split('.') is ["data", var operation, var kind, _, ..] ? (operation, kind) : null;
}
