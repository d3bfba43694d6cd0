using Faultline.Model.Operations;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Clients;

/// <summary>
/// The clients of a simulated run. Each wants operations at random times or as a script says, whether or not the system keeps up.
/// </summary>
/// <remarks>
/// This is an open load: operations are wanted independently of responses. A client has one open operation at a time. Others wait, up to
/// <see cref="MaxWaiting"/> per client, and fail unsent beyond that.
/// Those of a <see cref="ClosedWorkload"/> never wait.
/// </remarks>
public sealed class ClientLoad : WorldObserver, ILoadedSystem
{
    /// <summary>The maximum number of waiting operations per client. Further ones fail at once.</summary>
    public const int MaxWaiting = 32;

    /// <inheritdoc cref="MaxWaiting"/>
    [Obsolete("Use MaxWaiting.")]
    public const int MostWaiting = MaxWaiting;

    private readonly World _world;
    private readonly IReadOnlyList<NodeId> _hosts;
    private readonly UserDriver _users;
    private readonly ClosedLoop? _closed;
    private readonly WorldAction[] _wishes;
    private readonly long[] _requests;
    private readonly Dictionary<long, int> _open = [];
    private long _lastRequest;

    /// <summary>Starts a random load at time zero.</summary>
    /// <param name="world">The simulated world.</param>
    /// <param name="workload">Generates the operations.</param>
    /// <param name="hosts">The host to which each client sends its operations.</param>
    /// <param name="seed">The run's seed.</param>
    /// <param name="rate">The rate of all clients together, in operations per second; above zero.</param>
    /// <param name="end">When the clients stop.</param>
    public ClientLoad(World world, Workload workload, IReadOnlyList<NodeId> hosts, ulong seed, decimal rate, TimeSpan end)
        : this(world, workload, hosts, seed, rate, end, bursts: null)
    {
    }

    /// <summary>Starts a random load at time zero that comes in bursts.</summary>
    /// <param name="world">The simulated world.</param>
    /// <param name="workload">Generates the operations.</param>
    /// <param name="hosts">The host to which each client sends its operations.</param>
    /// <param name="seed">The run's seed.</param>
    /// <param name="rate">The mean rate of all clients together, in operations per second; above zero.</param>
    /// <param name="end">When the clients stop.</param>
    /// <param name="bursts">The time from the start of one burst to the next, above zero; null for an even rate.</param>
    public ClientLoad(
        World world, Workload workload, IReadOnlyList<NodeId> hosts, ulong seed, decimal rate, TimeSpan end, TimeSpan? bursts)
        : this(
            world,
            workload is ClosedWorkload
                ? new ClosedLoop(world, workload, hosts.Count, seed, rate, end, bursts)
                : new DrawnDemand(workload, hosts.Count, hosts.Count, seed, rate, end, bursts),
            hosts)
    {
    }

    /// <summary>Starts a scripted load at time zero.</summary>
    /// <param name="world">The simulated world.</param>
    /// <param name="script">The operations and their times.</param>
    /// <param name="hosts">The host to which each client sends its operations.</param>
    public ClientLoad(World world, WorkloadScript script, IReadOnlyList<NodeId> hosts)
        : this(world, new ScriptedDemand(script, hosts.Count), hosts)
    {
    }

    private ClientLoad(World world, Demand demand, IReadOnlyList<NodeId> hosts)
    {
        (_world, _hosts, _closed) = (world, hosts, demand as ClosedLoop);
        _requests = new long[hosts.Count];
        _users = new UserDriver(this, demand, hosts.Count, hosts.Count, MaxWaiting);
        _wishes =
        [
            .. hosts.Select((_, user) => new WorldAction($"user {user + 1} wants something", () => _users.Wake(user))),
        ];
        world.Observe(this);
        _users.Start();
        _closed?.Start(_users);
    }

    /// <summary>The history so far. It is complete once the world has stopped.</summary>
    public History History => _users.History;

    /// <summary>
    /// The times at which operations were wanted, in order: the offered load. Operations still waiting at the end are not in the history.
    /// </summary>
    public IReadOnlyList<TimeSpan> Wanted => _users.Wanted;

    /// <summary>Called when an operation is sent. Default: null.</summary>
    public Action<HistoryEntry>? Invoked
    {
        get => _users.Invoked;
        set => _users.Invoked = value;
    }

    /// <summary>Called when an operation has completed. Default: null.</summary>
    public Action<HistoryEntry>? Completed
    {
        get => _users.Completed;
        set => _users.Completed = value;
    }

    /// <summary>The operations that are open, in the order of the clients.</summary>
    internal IEnumerable<HistoryEntry> Open => _users.Open;

    TimeSpan ILoadedSystem.Now => _world.Now;

    public override void OnCompleted(long request, OperationOutcome outcome, OperationResult? result, string? reason)
    {
        if (!_open.Remove(request, out var user)) return;
        _users.Complete(user, outcome, result, reason);
        _closed?.OnFree(user);
    }

    public override void OnDown(TimeSpan time, NodeId node)
    {
        for (var user = 0; user < _hosts.Count; user++)
            if (_hosts[user] == node && _users.IsBusy(user))
                OnCompleted(_requests[user], OperationOutcome.Info, null, $"{node} went down");
    }

    void ILoadedSystem.WakeAt(int queue, TimeSpan time) => _world.Events.At(time.Ticks, _wishes[queue]);

    void ILoadedSystem.Ask(int client, Operation operation)
    {
        var request = _requests[client] = ++_lastRequest;
        _open.Add(request, client);
        _world.Request(_hosts[client], new ClientRequest(request, operation));
    }
}
