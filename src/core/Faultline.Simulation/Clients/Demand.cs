using Faultline.Model.Operations;

namespace Faultline.Simulation.Clients;

/// <summary>The times and contents of the operations that users want.</summary>
public abstract class Demand
{
    /// <summary>Gets the time at which the users of a queue want their next operation.</summary>
    /// <param name="queue">The queue's number, from 0.</param>
    /// <param name="last">The time of their last operation, in ticks.</param>
    /// <returns>The time in ticks, not before the last one; -1 if there is no further operation.</returns>
    public abstract long NextWish(int queue, long last);

    /// <summary>Gets the next operation of a client.</summary>
    /// <param name="client">The client's place, from 0.</param>
    public abstract Operation NextOperation(int client);

    /// <summary>Called when a client gets an answer, which may influence its next operations.</summary>
    public virtual void Completed(int client, Operation operation, OperationResult result)
    {
    }
}

/// <summary>Users who want operations at random times, at a given mean rate.</summary>
public sealed class DrawnDemand : Demand
{
    private readonly Workload _workload;
    private readonly long _meanPause;
    private readonly long _bursts;
    private readonly long _end;

    /// <summary>When clients ask their last operation; never if they have none.</summary>
    private readonly long _lastTime = -1;

    /// <summary>Whether each client is asking its last operation, or has asked it.</summary>
    private readonly bool[] _isLast;

    /// <summary>The random numbers for the times of operations. They are separate, so that answers do not influence these times.</summary>
    private readonly Prng[] _pauses;

    /// <summary>The time of each queue's next operation without bursts, in ticks.</summary>
    private readonly long[] _even;
    private readonly Prng[] _random;

    /// <summary>Draws the operations of clients.</summary>
    /// <param name="workload">The operations.</param>
    /// <param name="queues">The number of queues that share the rate.</param>
    /// <param name="clients">The number of clients.</param>
    /// <param name="seed">The seed.</param>
    /// <param name="rate">The total rate in operations per second; null for only those operations that are requested explicitly.</param>
    /// <param name="end">The time at which users stop.</param>
    /// <param name="bursts">The time from one burst to the next; null for an even rate.</param>
    public DrawnDemand(Workload workload, int queues, int clients, ulong seed, decimal? rate, TimeSpan end, TimeSpan? bursts = null)
    {
        _bursts = bursts?.Ticks ?? 0;
        _even = new long[queues];
        _workload = workload;
        _meanPause = rate is { } wanted ? Math.Max(1, (long)(TimeSpan.TicksPerSecond * queues / wanted)) : 0;
        _end = end.Ticks;
        _isLast = new bool[clients];
        if (clients == queues && workload.Settling > TimeSpan.Zero && workload is not ClosedWorkload)
        {
            _lastTime = Math.Max(0, _end - (workload.Settling.Ticks / 10));
            _end = Math.Max(0, _end - workload.Settling.Ticks);
        }

        _pauses = [.. Enumerable.Range(0, queues).Select(queue => Prng.Stream(seed, "wishes", queue))];
        _random = [.. Enumerable.Range(0, clients).Select(client => Prng.Stream(seed, "workload", client))];
    }

    public override long NextWish(int queue, long last)
    {
        if (_meanPause == 0) return -1;

        // Pauses between nothing and twice the mean: no floating point, and rates that add up.
        var pause = _pauses[queue].Below(2 * _meanPause) + 1;
        var at = _bursts == 0 ? last + pause : InBurst(_even[queue] += pause);
        if (at < _end) return at;
        if (_lastTime < 0 || _isLast[queue]) return -1;
        _isLast[queue] = true;
        return Math.Max(last, _lastTime);
    }

    /// <summary>Moves the operations between two bursts into the first tenth of that time, so that the mean rate stays the same.</summary>
    private long InBurst(long even) => even - (even % _bursts) + (even % _bursts / 10);

    public override Operation NextOperation(int client) =>
        (_isLast[client] ? _workload.LastOperation(client) : null) ?? _workload.NextOperation(client, _random[client]);

    public override void Completed(int client, Operation operation, OperationResult result) =>
        _workload.Completed(client, operation, result);
}

/// <summary>Users who follow a script, whatever the answers are.</summary>
internal sealed class ScriptedDemand(WorkloadScript script, int users) : Demand
{
    private readonly Queue<long>[] _wishes = Queues(script, users, static operation => operation.Time.Ticks);
    private readonly Queue<Operation>[] _operations = Queues(script, users, static operation => operation.Operation);

    public override long NextWish(int queue, long last) => _wishes[queue].TryDequeue(out var at) ? at : -1;

    public override Operation NextOperation(int client) => _operations[client].Dequeue();

    private static Queue<T>[] Queues<T>(WorkloadScript script, int users, Func<ScriptedOperation, T> part)
    {
        Queue<T>[] queues = [.. Enumerable.Range(0, users).Select(static _ => new Queue<T>())];
        foreach (var operation in script.Operations.OrderBy(static operation => operation.Time))
            queues[-operation.Client.Number - 1].Enqueue(part(operation));
        return queues;
    }
}
