using System.Text.Json;
using Faultline.Programs.Disks;
using Faultline.Programs.Machines;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Moments;

namespace Faultline.Programs.Snapshots;

/// <summary>Knows all ways in which a fault changes a run before it begins.</summary>
internal static class SharedPast
{
    /// <summary>A thread that sleeps for less looks ahead to the next event.</summary>
    private static readonly TimeSpan Foresight = TimeSpan.FromMilliseconds(1);

    /// <summary>Gets whether a run would have been the same so far under another plan.</summary>
    /// <param name="machine">The run.</param>
    /// <param name="time">Its time, as plans count it.</param>
    /// <param name="other">The plan.</param>
    public static bool Has(Machine machine, TimeSpan time, FaultPlan other)
    {
        var own = machine.World.Plan;
        return machine.Hosts.TrueForAll(host => HostDisk.IsNeeded(other, host.Host.Id) == host.Disk is not null
                && HostDisk.MayFailReads(other, host.Host.Id) == host.Sandbox.StopsAtReads
                && host.Disk?.AgreesWith(other) != false)
            && PastOf(own, time).SequenceEqual(PastOf(other, time));
    }

    private static IEnumerable<string> PastOf(FaultPlan plan, TimeSpan time) => plan.Faults
        .Where(fault => fault.Start <= time + Foresight || fault.NotYetThere.Count > 0
            || fault is DiskLossFault { Age: not null } || fault.When?.Event == Moment.Prints)
        .Select(static fault => JsonSerializer.Serialize(fault, FaultJson.Default.Fault));
}
