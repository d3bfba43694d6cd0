using Faultline.Simulation.Faults;

namespace Faultline.Workbench.Runs;

/// <summary>Finds faults without effect. A run with such faults proves less than it seems to.</summary>
public static class InertFaults
{
    private const int MaxNamed = 3;

    /// <summary>Nearly every seed has each kind of fault in so much time.</summary>
    private static readonly TimeSpan Ample = TimeSpan.FromSeconds(60);

    /// <summary>Returns a message if faults were requested but none occurred.</summary>
    /// <param name="setup">The run.</param>
    /// <returns>A sentence that names the kinds and the reason; null if each requested kind was injected.</returns>
    internal static string? Missing(RunSetup setup)
    {
        if (!setup.HasDrawnPlan || setup.Kinds.Count == 0) return setup.RecordedMissingFaults;
        if (NamedFaults.In(setup.Settings).MissingIn(setup.Plan) is [_, ..] impossible)
            return $"no {string.Join(" and no ", impossible.Select(NounOf))} was injected: {WhyImpossible(setup)}";
        string[] named = setup.Settings.Profile is null ? setup.Settings.Faults.Split(',', StringSplitOptions.TrimEntries) : [];
        string[] missing =
        [
            .. setup.Kinds.Select(static kind => kind.Name)
                .Where(kind => named.Contains(kind) && setup.Plan.Faults.All(fault => fault.Kind != kind)),
        ];
        if (missing.Length == 0 && setup.Plan.Faults.Count > 0) return null;
        return $"no {(missing.Length > 0 ? string.Join(" and no ", missing) : "fault")} was injected: "
            + (setup.Settings.Duration < Ample
                ? "the run is too short for one; 60s are enough for most"
                : "this seed has none; try another one");
    }

    /// <summary>Gets the reason why a run cannot hold if it lacks a fault that the user has named; else null.</summary>
    internal static RunFinding? Doubt(RunSetup setup) =>
        Missing(setup) is { } sentence && NamedFaults.In(setup.Settings).MissingIn(setup.Plan).Length > 0
            ? new RunFinding(FindingKind.Untested, sentence, "faults")
            : null;

    /// <summary>Describes the faults without effect.</summary>
    /// <param name="faults">The faults of a run.</param>
    /// <returns>A sentence such as <c>1 of 2 faults did nothing: crash of n3 from 5s to 6s</c>; null if all had an effect.</returns>
    public static string? Sentence(IReadOnlyList<FaultReport> faults)
    {
        FaultReport[] inert = [.. faults.Where(static fault => fault.IsInert)];
        if (inert.Length == 0) return null;
        var named = string.Join("; ", inert.Take(MaxNamed).Select(static fault =>
            $"{fault.Kind} ({fault.Where}) from {Duration.Format(fault.Start)} to {Duration.Format(fault.End)}"));
        var more = inert.Length > MaxNamed ? FormattableString.Invariant($"; and {inert.Length - MaxNamed:N0} more") : "";
        var share = FormattableString.Invariant($"{inert.Length:N0} of {faults.Count:N0}");
        return $"{share} {(faults.Count == 1 ? "fault" : "faults")} had no effect: {named}{more}";
    }

    private static string NounOf(string name) => FaultKinds.All.Any(kind => kind.Name == name) ? name : $"{name} fault";

    private static string WhyImpossible(RunSetup setup)
    {
        var lacking = setup.Kinds.Max(static kind => kind.Shortest) - setup.FaultTime;
        if (lacking < TimeSpan.Zero) return "this system has nothing that it could affect; leave it out";
        var needed = TimeSpan.FromSeconds(Math.Ceiling((setup.Settings.Duration + lacking).TotalSeconds));
        return $"the run is too short for one; give --for more than {Duration.Format(needed)}";
    }
}
