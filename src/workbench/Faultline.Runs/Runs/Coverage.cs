using System.Globalization;
using Faultline.Checking.Verdicts;
using Faultline.Simulation.Faults;

namespace Faultline.Workbench.Runs;

/// <summary>The faults of a run that exceed what its system tolerates.</summary>
/// <param name="Limits">The exceeded limits, at least one.</param>
/// <param name="Sentence">A sentence with the conditions and what happened.</param>
internal sealed record Excess(IReadOnlyList<Limit> Limits, string Sentence)
{
    /// <summary>
    /// Adjusts the result of a failed check: the guarantee is exceeded, not broken. It stays broken if the proof was complete before the
    /// first limit was exceeded.
    /// </summary>
    /// <param name="result">The check's result.</param>
    /// <param name="found">The time at which it was found, for results without evidence that shows it.</param>
    /// <param name="isProgress">Whether it guarantees progress: permanently lost nodes excuse nothing else.</param>
    public CheckResult Excuse(CheckResult result, TimeSpan? found, bool isProgress)
    {
        Limit[] limits = [.. Limits.Where(limit => isProgress || !limit.IsOfProgress)];
        if (result.Verdict != Verdict.Broken || limits.Length == 0) return result;
        if (result.Evidence.Count > 0 && result.Evidence.All(static entry => entry.HasEnded))
            found = result.Evidence.Max(static entry => entry.Completed.Time);
        return found < limits.Min(static limit => limit.From) ? result : result with { Verdict = Verdict.Exceeded };
    }
}

/// <summary>An exceeded limit of what a system tolerates.</summary>
/// <param name="From">The time from which on it was exceeded.</param>
/// <param name="Words">The condition, with the nodes that met it and their times.</param>
internal sealed record Limit(TimeSpan From, string Words)
{
    /// <summary>Whether the system guarantees everything but progress beyond it. Default: false; it guarantees nothing.</summary>
    public bool IsOfProgress { get; init; }
}

/// <summary>Finds the faults of a run that exceed what its system tolerates.</summary>
internal static class Coverage
{
    private const int MaxNamed = 5;

    /// <summary>Returns the excess; null if the guarantees cover everything that actually happened.</summary>
    /// <remarks>A fault without effect excuses nothing: the same failure would have happened without it.</remarks>
    public static Excess? Of(
        SystemDefinition system, Cluster cluster, IReadOnlyList<Fault> faults, IReadOnlyList<FaultEffect> effects)
    {
        var tolerance = system.Tolerates(cluster);
        Fault[] real =
        [
            .. faults.Zip(effects).Where(static one => one.Second.Count > 0).Select(static one => one.Second.Struck ?? one.First)
                .OrderBy(static fault => fault.Start),
        ];
        Limit?[] ofAll = tolerance.FaultyNodes is { } faulty
            ?
            [
                Beyond(real, FaultyIn, faulty, "node lies or has a damaged disk", "nodes lie or have damaged disks",
                    "lied or had a damaged disk"),
            ]
            :
            [
                tolerance.LyingHashShare is { } most
                    ? BeyondShare(real, most, node => ProofOfWork.HashShareOf(system, cluster, node))
                    : Beyond(real, static fault => fault.Liars, tolerance.LyingNodes, "node lies", "nodes lie", "lied"),
                Beyond(real, static fault => fault.DamagedDisks, tolerance.DamagedDisks, "disk is damaged", "disks are damaged",
                    "had a damaged disk"),
            ];
        var byOptions = tolerance.ExceededByOptions is { } condition ? new Limit(TimeSpan.Zero, condition) : null;
        Limit[] limits = [.. ofAll.Append(byOptions).OfType<Limit>()];
        var progress = OfProgress(real, tolerance);
        if (limits.Length == 0 && progress is null) return null;
        var words = limits.Length == 0
            ? ""
            : $" guarantees nothing when {string.Join("; or when ", limits.Select(static limit => limit.Words))}";
        if (progress is not null) words += $"{(limits.Length > 0 ? "; and" : "")} guarantees no progress when {progress.Words}";
        return new Excess(progress is null ? limits : [.. limits, progress], system.Name + words);
    }

    /// <summary>
    /// The exceeded limit for progress: more nodes are permanently lost than the others can do without. Nodes with damaged disks then count
    /// as well: they need the others to come back.
    /// </summary>
    private static Limit? OfProgress(Fault[] faults, FaultTolerance tolerance)
    {
        var limit = Beyond(faults, GoneIn, tolerance.LostNodes, "node is permanently lost", "nodes are permanently lost", "was gone");
        if (limit is null && faults.Any(static fault => GoneIn(fault).Count > 0))
        {
            limit = Beyond(
                faults, fault => [.. GoneIn(fault), .. tolerance.FaultyNodes is null ? fault.DamagedDisks : FaultyIn(fault)],
                Math.Max(tolerance.LostNodes, tolerance.DamagedDisks), "node is permanently lost or faulty",
                "nodes are permanently lost or faulty", "was gone or faulty");
        }

        return limit is null ? null : limit with { IsOfProgress = true };
    }

    private static List<NodeId> GoneIn(Fault fault) => [.. fault.Lost.Where(static host => !host.IsClient)];

    private static List<NodeId> FaultyIn(Fault fault) => [.. fault.Liars, .. fault.DamagedDisks];

    private static Limit? Beyond(
        Fault[] faults, Func<Fault, IReadOnlyList<NodeId>> struck, int tolerated, string one, string several, string did) =>
        Beyond(faults, struck, nodes => nodes.Count > tolerated, tolerated switch
        {
            0 => $"a {one}",
            1 => $"more than 1 {one}",
            _ => string.Create(CultureInfo.InvariantCulture, $"more than {tolerated} {several}"),
        }, did);

    private static Limit? BeyondShare(Fault[] faults, double most, Func<NodeId, double> shareOf) => Beyond(
        faults, static fault => [.. fault.Liars, .. fault.Withholders], liars => liars.Sum(shareOf) > most,
        string.Create(CultureInfo.InvariantCulture, $"nodes with more than {100 * most:0.#}% of the hash rate lie"), "lied");

    private static Limit? Beyond(
        Fault[] faults, Func<Fault, IReadOnlyList<NodeId>> struck, Func<IReadOnlyCollection<NodeId>, bool> areTooMuch, string condition,
        string did)
    {
        var nodes = new SortedSet<NodeId>();
        TimeSpan? from = null;
        foreach (var fault in faults)
        {
            nodes.UnionWith(struck(fault));
            if (areTooMuch(nodes)) from ??= fault.Start;
        }

        if (from is not { } since) return null;
        string[] named =
        [
            .. nodes.SelectMany(node => Windows(faults.Where(fault => struck(fault).Contains(node))).Select(window =>
                $"{node} {did} from {Duration.Format(window.Start)} {(window.End is { } end ? $"to {Duration.Format(end)}" : "on")}")),
        ];
        var more = named.Length > MaxNamed ? $" and {named.Length - MaxNamed} more times" : "";
        return new Limit(since, $"{condition}: {string.Join(", ", named.Take(MaxNamed))}{more}");
    }

    /// <summary>The periods in which any of the faults was active; adjacent ones are merged. A fault that never heals has no end.</summary>
    private static List<(TimeSpan Start, TimeSpan? End)> Windows(IEnumerable<Fault> inOrder)
    {
        var windows = new List<(TimeSpan Start, TimeSpan? End)>();
        foreach (var fault in inOrder)
        {
            TimeSpan? end = fault.Forever ? null : fault.End;
            if (windows.Count == 0 || windows[^1].End < fault.Start) windows.Add((fault.Start, end));
            else if (end is null || windows[^1].End < end) windows[^1] = (windows[^1].Start, end);
        }

        return windows;
    }
}
