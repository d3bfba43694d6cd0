using System.Text.Json;
using Faultline.Programs.Disks;
using Faultline.Simulation.Faults;

namespace Faultline.Programs.Snapshots;

/// <summary>Knows the ways in which a fault changes a run of programs before it begins.</summary>
public static class SharedPast
{
    /// <summary>Gets whether two plans lead to the same run up to a time.</summary>
    /// <param name="one">One plan.</param>
    /// <param name="other">The other one.</param>
    /// <param name="hosts">The hosts of the run.</param>
    /// <param name="time">The time.</param>
    /// <returns>True if they have the same faults until then, and let the simulator follow the same disks.</returns>
    public static bool Is(FaultPlan one, FaultPlan other, IEnumerable<NodeId> hosts, TimeSpan time)
    {
        ArgumentNullException.ThrowIfNull(one);
        ArgumentNullException.ThrowIfNull(other);
        NodeId[] all = [.. hosts];
        return all.All(host => HostDisk.IsNeeded(one, host) == HostDisk.IsNeeded(other, host))
            && IsAtRoot(one, other, all, time);
    }

    /// <summary>The same for a run with a boot seed, which follows all disks whatever its plan is.</summary>
    internal static bool IsAtRoot(FaultPlan one, FaultPlan other, IEnumerable<NodeId> hosts, TimeSpan time) =>
        hosts.All(host => HostDisk.MayFailReads(one, host) == HostDisk.MayFailReads(other, host))
        && PastOf(one, time).SequenceEqual(PastOf(other, time));

    private static IEnumerable<string> PastOf(FaultPlan plan, TimeSpan time) => plan.Faults
        .Where(fault => fault.Start <= time || fault.NotYetThere.Count > 0
            || fault is DiskLossFault { Age: not null })
        .Select(static fault => JsonSerializer.Serialize(fault, FaultJson.Default.Fault));
}
