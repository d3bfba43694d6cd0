using System.Diagnostics;
using System.Net;
using Faultline.Farm.Coordinating;
using Faultline.Farm.Sending;
using Faultline.Runtime.Security;

namespace Faultline.Farm.Benchmarks;

/// <summary>A real coordinator on one core. Simulated workers deliver results over TLS, and a real sender reads all of them.</summary>
internal static class CoordinatorLoad
{
    /// <summary>More than the report of a minute of <c>kv-paxos</c> with all faults.</summary>
    private const int ReportSize = 200;

    private const int WorkersPerConnection = 20;
    private const int Threads = 16;

    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Measured = TimeSpan.FromSeconds(20);

    public static async Task RunAsync(string store, int workers, int rate)
    {
        using var farm = new LocalFarm();
        using var keys = farm.Keys.Load(Identity.Operator);
        using var stop = new CancellationTokenSource();
        var coordinator = farm.Start(["taskset", "-c", "0"], "coordinator", "--listen", $"{farm.Address}", "--store", store);
        Connection Connect() => new(new DnsEndPoint($"{farm.Address.Address}", farm.Address.Port), keys, Console.Error.WriteLine);

        var received = 0L;
        var job = new Job { Format = Job.CurrentFormat, Title = "", Build = "", Arguments = [], Files = [], Order = "", Runs = int.MaxValue };
        var sending = new Sender(Connect(), line => received += line.Reports?.Count ?? 0).RunAsync(job, stop.Token, CancellationToken.None);
        var working = new List<Task>();
        foreach (var group in Enumerable.Range(0, workers).Chunk(WorkersPerConnection))
        {
            var grains = await Connect().CallAsync(static grains => Task.FromResult(grains), stop.Token);
            working.AddRange(group.Select(number => WorkAsync(grains, $"w{number}", Pace.Of(workers) * number / workers, rate, stop.Token)));
        }

        await Task.Delay(WarmUp);
        var (before, used, watch) = (received, coordinator.TotalProcessorTime, Stopwatch.StartNew());
        await Task.Delay(Measured);
        coordinator.Refresh();
        var (results, time) = (received - before, coordinator.TotalProcessorTime - used);
        Console.WriteLine($"{workers:N0} workers: {results / watch.Elapsed.TotalSeconds:N0} results/s stored, and read by the command");
        Console.WriteLine(
            $"coordinator: {time / watch.Elapsed:P0} of one core, {time.TotalMicroseconds / results:N1} µs a result, "
            + $"{coordinator.WorkingSet64 >> 20:N0} MB");
        await stop.CancelAsync();
        await Task.WhenAll([sending, .. working]);
    }

    /// <summary>Makes the calls of a real worker at the same pace, and holds runs for two pauses as it does.</summary>
    private static async Task WorkAsync(IGrainFactory grains, string name, TimeSpan phase, int rate, CancellationToken stop)
    {
        var (held, report, watch, done) = (new Queue<int>(), new byte[ReportSize], Stopwatch.StartNew(), 0L);
        await Task.Delay(phase, CancellationToken.None);
        while (!stop.IsCancellationRequested)
        {
            var offer = await FarmGrain.In(grains).HelloAsync(new Machine(name, Threads, new Dictionary<string, string>()));
            var results = new List<RunResult>();
            for (; done < watch.Elapsed.TotalSeconds * rate; done++)
                if (held.TryDequeue(out var run))
                    results.Add(new RunResult(run, VirtualSeconds: 60) { Report = report });
            var delivery = new Delivery(name, results, [.. held], (int)(2 * (Threads + (rate * offer.Pause.TotalSeconds))) - held.Count);
            if (offer.Campaigns is [var id, ..] && await grains.GetGrain<ICampaignGrain>(id).ExchangeAsync(delivery) is { } grant)
                foreach (var run in grant.Runs)
                    held.Enqueue(run);
            await Task.Delay(offer.Pause, CancellationToken.None);
        }
    }
}
