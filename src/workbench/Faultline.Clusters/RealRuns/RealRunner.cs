using System.Diagnostics;
using Faultline.Runtime.Clients;
using Faultline.Runtime.Nodes;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Clusters;
using Faultline.Workbench.RealLoads;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.RealRuns;

/// <summary>Runs a scenario on real processes, with the same faults, load, checks and report as in the simulator.</summary>
public static class RealRunner
{
    /// <summary>Runs the scenario.</summary>
    /// <param name="setup">The run.</param>
    /// <param name="scenario">The scenario file; null for none.</param>
    /// <param name="folder">The folder of the cluster. The cluster of an earlier run is replaced.</param>
    /// <param name="command">The command that starts this program, without its own arguments.</param>
    /// <param name="progress">Called with each step; null for none.</param>
    /// <param name="cancellation">Cancels the run without a report.</param>
    /// <returns>The report.</returns>
    /// <exception cref="BadInputException">The cluster cannot be started.</exception>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    public static async Task<RunReport> RunAsync(
        RunSetup setup, Scenario? scenario, string folder, IReadOnlyList<string> command, Action<string>? progress,
        CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(setup);
        var watch = Stopwatch.StartNew();
        var settings = setup.Settings;
        if (setup.System.CreateClient(setup.Cluster, setup.Cluster.Clients[0]) is null)
            throw new BadInputException($"{setup.System.Name} has no separate clients: run it without --real");
        using var cluster = LocalCluster.Create(
            folder, setup.System, settings.Nodes, setup.Cluster.Options.Values, port: null, secure: true, settings.Clients, events: true,
            replaces: true);
        try
        {
            progress?.Invoke("starting the nodes");
            await cluster.StartAsync(command, [.. cluster.Nodes], cancellation).ConfigureAwait(false);

            // Users come when there is service, however long this machine needs to start it.
            await cluster.WaitForLeaderAsync(cancellation).ConfigureAwait(false);
            await using var clients = RealClients.Open(cluster.File, settings.Clients, first: 1);
            using var world = new RealWorld(cluster, setup.Cluster, clients, command);
            var (load, start, faults) = await DisturbAsync(setup, clients, world, progress, cancellation).ConfigureAwait(false);
            var run = new ObservedRun
            {
                Setup = setup,
                Scenario = scenario,
                History = load.History,
                Wanted = load.Wanted,
                Events = Events(cluster, start),
                Faults = faults,
                Fallen = world.Fallen().Select(static node => $"the process of {node.Node} ended: {node.LastWords}").FirstOrDefault(),
                Network = await NetworkAsync(cluster, cancellation).ConfigureAwait(false),
                Clock = watch,
            };
            return run.Report(cancellation);
        }
        finally
        {
            cluster.Stop([.. cluster.Nodes]);
        }
    }

    /// <summary>Gets the fault kinds of a plan that real processes do not support.</summary>
    /// <param name="setup">The run.</param>
    /// <returns>The names of the fault kinds; empty if all are supported.</returns>
    public static IReadOnlyList<string> LeftOut(RunSetup setup)
    {
        ArgumentNullException.ThrowIfNull(setup);
        return
        [
            .. setup.Plan.Faults.Where(static fault => !RealFaults.IsPossible(fault)).Select(static fault => fault.Kind).Distinct().Order(),
        ];
    }

    private static async Task<(RealLoadReport Load, TimeSpan Start, (FaultEffect, TimeSpan)[] Faults)> DisturbAsync(
        RunSetup setup, ClientPool clients, RealWorld world, Action<string>? progress, CancellationToken cancellation)
    {
        var settings = setup.Settings;
        var start = ClientPool.Now;
        var load = RealLoad.RunAsync(
            clients, setup.System.CreateWorkload(setup.Cluster),
            new RealLoadRequest
            {
                Rate = settings.Rate,
                Duration = settings.Duration,
                Seed = settings.Seed,
                AsSimulated = true,
                Progress = (ended, time) => progress?.Invoke(FormattableString.Invariant(
                    $"running: {time.TotalSeconds:N0} of {settings.Duration.TotalSeconds:N0} s, {ended:N0} operations")),
            },
            cancellation);
        var faults = await Task.WhenAll(setup.Plan.Faults.Select(fault => DoAsync(fault, world, start, settings.Duration, cancellation)))
            .ConfigureAwait(false);
        var report = await load.ConfigureAwait(false);
        cancellation.ThrowIfCancellationRequested();
        return (report, start, faults);
    }

    /// <summary>Starts a fault at its time, and heals it at its end, or after the run if it never heals.</summary>
    private static async Task<(FaultEffect Effect, TimeSpan Healed)> DoAsync(
        Fault fault, RealWorld world, TimeSpan start, TimeSpan duration, CancellationToken cancellation)
    {
        var effect = new FaultEffect();
        if (!RealFaults.IsPossible(fault)) return (effect, fault.End);
        await UntilAsync(start + fault.Start, cancellation).ConfigureAwait(false);
        var heal = await RealFaults.BeginAsync(fault, world, effect).ConfigureAwait(false);
        await UntilAsync(start + (fault.Forever ? duration : fault.End), cancellation).ConfigureAwait(false);
        await heal().ConfigureAwait(false);
        return (effect, ClientPool.Now - start);
    }

    private static async Task UntilAsync(TimeSpan time, CancellationToken cancellation)
    {
        if (time - ClientPool.Now is var wait && wait > TimeSpan.Zero)
            await Task.Delay(wait, cancellation).ConfigureAwait(false);
    }

    /// <summary>The events of all nodes, in order of time, and for equal times in the order of the nodes.</summary>
    private static IEnumerable<(TimeSpan Time, NodeId Node, NodeEvent Event)> Events(LocalCluster cluster, TimeSpan start) => cluster.Nodes
        .SelectMany(node => NodeEventLog.Read(cluster.EventsOf(node)).Select(said => (Time: said.Time - start, Node: node, said.Event)))
        .OrderBy(static said => said.Time);

    private static async Task<NetworkReport> NetworkAsync(LocalCluster cluster, CancellationToken cancellation)
    {
        var (sent, received, dropped, doubled, bytes) = (0L, 0L, 0L, 0L, 0L);
        foreach (var node in cluster.Nodes)
        {
            if (await cluster.Operators.StatusAsync(node, cancellation).ConfigureAwait(false) is not { } status) continue;
            sent += status.MessagesSent;
            received += status.MessagesReceived;
            dropped += status.MessagesDropped;
            doubled += status.StruckByFaults.Doubled;
            bytes += status.BytesSent;
        }

        return new NetworkReport(sent, received, dropped, doubled, bytes);
    }
}
