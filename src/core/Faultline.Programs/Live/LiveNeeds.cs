using Faultline.Programs.Live.Disks;
using Faultline.Programs.Live.Networks;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sandboxes.Tables;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Moments;

namespace Faultline.Programs.Live;

/// <summary>Says what keeps a run from the real kernel of this machine, and what stands in for its faults.</summary>
internal static class LiveNeeds
{
    /// <summary>The default of <c>dirty_expire_centisecs</c>.</summary>
    private const int UsualExpiry = 3_000;

    /// <summary>Gets why no run is possible, and what to change; null if one is.</summary>
    public static string? OfMachine => MachineCheck.Result.Obstacle
        ?? (MachineCheck.Result.RemedyForNamespaces is { } remedy
            ? $"the real kernel needs namespaces, and this machine allows none: {remedy}"
            : null);

    /// <summary>Gives a sandbox a network device.</summary>
    /// <returns>Why that fails; null if it does not.</returns>
    public static string? OfNetwork() => TracerThread.Run(static () =>
    {
        try
        {
            using var sandbox = new KernelSandbox("n1", "", 1, FileView.Plain, FileTable.Of(FileView.Plain, null), []);
            Devices.Plug(sandbox, NodeId.Node(1)).Dispose();
            return null;
        }
        catch (ProgramException error)
        {
            return error.Message;
        }
    });

    /// <summary>Gets why a cluster cannot run with its faults; null if it can.</summary>
    public static string? Refusal(ProgramCluster cluster) => OfMachine
        ?? (cluster.Containers.Values.FirstOrDefault(static one => one.Network?.SharedWith is not null) is { } guest
            ? $"{guest.Name} shares the network of another service, which only the simulator can do: give it its own"
            : cluster.Plan.Faults.Select(fault => Refusal(fault, cluster.DiskModel)).OfType<string>().FirstOrDefault())
        ?? OfNetwork();

    /// <summary>Gets a sentence for each way in which a run differs from the real thing.</summary>
    public static IEnumerable<string> StandIns(ProgramCluster cluster) => cluster.Plan.Faults
        .Select(fault => StandIn(fault, cluster.DiskModel) is { } words ? $"{fault.Kind}: {words}" : null)
        .Append(cluster.Nodes.Any(static node => node.IsPidOne)
            ? "containers: the main program is not PID 1, but ignores signals as PID 1 does"
            : null)
        .Append(cluster.Nodes.Any(static node => node.Features.HasFlag(ContainerFeatures.Terminal))
            ? "tty: the program gets pipes"
            : null)
        .Append(cluster.Nodes.Any(static node => node.Features.HasFlag(ContainerFeatures.ReadOnly))
            ? "read_only: the program can write its image"
            : null)
        .Append(cluster.Nodes.Concat(cluster.Clients).Any(static host => host.Limits.HasGroup)
            ? "mem_limit and pids_limit: they are not applied, and programs do not see them"
            : null)
        .Append(cluster.Date is null ? null : "date: the run has today's date")
        .OfType<string>().Distinct();

    private static string? Refusal(Fault fault, DiskModel model) => fault switch
    {
        { When.Event: Moment.Function } => Impossible($"a {fault.Kind} at a function", "aim it at a system call"),
        ClockDriftFault or DiskCorruptionFault => Impossible(fault.Kind, "shrink the run, in case it is not needed"),
        DiskLossFault { Age: not null } => Impossible("a disk-loss with `age`", "leave that out"),
        PowerLossFault => RecordedDisk.Obstacle(model),
        _ => null,
    };

    private static string Impossible(string what, string remedy) =>
        $"{what} cannot be injected on the real kernel: {remedy}";

    private static string? StandIn(Fault fault, DiskModel model) => fault switch
    {
        IoErrorFault or DiskFullFault => "the system call fails; the disk below it is sound",
        SlowDiskFault => "syncs wait before they reach the kernel",
        ClockJumpFault => "Faultline answers the readings of the wall clock, for which Linux has no namespace",
        PowerLossFault => $"{RecordedDisk.TypeOf(model)} on a block device in memory, which neither tears nor reorders "
            + "writes" + (Expiry > UsualExpiry ? $"; this kernel keeps unsynced data for {Expiry / 100} s" : ""),
        CallFault { Failure: CallFailure.Unavailable } => "Faultline sends the response 503",
        _ => null,
    };

    private static int Expiry =>
        int.TryParse(File.ReadAllText("/proc/sys/vm/dirty_expire_centisecs"), out var time) ? time : UsualExpiry;
}
