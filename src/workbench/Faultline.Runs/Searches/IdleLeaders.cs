using Faultline.Simulation.Faults;
using Faultline.Simulation.Searches;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Searches;

/// <summary>
/// Finds leaders that decided nothing until they were replaced, although nothing had failed since they were elected. Their users wait for
/// two elections instead of one, which looks like any slow fail-over.
/// </summary>
internal static class IdleLeaders
{
    /// <summary>The name of the guarantee in findings.</summary>
    public const string Guarantee = "leaders-decide";

    /// <summary>Finds the first one.</summary>
    /// <param name="setup">The run.</param>
    /// <param name="report">Its report.</param>
    /// <param name="elections">The elections in the run.</param>
    /// <param name="bound">A leader that was replaced sooner than this is excused.</param>
    /// <returns>A description; null if there is none.</returns>
    public static string? Find(RunSetup setup, RunReport report, IReadOnlyList<Election> elections, TimeSpan bound)
    {
        var most = setup.System.Tolerates(setup.Cluster).LostNodes;
        var faults = setup.Plan.Faults.Zip(report.Faults).Where(static one => !one.Second.IsInert).ToArray();
        foreach (var (leader, next) in elections.Zip(elections.Skip(1)))
        {
            if (next.Decided > leader.Decided || next.Node == leader.Node || next.Time - leader.Time < bound) continue;
            if (faults.Any(one => IsWithin(one.Second.Start) || IsWithin(one.Second.End) || IsCatchingUp(one.First, one.Second.End)))
                continue;
            var active = faults.Where(one => one.Second.Start < leader.Time && one.Second.End > next.Time).ToArray();
            NodeId[] gone = [.. active.SelectMany(static one => one.First is OutageFault { Nodes: var nodes } ? nodes : []).Distinct()];
            if (active.Any(static one => one.First is not OutageFault) || gone.Length > most || gone.Contains(leader.Node)) continue;
            return $"{leader.Node} was elected at {Words(leader.Time)} and decided nothing until {next.Node} took its place "
                + $"at {Words(next.Time)}, although nothing failed in that time";

            bool IsWithin(TimeSpan time) => time >= leader.Time && time <= next.Time;

            // Nodes that came back just before the election have much to read and to ask for.
            bool IsCatchingUp(Fault fault, TimeSpan end) => fault is OutageFault && end <= leader.Time && end + bound >= leader.Time;
        }

        return null;
    }

    private static string Words(TimeSpan time) => Model.Clocks.Duration.Format(time);
}
