using Faultline.Simulation.Faults;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Searches;
using Faultline.Simulation.Transport;
using Faultline.Testing.Hosts;

namespace Faultline.Testing;

/// <summary>The faults that the seed draws.</summary>
public sealed partial class Simulation
{
    /// <summary>10.2.0.1.</summary>
    private const uint FirstNewAddress = 0x0A02_0001;

    private SimulatedHost[]? _mayBeLost;
    private SimulatedHost[]? _mayMove;
    private uint _moves;

    /// <summary>Whether the test wants faults that it does not inject itself.</summary>
    internal bool AsksForFaults => Options.Plan is { } plan
        ? plan.Faults.Count > 0
        : Options.Faults.Count > 0 || _mayBeLost is not null || _mayMove is not null;

    /// <summary>
    /// Cuts the power of one host for good; the seed decides which and when. Call it before the first await.
    /// </summary>
    /// <remarks>
    /// It happens before <see cref="SimulationOptions.FaultsUntil"/>. The host's peers are not notified, and its names
    /// still lead to it.
    /// </remarks>
    /// <param name="hosts">The hosts from which to choose. Default: all but the clients.</param>
    public void UseMachineLoss(params SimulatedHost[] hosts) => _mayBeLost = Candidates(hosts);

    /// <summary>
    /// Cuts the power of one host, which returns with its disk under another address; the seed decides which and when.
    /// Call it before the first await.
    /// </summary>
    /// <remarks>
    /// It is back by <see cref="SimulationOptions.FaultsUntil"/>. Its names then lead to the new address. Nobody
    /// answers at the old one, so open connections get no reset.
    /// </remarks>
    /// <param name="hosts">The hosts from which to choose. Default: all but the clients.</param>
    public void UseNewAddress(params SimulatedHost[] hosts) => _mayMove = Candidates(hosts);

    private SimulatedHost[] Candidates(SimulatedHost[] hosts)
    {
        ArgumentNullException.ThrowIfNull(hosts);
        return HasBegun ? throw new InvalidOperationException($"faults cannot be chosen now: do so {Early}") : hosts;
    }

    private FaultPlan ChoosePlan(Cluster cluster, NetworkGraph? graph)
    {
        var plan = Options.Plan ?? WithLasting(PossibleOf(_launch.Plan, cluster, graph) ?? DrawPlan(cluster, graph));
        return new FaultPlan([.. plan.Faults.Select(AtOnce)]);
    }

    private FaultPlan DrawPlan(Cluster cluster, NetworkGraph? graph)
    {
        if (Options.Faults.Count == 0) return FaultPlan.Empty;
        FaultKind[] kinds = [.. ForeignFaults.RemoveFrom(Options.Faults)];
        var drawn = Draw(kinds);
        if (drawn.Count == 0)
        {
            // A seed without a fault costs as much as another. It gets one, after a pause that leaves time for it.
            Prng.Stream(Seed, "faults: at least one").Shuffle<FaultKind>(kinds);
            drawn =
            [
                .. kinds.Where(kind => kind.Shortest < Options.FaultsUntil)
                    .SelectMany(kind => Draw(kind with { MeanPause = (Options.FaultsUntil - kind.Shortest) / 2 }))
                    .Take(1),
            ];
        }

        return new FaultPlan([.. drawn.Select(AtOnce).SelectMany(Certain).OrderBy(static fault => fault.Start)]);

        IReadOnlyList<Fault> Draw(params FaultKind[] some) =>
            FaultPlan.Draw(some, Seed, cluster, TimeSpan.Zero, Options.FaultsUntil, graph: graph).Faults;
    }

    /// <summary>
    /// Adds the faults that last. They follow from the seed alone, also where a search varies the others.
    /// </summary>
    private FaultPlan WithLasting(FaultPlan plan)
    {
        var faults = plan.Faults.ToList();
        if (DrawPowerLoss(_mayMove, "faults: new address") is { } move)
        {
            // A host cannot lose power twice at a time.
            faults.RemoveAll(fault => fault is PowerLossFault other && (other.NewAddress
                || (other.Nodes.Contains(move.Nodes[0]) && other.Start < move.End && move.Start < other.End)));
            faults.Add(move with { NewAddress = true });
        }

        if (DrawPowerLoss(_mayBeLost, "faults: machine loss") is { } loss) faults.Add(loss with { Forever = true });
        return new FaultPlan([.. faults.OrderBy(static fault => fault.Start)]);
    }

    private PowerLossFault? DrawPowerLoss(SimulatedHost[]? hosts, string stream)
    {
        if (hosts is null) return null;
        if (hosts.Length == 0) hosts = [.. Hosts.Where(static host => !host.Id.IsClient)];
        var (kind, until) = (FaultKinds.OfProfile(PowerLossFault.Name)[0], Options.FaultsUntil);
        if (hosts.Length == 0 || until <= kind.Shortest) return null;
        var random = Prng.Stream(Seed, stream);
        var start = random.Between(TimeSpan.Zero, until - kind.Shortest);
        var end = start + random.Between(kind.Shortest, kind.Longest);
        return new PowerLossFault { Start = start, End = end < until ? end : until, Nodes = [random.Pick(hosts).Id] };
    }

    /// <summary>Gives a host another address, and lets its names lead there.</summary>
    private void Move(NodeId host)
    {
        var stack = NetworkStack.Of(World, host);
        stack.Move(FirstNewAddress + _moves++);
        _hosts[host].Address = Endpoint.OfV4(stack.Address, 0).ToIPEndPoint().Address;
        RenameForPrograms();
    }

    /// <summary>
    /// Many services write nothing, so a power loss waits for a write only during the first half of its time.
    /// </summary>
    private static Fault[] Certain(Fault fault)
    {
        if (fault is not PowerLossFault { AtWrite: true } power) return [fault];
        var middle = power.Start + TimeSpan.FromTicks((power.End - power.Start).Ticks / 2);
        return [power with { End = middle }, power with { Start = middle, AtWrite = false }];
    }

    /// <summary>The faults of a search that can happen with the hosts and links of this seed.</summary>
    private FaultPlan? PossibleOf(FaultPlan? plan, Cluster cluster, NetworkGraph? graph) => plan is null
        ? null
        : FaultVariation.Possible(
            plan.Faults, new FaultFrame(cluster, TimeSpan.Zero, Options.FaultsUntil) { Graph = graph });

    /// <summary>
    /// A power loss need not wait for an unsynced write of a Linux program, which has some all the time.
    /// </summary>
    private Fault AtOnce(Fault fault) => fault is PowerLossFault { AtWrite: true } power
        && power.Nodes.Any(id => _hosts.GetValueOrDefault(id) is { IsLinux: true })
            ? power with { AtWrite = false }
            : fault;
}
