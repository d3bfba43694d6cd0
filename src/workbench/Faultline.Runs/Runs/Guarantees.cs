using Faultline.Checking.Decisions;
using Faultline.Checking.Progress;
using Faultline.Checking.Properties;
using Faultline.Checking.Verdicts;
using Faultline.Maelstrom.Labs;
using Faultline.Workbench.Checks;

namespace Faultline.Workbench.Runs;

/// <summary>Finds the check for each guarantee of a system by its name.</summary>
/// <remarks>
/// A <see cref="CheckedPromise"/> brings its check along. The checks of the others are in the <see cref="GuaranteeRegistry"/>: some judge
/// what nodes report, and the rest the history alone.
/// </remarks>
internal static class Guarantees
{
    private static readonly string NoLostWrites = Promise.NoLostWrites(default).Name;

    private static readonly string BoundedStaleness = Promise.BoundedStaleness(default).Name;

    private static readonly Promise[] OfSessions =
        [Promise.ReadYourWrites, Promise.MonotonicReads, Promise.MonotonicWrites, Promise.WritesFollowReads];

    private static readonly string[] OfSingleValues = [.. OfSessions.Select(static guarantee => guarantee.Name), Promise.Causal.Name];

    /// <summary>The guarantees that can be checked for any system, since the history alone decides them.</summary>
    public static IReadOnlyList<Promise> Checkable { get; } =
    [
        Promise.Linearizable, Promise.Causal, .. OfSessions, Promise.BoundedStaleness(TimeSpan.Zero),
        Promise.NoLostWrites(TimeSpan.FromSeconds(10)),
    ];

    /// <summary>Reads names of <see cref="Checkable"/> that are joined by commas.</summary>
    public static bool TryParseNames(string text, out string names)
    {
        names = text;
        return text.Split(',').All(static name => Checkable.Any(guarantee => guarantee.Name == name));
    }

    /// <summary>Gets the guarantees that a run checks: those of its system, and those that the user has added.</summary>
    public static IReadOnlyList<Promise> Of(SystemDefinition system, Cluster cluster, RunSettings settings)
    {
        var own = system.Promises(cluster);
        if (settings.Check is not { } names) return own;
        var added = names.Split(',').Distinct().Where(name => own.All(guarantee => guarantee.Name != name));
        return [.. own, .. added.Select(static name => Checkable.First(guarantee => guarantee.Name == name))];
    }

    /// <summary>Whether a guarantee is one of progress: it says how soon something happens, and not what never happens.</summary>
    public static bool IsOfProgress(Promise guarantee) => guarantee.Bound > TimeSpan.Zero && guarantee.Name != BoundedStaleness;

    /// <summary>Returns why a guarantee cannot be checked; null if it can.</summary>
    public static string? Validate(Promise guarantee) =>
        guarantee is CheckedPromise or LabRule || IsOfProgress(guarantee) || guarantee.Name == BoundedStaleness
            || GuaranteeRegistry.OfNodes.ContainsKey(guarantee.Name)
            || Consistency.BuiltIn.Any(consistency => consistency.Name == guarantee.Name)
            ? null
            : $"nothing checks the guarantee {guarantee.Name}: make it a {nameof(CheckedPromise)}, which brings its check along";

    /// <summary>Starts the checker that watches the nodes for a guarantee; null if the history alone shows whether it held.</summary>
    public static INodeEventChecker? Watch(Promise guarantee, RunSetup setup) =>
        guarantee is CheckedPromise own
            ? own.Start(new FaultTimes(setup.Plan.HealedAt, setup.Settings.Duration, setup.Plan.Lost.ToHashSet()))
        : GuaranteeRegistry.OfNodes.TryGetValue(guarantee.Name, out var start) ? start(setup)
        : null;

    /// <summary>Judges a guarantee by the history alone.</summary>
    public static CheckResult Check(Promise guarantee, RunSetup setup, History history, CheckTerms terms)
    {
        if (guarantee is LabRule rule) return rule.Check(new LabHistory(history, setup.Plan, setup.Cluster));
        if (guarantee.Name == NoLostWrites)
            return LostWritesChecker.Check(history, setup.Settings.Clients, setup.Plan.HealedAt, guarantee.Bound);
        if (guarantee.Name == BoundedStaleness)
            return LostWritesChecker.Check(history, setup.Settings.Clients, healed: TimeSpan.Zero, guarantee.Bound);
        if (IsOfProgress(guarantee)) return CheckProgress(guarantee.Bound, setup, history);

        var data = history.OfData();
        return OfSingleValues.Contains(guarantee.Name)
            ? Deletions.Check(data, values => CheckConsistency(guarantee, values, terms))
            : CheckConsistency(guarantee, data, terms);
    }

    /// <summary>
    /// Checks progress after the last fault, and in long pauses before: a system that has stopped may recover with the next fault.
    /// </summary>
    private static CheckResult CheckProgress(TimeSpan bound, RunSetup setup, History history)
    {
        var lost = Lost(setup);
        foreach (var (from, until) in setup.Plan.Pauses.Where(pause => pause.Until - pause.From > bound))
        {
            var earlier = ProgressChecker.Check(history, setup.Settings.Clients, from, bound, until, lost);
            if (earlier.Verdict == Verdict.Broken) return earlier;
        }

        return ProgressChecker.Check(history, setup.Settings.Clients, setup.Plan.HealedAt, bound, setup.Settings.Duration, lost);
    }

    private static CheckResult CheckConsistency(Promise guarantee, History data, CheckTerms terms)
    {
        foreach (var consistency in Consistency.BuiltIn.Where(consistency => consistency.Name == guarantee.Name))
            if (CheckedModel.BuiltIn.FirstOrDefault(model => consistency.AppliesTo(model) && model.FitsAll(data)) is { } model)
                return consistency.Run(data, model, terms).Result;
        return new CheckResult(Verdict.Undecided,
            "no model here has all operations of this run: give your own with "
            + $"{nameof(CheckedPromise)}.{nameof(CheckedPromise.LinearizableAs)}");
    }

    /// <summary>The places of the users whose own host is gone for good, or lies.</summary>
    private static HashSet<int> Lost(RunSetup setup)
    {
        var lost = setup.Plan.Lost.Concat(setup.Unbound).ToHashSet();
        return [.. setup.UserHosts.Index().Where(user => lost.Contains(user.Item)).Select(static user => user.Index)];
    }
}
