using Faultline.Model.Operations;
using Faultline.Runtime.Clients;
using Faultline.Runtime.Hosting;
using Faultline.Simulation.Clients;

namespace Faultline.Workbench.RealLoads;

/// <summary>Generates load on a real cluster, in the same way as in simulated runs.</summary>
/// <remarks>
/// With a rate, the load is open: latency counts from the intended time of an operation, so a stall of one second shows in all operations
/// that were due then (Tene, "How NOT to Measure Latency", on coordinated omission). Without a rate, the load is closed: each client
/// sends its next request after each response, and latency counts from there.
/// </remarks>
public sealed class RealLoad : ILoadedSystem
{
    private const int MaxWaiting = 100_000;

    /// <summary>The time to wait for the last answers.</summary>
    private static readonly TimeSpan LastAnswers = TimeSpan.FromSeconds(5);

    private readonly ClientPool _clients;
    private readonly RealLoadRequest _request;
    private readonly DataAgeMetric _ages = new();
    private readonly UserDriver _users;
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private TimeSpan _start;
    private TimeSpan _wanted;
    private int _open;
    private long _completed;
    private bool _isOver;

    private RealLoad(ClientPool clients, Workload workload, RealLoadRequest request)
    {
        (_clients, _request) = (clients, request);
        var (queues, maxWaiting) = request.AsSimulated ? (clients.Count, ClientLoad.MaxWaiting) : (1, MaxWaiting);
        _users = new UserDriver(
            this, new DrawnDemand(workload, queues, clients.Count, request.Seed, request.Rate, request.Duration), clients.Count, queues,
            maxWaiting)
        {
            Invoked = entry =>
            {
                _wanted = entry.Scheduled;
                _ages.Begin(entry);
            },
            Completed = _ages.End,
        };
    }

    /// <inheritdoc />
    TimeSpan ILoadedSystem.Now => Now;

    private TimeSpan Now => ClientPool.Now - _start;

    /// <summary>Generates load.</summary>
    /// <param name="clients">The clients. Each has one open operation at a time.</param>
    /// <param name="workload">Generates the operations.</param>
    /// <param name="request">The rate and duration.</param>
    /// <param name="cancellation">Ends the load early; the results so far are reported.</param>
    /// <returns>The results.</returns>
    public static async Task<RealLoadReport> RunAsync(
        ClientPool clients, Workload workload, RealLoadRequest request, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(clients);
        ArgumentNullException.ThrowIfNull(workload);
        ArgumentNullException.ThrowIfNull(request);
        var load = new RealLoad(clients, workload, request);
        clients.Later(TimeSpan.Zero, load.Start);
        using var stop = cancellation.Register(() => clients.Later(TimeSpan.Zero, load.End));
        while (!load._ended.Task.IsCompleted)
        {
            await Task.WhenAny(load._ended.Task, clients.Ended, Task.Delay(200, CancellationToken.None)).ConfigureAwait(false);
            if (clients.Ended.IsFaulted) await clients.Ended.ConfigureAwait(false);
            if (!load._ended.Task.IsCompleted) request.Progress?.Invoke(Volatile.Read(ref load._completed), load.Now);
        }

        var duration = request.Duration < load.Now ? request.Duration : load.Now;
        return new RealLoadReport(load._users.History, load._users.Unsent, duration) { Wanted = load._users.Wanted };
    }

    /// <inheritdoc />
    void ILoadedSystem.WakeAt(int queue, TimeSpan time) => _clients.Later(NotBelowZero(time - Now), () => _users.Wake(queue));

    /// <inheritdoc />
    void ILoadedSystem.Ask(int client, Operation operation)
    {
        _open++;
        _clients.Ask(client, new PendingRequest(operation, null, ending => Ended(client, ending)) { Wanted = _start + _wanted });
    }

    private void Start()
    {
        _start = ClientPool.Now;
        _clients.Later(_request.Duration, End);
        if (_request.Rate is not null) _users.Start();
        else for (var client = 0; client < _clients.Count; client++) _users.Want(0, Now);
    }

    private void Ended(int client, Ending ending)
    {
        // The report has been made: its history stays as it is.
        if (_ended.Task.IsCompleted) return;
        _users.Complete(client, ending.Outcome, ending.Result, ending.Reason);
        Volatile.Write(ref _completed, _completed + 1);
        _open--;
        if (_isOver && _open == 0) _ended.TrySetResult();
        else if (!_isOver && _request.Rate is null) _users.Want(0, Now);
    }

    private void End()
    {
        if (_isOver) return;
        _isOver = true;
        _users.Stop();

        // A simulated run ends with its duration, whatever is open.
        if (_open == 0 || _request.AsSimulated) _ended.TrySetResult();
        else _clients.Later(LastAnswers, () => _ended.TrySetResult());
    }

    private static TimeSpan NotBelowZero(TimeSpan time) => time < TimeSpan.Zero ? TimeSpan.Zero : time;
}
