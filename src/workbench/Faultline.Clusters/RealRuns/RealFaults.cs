using Faultline.Simulation.Faults;

namespace Faultline.Workbench.RealRuns;

/// <summary>Faults of a plan, done to real processes.</summary>
internal static class RealFaults
{
    /// <summary>Whether a fault can be done to real processes.</summary>
    /// <remarks>Clients are no processes of their own: their links fail, and they do not.</remarks>
    public static bool IsPossible(Fault fault) => fault switch
    {
        CrashFault or PowerLossFault or PauseFault or DiskLossFault or DiskFullFault =>
            ((HostFault)fault).Nodes.All(static node => !node.IsClient),
        PartitionFault partition => !partition.Delays,
        _ => fault is PartialPartitionFault or FlappingFault or LossFault or DuplicationFault or DelayFault,
    };

    /// <summary>Begins a fault.</summary>
    /// <param name="fault">One that <see cref="IsPossible"/>.</param>
    /// <param name="world">The cluster.</param>
    /// <param name="effect">Counts the fault's actual effect.</param>
    /// <returns>Heals the fault.</returns>
    public static Task<Func<Task>> BeginAsync(Fault fault, RealWorld world, FaultEffect effect) => fault switch
    {
        // The kernel keeps what a killed process has written: of a power loss, only the end of the process is real.
        CrashFault or PowerLossFault => world.KillAsync(((HostFault)fault).Nodes, effect),
        DiskLossFault lost => world.KillAsync(lost.Nodes, effect, world.LoseDisk),
        PauseFault pause => world.PauseAsync(pause.Nodes, effect),
        DiskFullFault full => world.FillAsync(full.Nodes, full.Free, effect),
        PartitionFault partition => world.StrikeAsync(WaysOf(partition), new Runtime.Transport.LinkFault(IsCut: true), effect),
        PartialPartitionFault partial => world.StrikeAsync(WaysOf(partial), new Runtime.Transport.LinkFault(IsCut: true), effect),
        FlappingFault flapping => world.FlapAsync(flapping.Nodes, flapping.Period, effect),
        LossFault loss => world.StrikeAsync(world.WaysOf(loss), new(LossPerMillion: loss.Chance.PerMillion), effect),
        DuplicationFault twice => world.StrikeAsync(world.WaysOf(twice), new(CopiesPerMillion: twice.Chance.PerMillion), effect),
        DelayFault delay => world.StrikeAsync(world.WaysOf(delay), Delay(delay.Chance.PerMillion, delay.Delay), effect),
        _ => throw new ArgumentException($"{fault.Kind} is not supported for real processes", nameof(fault)),
    };

    /// <summary>Delays some messages. Delays are drawn evenly, and those below zero are none, so the range begins below zero.</summary>
    internal static Runtime.Transport.LinkFault Delay(int perMillion, TimeSpan longest) => new(
        LeastDelay: new TimeSpan((long)Math.Max(long.MinValue / 4, longest.Ticks * -((1e6 / perMillion) - 1))), MostDelay: longest);

    private static List<(NodeId From, NodeId To)> WaysOf(PartitionFault partition)
    {
        var ways = partition.Side.SelectMany(from => partition.Other.Select(to => (from, to))).ToList();
        return partition.OneWay ? ways : [.. ways, .. ways.Select(static way => (way.to, way.from))];
    }

    private static List<(NodeId From, NodeId To)> WaysOf(PartialPartitionFault partial) =>
    [
        .. partial.Cuts.Select(static cut => (cut.From, cut.To)),
        .. partial.Cuts.Where(static cut => !cut.OneWay).Select(static cut => (cut.To, cut.From)),
    ];
}
