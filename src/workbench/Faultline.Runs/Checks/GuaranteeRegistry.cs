using Faultline.Checking.Decisions;
using Faultline.Checking.Streams;
using Faultline.Checking.Verdicts;
using Faultline.Simulation.Clocks;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Checks;

/// <summary>
/// The names of all guarantees and how they are checked. Systems of your own bring their guarantees as <see cref="CheckedPromise"/> (<see
/// cref="SystemRegistry.Add"/>).
/// </summary>
public static class GuaranteeRegistry
{
    private static readonly string Convergence = Promise.Convergence(default).Name;

    /// <summary>The guarantees of nodes that are checked by the events that the nodes report during a run.</summary>
    internal static IReadOnlyDictionary<string, Func<RunSetup, INodeEventChecker>> OfNodes { get; } =
        new Dictionary<string, Func<RunSetup, INodeEventChecker>>(StringComparer.Ordinal)
        {
            [Promise.Agreement.Name] = static _ => new AgreementChecker(),
            [Promise.Integrity.Name] = static _ => new IntegrityChecker(),
            [Promise.Validity.Name] = static _ => new ValidityChecker(),
            [Promise.PromisesKept.Name] = static _ => new PromisesKeptChecker(),
            [Promise.OneLeader.Name] = static _ => new OneLeaderChecker(),
            [Promise.Conservation.Name] = static _ => new SupplyChecker(),
            [Promise.ClockError.Name] = static setup =>
                new ClockErrorChecker(SimulatedClock.Epoch, setup.Cluster.Options.Number("max-drift")),
            [Promise.SortedIds(default).Name] = static setup => new IdOrderChecker(setup.Cluster.Options.Milliseconds("sorted-within")),
            [Promise.StreamIntegrity.Name] = static _ => new StreamIntegrityChecker(),
            [Promise.Accountability.Name] = static setup =>
                new AccountabilityChecker(setup.Plan.Faults.SelectMany(static fault => fault.Liars).ToHashSet()),
            [Convergence] = static setup => new ReplicaConvergenceChecker(
                setup.Plan.HealedAt, BoundOf(setup, Convergence), setup.Settings.Duration, setup.Plan.Lost.ToHashSet()),
        };

    /// <summary>The guarantees that can be checked from a history. The first one that applies to a data model is its default.</summary>
    public static IReadOnlyList<Consistency> OfHistories =>
        [.. Consistency.BuiltIn, .. SystemRegistry.Own.SelectMany(Consistency.OfSystem)];

    private static TimeSpan BoundOf(RunSetup setup, string name) => setup.Promises.First(guarantee => guarantee.Name == name).Bound;

    /// <summary>The data models. If several match a history, the first one is used.</summary>
    public static IReadOnlyList<CheckedModel> Models =>
    [
        .. CheckedModel.BuiltIn,
        .. SystemRegistry.Own.Where(static system => Consistency.OfSystem(system).Count > 0).Select(CheckedModel.OfSystem),
    ];
}
