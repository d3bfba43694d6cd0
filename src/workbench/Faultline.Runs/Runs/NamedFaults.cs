using Faultline.Simulation.Faults;

namespace Faultline.Workbench.Runs;

/// <summary>The kinds and groups of faults that a user has named. A run must inject each of them.</summary>
/// <param name="names">Their names, such as <c>crash</c> or <c>byzantine</c>.</param>
internal sealed class NamedFaults(string[] names)
{
    /// <summary>Reads the names of a run. A swarm leaves kinds out on purpose, and a profile sets rates.</summary>
    public static NamedFaults In(RunSettings settings)
    {
        if (settings.Swarm || settings.Profile is not null || settings.Faults == settings.Programs?.UnaskedFaults)
            return new([]);
        var names = settings.Faults.Split(',', StringSplitOptions.TrimEntries);
        return new([.. names.Except(["all", "none"])]);
    }

    /// <summary>Gets the names for which a plan has no fault.</summary>
    public string[] MissingIn(FaultPlan plan) =>
        Array.FindAll(names, name => !plan.Faults.Any(fault => Matches(name, FaultKinds.Of(fault))));

    /// <summary>Adds one fault for each name that a seed has left out, if there is room for it.</summary>
    /// <param name="plan">The faults of the seed. If nothing is missing, they stay as they are.</param>
    /// <param name="kinds">The kinds of the run.</param>
    /// <param name="time">The length of the period in which faults can happen.</param>
    /// <param name="draw">Draws the faults of one kind in that period.</param>
    public FaultPlan AddTo(
        FaultPlan plan, IReadOnlyList<FaultKind> kinds, TimeSpan time, Func<FaultKind, FaultPlan> draw)
    {
        foreach (var name in names)
        {
            if (!MissingIn(plan).Contains(name)) continue;

            // No pause is longer than twice the mean, so the first fault begins in the first half of the period.
            var added = kinds.Where(kind => Matches(name, kind) && kind.Shortest < time)
                .SelectMany(kind => draw(kind with { MeanPause = (time - kind.Shortest) / 4 }).Faults)
                .Where(static fault => !fault.Forever).MinBy(static fault => fault.Start);
            if (added is not null)
                plan = new FaultPlan([.. plan.Faults.Append(added).OrderBy(static fault => fault.Start)]);
        }

        return plan;
    }

    private static bool Matches(string name, FaultKind kind) => kind.Name == name || kind.Group == name;
}
