using System.Collections.Concurrent;
using Faultline.Runtime.Clients;
using Faultline.Runtime.Control;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Clusters;

namespace Faultline.Workbench.RealRuns;

/// <summary>
/// A real cluster under faults: several faults may keep the same node down, and it restarts when the last one has healed.
/// </summary>
internal sealed class RealWorld : IDisposable
{
    private static readonly TimeSpan LookAgain = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// A node on a busy machine may not come to its next write while a fault lasts: its disk stays full for so much longer.
    /// </summary>
    private static readonly TimeSpan MaxDelay = TimeSpan.FromSeconds(20);

    private readonly LocalCluster _cluster;
    private readonly Cluster _hosts;
    private readonly IReadOnlyList<string> _command;
    private readonly ClientPool _clients;
    private readonly RealLinks _links;
    private readonly PatientOperators _operators;
    private readonly ConcurrentDictionary<NodeId, int> _outages = [];
    private readonly ConcurrentDictionary<NodeId, int> _pauses = [];

    /// <summary>The effect of link faults on the messages of each node: of its earlier processes, and of the current one.</summary>
    private readonly ConcurrentDictionary<NodeId, (StruckMessages Before, StruckMessages Now)> _struck = [];
    private readonly SemaphoreSlim _turn = new(1);

    /// <summary>A cluster that runs.</summary>
    /// <param name="cluster">The processes.</param>
    /// <param name="hosts">The hosts, with their names in the plan.</param>
    /// <param name="clients">The run's clients.</param>
    /// <param name="command">The command that starts this program.</param>
    public RealWorld(LocalCluster cluster, Cluster hosts, ClientPool clients, IReadOnlyList<string> command)
    {
        (_cluster, _hosts, _clients, _command) = (cluster, hosts, clients, command);
        _operators = new PatientOperators(
            cluster.Operators, node => _outages[node] == 0 && _pauses[node] == 0 && cluster.ProcessOf(node) is not null);
        _links = new RealLinks(_operators, clients);
        foreach (var node in hosts.Nodes) (_outages[node], _pauses[node]) = (0, 0);
    }

    /// <summary>Kills nodes. Healing starts them again.</summary>
    /// <param name="nodes">The nodes.</param>
    /// <param name="effect">Counts the fault's actual effect.</param>
    /// <param name="meanwhile">Called for each node while it is down; null for none.</param>
    public async Task<Func<Task>> KillAsync(IReadOnlyList<NodeId> nodes, FaultEffect effect, Action<NodeId, FaultEffect>? meanwhile = null)
    {
        var since = TimeProvider.System.GetTimestamp();
        await InTurnAsync(async () =>
        {
            foreach (var node in nodes)
            {
                if (_outages[node] == 0)
                {
                    var (before, now) = await StruckAsync(node).ConfigureAwait(false);
                    _struck[node] = (before + now, default);
                    _cluster.Kill([node]);
                }

                _outages[node]++;

                meanwhile?.Invoke(node, effect);
            }
        }).ConfigureAwait(false);
        return () => InTurnAsync(async () =>
        {
            effect.Add(EffectUnit.TicksDown, TimeProvider.System.GetElapsedTime(since).Ticks * nodes.Count);
            foreach (var node in nodes)
            {
                if (--_outages[node] > 0) continue;
                await _cluster.StartAsync(_command, [node], CancellationToken.None).ConfigureAwait(false);
                await _links.TellAsync(node).ConfigureAwait(false);
                if (_pauses[node] > 0) _cluster.Pause([node]);
                effect.Add(EffectUnit.Restarts, 1);
            }
        });
    }

    /// <summary>Removes the disk of a node that is down: an empty folder remains.</summary>
    public void LoseDisk(NodeId node, FaultEffect effect)
    {
        var folder = Path.Combine(_cluster.Folder, node.ToString());
        Directory.Delete(folder, recursive: true);
        Directory.CreateDirectory(folder);
        effect.Add(EffectUnit.DisksLost, 1);
    }

    /// <summary>Makes nodes stand still.</summary>
    public async Task<Func<Task>> PauseAsync(IReadOnlyList<NodeId> nodes, FaultEffect effect)
    {
        await InTurnAsync(() =>
        {
            foreach (var node in nodes)
                if (_pauses[node]++ == 0 && _outages[node] == 0)
                    _cluster.Pause([node]);
            return Task.CompletedTask;
        }).ConfigureAwait(false);
        return () => InTurnAsync(async () =>
        {
            foreach (var node in nodes)
            {
                if (--_pauses[node] > 0 || _outages[node] > 0) continue;
                _cluster.Resume([node]);
                effect.Add(EffectUnit.StepsDelayed, 1);
                await _links.TellAsync(node).ConfigureAwait(false);
            }
        });
    }

    /// <summary>Leaves the given number of bytes on the disks of nodes, at least until each has refused a write.</summary>
    public async Task<Func<Task>> FillAsync(IReadOnlyList<NodeId> nodes, long free, FaultEffect effect)
    {
        var before = new List<(NodeId Node, long Refused)>();
        foreach (var node in nodes)
            if (await _operators.WritesRefusedAsync(node).ConfigureAwait(false) is { } refused
                && await _operators.StatusAsync(node).ConfigureAwait(false) is { } status
                && await _operators.SetQuotaAsync(node, status.DiskBytes + free).ConfigureAwait(false))
                before.Add((node, refused));
        return async () =>
        {
            foreach (var (node, refused) in before)
            {
                effect.Add(EffectUnit.WritesRefused, await RefusalsAsync(node, refused).ConfigureAwait(false));
                await _operators.SetQuotaAsync(node, null).ConfigureAwait(false);
            }
        };
    }

    /// <summary>Strikes links between hosts. Messages that are dropped, delayed and duplicated meanwhile count for the fault.</summary>
    public async Task<Func<Task>> StrikeAsync(
        IReadOnlyList<(NodeId From, NodeId To)> ways, Runtime.Transport.LinkFault fault, FaultEffect effect)
    {
        var before = await StruckAsync().ConfigureAwait(false);
        var heal = await _links.StrikeAsync(ways, fault).ConfigureAwait(false);
        return async () =>
        {
            await heal().ConfigureAwait(false);
            var struck = await StruckAsync().ConfigureAwait(false) - before;
            if (fault.IsCut || fault.LossPerMillion > 0) effect.Add(EffectUnit.MessagesDropped, Math.Max(0, struck.Dropped));
            if (fault.MostDelay > TimeSpan.Zero) effect.Add(EffectUnit.MessagesDelayed, Math.Max(0, struck.Delayed));
            if (fault.CopiesPerMillion > 0) effect.Add(EffectUnit.MessagesDuplicated, Math.Max(0, struck.Doubled));
        };
    }

    /// <summary>Cuts off one node after another, each for a while.</summary>
    public async Task<Func<Task>> FlapAsync(IReadOnlyList<NodeId> nodes, TimeSpan period, FaultEffect effect)
    {
        var stop = new CancellationTokenSource();
        var flapping = Task.Run(async () =>
        {
            for (var turn = 0; !stop.IsCancellationRequested; turn++)
            {
                var alone = nodes[turn % nodes.Count];
                var others = _hosts.Nodes.Where(node => node != alone);
                (NodeId, NodeId)[] ways = [.. others.SelectMany(other => ((NodeId, NodeId)[])[(alone, other), (other, alone)])];
                var heal = await StrikeAsync(ways, new Runtime.Transport.LinkFault(IsCut: true), effect).ConfigureAwait(false);
                await Task.Delay(period, stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                await heal().ConfigureAwait(false);
            }
        });
        return async () =>
        {
            await stop.CancelAsync().ConfigureAwait(false);
            await flapping.ConfigureAwait(false);
            stop.Dispose();
        };
    }

    /// <summary>The ways that a fault of links strikes.</summary>
    public IReadOnlyList<(NodeId From, NodeId To)> WaysOf(Simulation.Faults.LinkFault fault)
    {
        NodeId[] all = [.. _hosts.Nodes, .. _hosts.Clients];
        return
        [
            .. all.SelectMany(from => all.Where(to => to != from).Select(to => (from, to))).Where(way => (fault.Node, fault.Peer) switch
            {
                (null, _) => true,
                ({ } node, null) => way.from == node || way.to == node,
                ({ } node, { } peer) => way == (node, peer) || way == (peer, node),
            }),
        ];
    }

    /// <summary>The nodes whose process has ended without a fault, with the last line of their logs.</summary>
    public IEnumerable<(NodeId Node, string LastWords)> Fallen() => _hosts.Nodes
        .Where(node => _outages[node] == 0 && _cluster.ProcessOf(node) is null)
        .Select(node => (node, File.ReadLines(_cluster.LogOf(node)).LastOrDefault() ?? ""));

    public void Dispose()
    {
        _links.Dispose();
        _turn.Dispose();
    }

    /// <summary>The total effect of link faults on messages since the start, for clients and nodes, including those of ended
    /// processes.</summary>
    private async Task<StruckMessages> StruckAsync()
    {
        var sum = await _clients.StruckAsync().ConfigureAwait(false);
        foreach (var node in _hosts.Nodes)
        {
            var (before, now) = await StruckAsync(node).ConfigureAwait(false);
            sum += before + now;
        }

        return sum;
    }

    /// <summary>Asks a node for its count. Of one that is down or paused, the last known one counts.</summary>
    private async Task<(StruckMessages Before, StruckMessages Now)> StruckAsync(NodeId node)
    {
        var status = await _operators.StatusAsync(node).ConfigureAwait(false);
        var known = _struck.GetValueOrDefault(node);
        return status is null ? known : _struck[node] = (known.Before, status.StruckByFaults);
    }

    /// <summary>Waits until a node has refused a write since its disk is full.</summary>
    /// <returns>The number of refused writes; zero if the node was restarted meanwhile, or wrote nothing.</returns>
    private async Task<long> RefusalsAsync(NodeId node, long before)
    {
        for (var since = TimeProvider.System.GetTimestamp(); TimeProvider.System.GetElapsedTime(since) < MaxDelay;)
        {
            if (await _operators.WritesRefusedAsync(node).ConfigureAwait(false) is not { } refused) break;
            if (refused > before) return refused - before;
            await Task.Delay(LookAgain).ConfigureAwait(false);
        }

        return 0;
    }

    private async Task InTurnAsync(Func<Task> work)
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        try
        {
            await work().ConfigureAwait(false);
        }
        finally
        {
            _turn.Release();
        }
    }
}
