using Faultline.Checking.Verdicts;
using Faultline.Programs;
using Faultline.Simulation.Worlds;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Assertions;

/// <summary>What the assertions inside programs mean for one run.</summary>
/// <param name="Counts">All of them.</param>
/// <param name="Failures">
/// Those that failed, in that order. Each is a guarantee of its own, so that a run is shrunk for one and the same.
/// </param>
/// <param name="Guidance">How near they came to other results.</param>
internal sealed record RunAssertions(
    IReadOnlyList<AssertionCount> Counts, IReadOnlyList<PromiseReport> Failures,
    IReadOnlyList<AssertionGuidance> Guidance)
{
    private const string Prefix = "assertion: ";

    public static RunAssertions None { get; } = new([], [], []);

    /// <summary>Judges the assertions of a run.</summary>
    /// <exception cref="BadInputException">A program has sent one that cannot be read.</exception>
    public static RunAssertions Of(BoundCluster cluster, ProgramResult result)
    {
        if (result.BadMessage is { } bad && !cluster.Spec.Allowed.Has(Allowances.BadLines))
            throw new BadInputException(bad + Allowances.Hint(Allowances.BadLines));
        var mayBeMissed = cluster.Spec.Allowed.Has(Allowances.Unreached);
        return new(
            AssertionCount.Sum(
                result.Assertions.Select(one => AssertionCount.Of(one) with { MayBeMissed = mayBeMissed })),
            [
                .. result.Assertions.Where(static one => one.Failure is not null)
                    .OrderBy(static one => one.Failure!.Time).DistinctBy(static one => one.Message)
                    .Select(one => Report(cluster, one, one.Failure!)),
            ],
            result.Guidance);
    }

    /// <summary>Gets the name of the guarantee that fails with an assertion.</summary>
    public static string NameOf(string message) => Prefix + message;

    /// <summary>Gets whether a guarantee is an assertion. A run has those only if they have failed.</summary>
    public static bool IsOne(string guarantee) => guarantee.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>Gives a search a hint for each result, and for each extreme of a guidance.</summary>
    public void Guide(WorldObserver search)
    {
        foreach (var one in Counts)
        {
            if (one.TrueRuns > 0) Hint($"{one.Message} is true");
            if (one.FalseRuns > 0) Hint($"{one.Message} is false");
        }

        foreach (var (message, least, most) in Guidance)
        {
            Hint(FormattableString.Invariant($"{message} falls to {Step(least)}"));
            Hint(FormattableString.Invariant($"{message} rises to {Step(most)}"));
        }

        void Hint(string text) =>
            search.OnNodeEvent(default, NodeId.Client(1), new NodeEvent(NodeEventKind.Hint, Text: text));
    }

    /// <summary>Keeps the sign, the exponent and two more bits: four steps from one power of two to the next.</summary>
    private static long Step(double value) => BitConverter.DoubleToInt64Bits(value) >> 50;

    private static PromiseReport Report(BoundCluster cluster, ProgramAssertion assertion, AssertionFailure failure)
    {
        var (statement, result) = assertion.Kind == AssertionKind.Unreachable
            ? ("no program reaches it", "reached")
            : ("its condition is always true", "false");
        var detail = $"{result} on {cluster.NameOf(failure.Host)} at {TimeWords.Of(failure.Time)}"
            + (assertion.Place.Length > 0 ? $", in {assertion.Place}" : "")
            + (failure.Details.Length > 0 ? $": {failure.Details}" : "");

        // A result would take this invisible character for the beginning of a time.
        return new PromiseReport(
            NameOf(assertion.Message), statement,
            new CheckResult(Verdict.Broken, detail.Replace('\u2063', ' ')) { ShownAt = failure.Time });
    }
}
