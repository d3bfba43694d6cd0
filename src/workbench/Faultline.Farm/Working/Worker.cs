using System.Collections.Concurrent;
using System.Threading.Channels;
using Faultline.Farm.Coordinating;

namespace Faultline.Farm.Working;

/// <summary>A started program that performs runs.</summary>
internal interface IRunningProgram : IAsyncDisposable
{
    /// <summary>The results. If the program fails, the channel ends with a <see cref="FarmException"/>.</summary>
    ChannelReader<RunResult> Results { get; }

    /// <summary>Gives it more lessons, and runs that may need them.</summary>
    void Send(IReadOnlyList<Lesson> lessons, IReadOnlyList<int> runs);
}

/// <summary>Works on the newest campaign that it can run, so that a short campaign does not wait for a long one.</summary>
/// <param name="coordinator">The coordinator.</param>
/// <param name="name">A name that no other worker has.</param>
/// <param name="threads">The number of runs at once.</param>
/// <param name="start">Starts the program of a job, or throws a <see cref="FarmException"/>.</param>
/// <param name="say">Prints a sentence.</param>
internal sealed class Worker(
    Connection coordinator, string name, int threads, Func<Job, CancellationToken, Task<IRunningProgram>> start, Action<string> say)
{
    private const int MaxHeld = 20_000;

    /// <summary>After this time a refused campaign is tried again: somebody may have freed the disk or installed a program.</summary>
    private static readonly TimeSpan Retry = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan Farewell = TimeSpan.FromSeconds(1);

    /// <summary>The campaigns that are over or were refused.</summary>
    private readonly ConcurrentDictionary<string, (string? Refusal, DateTimeOffset Until)> _passed = [];

    /// <summary>Works until it is cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellation)
    {
        var offer = await HelloAsync(cancellation);
        say($"{name} has joined {coordinator} with {threads} {(threads == 1 ? "thread" : "threads")}");
        while (true)
        {
            var id = Choose(offer);
            using var leave = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            var work = id is null ? Task.Delay(Timeout.Infinite, leave.Token) : WorkAsync(id, leave.Token);
            try
            {
                do
                {
                    await Task.WhenAny(work, Task.Delay(offer.Pause, cancellation));
                    offer = await HelloAsync(cancellation);
                }
                while (Choose(offer) == id && !work.IsCompleted);
            }
            finally
            {
                await leave.CancelAsync();
                await work.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }

            if (work.IsFaulted) await work;
        }
    }

    private string? Choose(Offer offer) => offer.Campaigns.FirstOrDefault(id => !_passed.ContainsKey(id));

    private Task<Offer> HelloAsync(CancellationToken cancellation)
    {
        foreach (var (id, _) in _passed.Where(static passed => passed.Value.Until < DateTimeOffset.UtcNow)) _passed.TryRemove(id, out _);
        var refusals = _passed.Where(static passed => passed.Value.Refusal is not null)
            .ToDictionary(static passed => passed.Key, static passed => passed.Value.Refusal!);
        return coordinator.CallAsync(grains => FarmGrain.In(grains).HelloAsync(new Machine(name, threads, refusals)), cancellation);
    }

    private async Task WorkAsync(string id, CancellationToken cancellation)
    {
        try
        {
            if (await coordinator.CallAsync(grains => grains.GetGrain<ICampaignGrain>(id).JobAsync(), cancellation) is { } job)
            {
                await using var program = await start(job, cancellation);
                say($"working on {id}: {job.Title}");
                await PerformAsync(id, program, cancellation);
            }

            _passed[id] = (null, DateTimeOffset.UtcNow + Retry);
        }
        catch (FarmException error) when (!cancellation.IsCancellationRequested)
        {
            say($"{name} cannot run {id}: {error.Message}");
            _passed[id] = (error.Message, DateTimeOffset.UtcNow + Retry);
        }
        catch (FarmException)
        {
            // Ctrl-C has reached the program too.
        }
    }

    private async Task PerformAsync(string id, IRunningProgram program, CancellationToken cancellation)
    {
        var (held, results) = (new SortedSet<int>(), new List<RunResult>());
        var (learned, enough) = (0, 2 * threads);
        Task<Grant?> ExchangeAsync(Delivery delivery, CancellationToken token) =>
            coordinator.CallAsync(grains => grains.GetGrain<ICampaignGrain>(id).ExchangeAsync(delivery), token);
        try
        {
            var begun = TimeProvider.System.GetTimestamp();
            while (await ExchangeAsync(new Delivery(name, results, [.. held], enough - held.Count), cancellation) is { } grant)
            {
                var lessons = await coordinator.ReadLessonsAsync(id, learned, grant.Lessons, cancellation);
                learned += lessons.Count;
                held.UnionWith(grant.Runs);
                program.Send(lessons, grant.Runs);
                results = await CollectAsync(program, held, grant.Pause, cancellation);

                // Enough for two pauses, so that no thread waits for the coordinator.
                var perPause = results.Count * grant.Pause.Ticks / Math.Max(1, TimeProvider.System.GetElapsedTime(begun).Ticks);
                (enough, begun) = ((int)Math.Min(MaxHeld, 2 * (threads + perPause)), TimeProvider.System.GetTimestamp());
            }
        }
        catch (Exception error) when (error is OperationCanceledException or FarmException)
        {
            // The others need not wait for the lease to expire.
            using var brief = new CancellationTokenSource(Farewell);
            Task leaving = ExchangeAsync(new Delivery(name, results, [], 0), brief.Token);
            await leaving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }
    }

    /// <summary>Collects results until the pause is over or no run is left.</summary>
    private static async Task<List<RunResult>> CollectAsync(
        IRunningProgram program, SortedSet<int> held, TimeSpan pause, CancellationToken cancellation)
    {
        var results = new List<RunResult>();
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        over.CancelAfter(pause);
        try
        {
            while ((held.Count > 0 || results.Count == 0) && await program.Results.WaitToReadAsync(over.Token))
            {
                while (program.Results.TryRead(out var result))
                {
                    results.Add(result);
                    held.Remove(result.Run);
                }
            }
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            // The pause is over.
        }

        return results;
    }
}
