using Faultline.Model.Operations;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Clients;

/// <summary>A workload whose operations never wait in a queue: as in Jepsen, only a free client is asked.</summary>
/// <remarks>
/// A slow system lowers the rate. The last operations begin at the very end of the load, so the world must run on
/// until they have ended.
/// </remarks>
public abstract class ClosedWorkload : Workload;

/// <summary>Gives the operations of a <see cref="ClosedWorkload"/> to clients that are free.</summary>
internal sealed class ClosedLoop : Demand
{
    private readonly World _world;
    private readonly Workload _workload;
    private readonly int _clients;
    private readonly DrawnDemand _drawn;
    private readonly TimeSpan _end;
    private UserDriver _users = null!;

    /// <summary>Whether an operation was due while all clients were busy. The first one that is free asks it.</summary>
    private bool _isDue;
    private bool _isLast;

    public ClosedLoop(
        World world, Workload workload, int clients, ulong seed, decimal rate, TimeSpan end, TimeSpan? bursts)
    {
        (_world, _workload, _clients, _end) = (world, workload, clients, end);
        _drawn = new DrawnDemand(workload, clients, clients, seed, rate, LastWish, bursts);
    }

    private TimeSpan LastWish => _end - _workload.Settling;

    /// <summary>Starts to draw operations.</summary>
    public void Start(UserDriver users)
    {
        _users = users;
        for (var client = 0; client < _clients; client++) DrawWish(client);
        if (_workload.Settling > TimeSpan.Zero)
            _world.Events.At(_end.Ticks, new WorldAction("users ask for the last time", WantLast));
    }

    /// <summary>Called when an operation of a client has ended.</summary>
    public void OnFree(int client)
    {
        if (!_isDue || _world.Now >= LastWish) return;
        _isDue = false;
        Want(client);
    }

    /// <summary>The driver draws no times of its own: it would queue their operations.</summary>
    public override long NextWish(int queue, long last) => -1;

    public override Operation NextOperation(int client) =>
        (_isLast ? _workload.LastOperation(client) : null) ?? _drawn.NextOperation(client);

    public override void Completed(int client, Operation operation, OperationResult result) =>
        _drawn.Completed(client, operation, result);

    private void DrawWish(int client)
    {
        if (_drawn.NextWish(client, _world.Now.Ticks) is not (>= 0 and var due)) return;
        _world.Events.At(due, new WorldAction($"user {client + 1} wants something", () =>
        {
            DrawWish(client);
            Want(client);
        }));
    }

    /// <summary>If the client is busy, the next free one asks in its place.</summary>
    private void Want(int client)
    {
        for (var step = 0; step < _clients; step++)
        {
            if (_users.IsBusy((client + step) % _clients)) continue;
            _users.Want((client + step) % _clients, _world.Now);
            return;
        }

        _isDue = true;
    }

    private void WantLast()
    {
        _isLast = true;
        for (var client = 0; client < _clients; client++) _users.Want(client, _world.Now);
    }
}
