// Measures the processor time of a real coordinator, on one core, while simulated workers deliver results over TLS.
// Arguments: the store, the number of workers, and the results per second of each.
using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Faultline.Farm;
using Faultline.Farm.Coordinating;
using Faultline.Farm.Sending;
using Faultline.Runtime.Security;

// The report of a minute of kv-paxos with all faults has about this size.
const int ReportSize = 200;
const int WorkersPerConnection = 20;
var (warmUp, measured) = (TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(20));
var store = args.ElementAtOrDefault(0) ?? "memory";
var workers = int.Parse(args.ElementAtOrDefault(1) ?? "1000", CultureInfo.InvariantCulture);
var rate = int.Parse(args.ElementAtOrDefault(2) ?? "24", CultureInfo.InvariantCulture);

var folder = new KeyFolder(Directory.CreateTempSubdirectory("faultline-").FullName);
folder.Create([Wire.Coordinator, Identity.Operator], DateTimeOffset.UtcNow, TimeSpan.FromDays(1));
using var keys = folder.Load(Identity.Operator);
var port = FreePort();
string[] command =
[
    "-c", "0", "dotnet", typeof(Wire).Assembly.Location, "coordinator",
    "--listen", $"127.0.0.1:{port}", "--keys", folder.Path, "--store", store,
];
using var coordinator = Process.Start(new ProcessStartInfo("taskset", command) { RedirectStandardOutput = true })!;
using var stop = new CancellationTokenSource();
try
{
    if (await coordinator.StandardOutput.ReadLineAsync() is null) return 2;
    var received = 0L;
    var job = new Job { Format = Job.CurrentFormat, Title = "", Build = "", Arguments = [], Files = [], Order = "", Runs = int.MaxValue };
    var sending = new Sender(Connect(), line => received += line.Reports?.Count ?? 0).RunAsync(job, stop.Token, CancellationToken.None);
    foreach (var group in Enumerable.Range(0, workers).Chunk(WorkersPerConnection))
    {
        var grains = await Connect().CallAsync(static grains => Task.FromResult(grains), stop.Token);
        foreach (var number in group) _ = WorkAsync(grains, $"worker{number}", number / (double)workers);
    }

    await Task.Delay(warmUp);
    var (before, used, watch) = (received, coordinator.TotalProcessorTime, Stopwatch.StartNew());
    await Task.Delay(measured);
    coordinator.Refresh();
    var (results, time) = (received - before, coordinator.TotalProcessorTime - used);
    Console.WriteLine($"{workers:N0} workers, {results / watch.Elapsed.TotalSeconds:N0} results/s stored and read by the command");
    Console.WriteLine(
        $"coordinator: {time / watch.Elapsed:P0} of one core, {time.TotalMicroseconds / results:N1} µs a result, "
        + $"{coordinator.WorkingSet64 >> 20:N0} MB");
    await stop.CancelAsync();
    await sending;
    return 0;
}
finally
{
    coordinator.Kill();
    Directory.Delete(folder.Path, recursive: true);
}

Connection Connect() => new(new DnsEndPoint("127.0.0.1", port), keys, Console.Error.WriteLine);

// Makes the calls of a real worker at the same pace, and holds runs for two pauses as it does.
async Task WorkAsync(IGrainFactory grains, string name, double phase)
{
    var (held, report, watch, done) = (new Queue<int>(), new byte[ReportSize], Stopwatch.StartNew(), 0L);
    await Task.Delay(Pace.Of(workers) * phase);
    while (!stop.IsCancellationRequested)
    {
        var offer = await FarmGrain.In(grains).HelloAsync(new Machine(name, Threads: 16, new Dictionary<string, string>()));
        var results = new List<RunResult>();
        for (; done < watch.Elapsed.TotalSeconds * rate; done++)
            if (held.TryDequeue(out var run))
                results.Add(new RunResult(run, VirtualSeconds: 60) { Report = report });
        var wanted = (int)(2 * (16 + (rate * offer.Pause.TotalSeconds))) - held.Count;
        if (offer.Campaigns is [var id, ..]
            && await grains.GetGrain<ICampaignGrain>(id).ExchangeAsync(new Delivery(name, results, [.. held], wanted)) is { } grant)
        {
            foreach (var run in grant.Runs) held.Enqueue(run);
        }

        await Task.Delay(offer.Pause);
    }
}

static int FreePort()
{
    using var listener = new TcpListener(IPAddress.Loopback, 0);
    listener.Start();
    return ((IPEndPoint)listener.LocalEndpoint).Port;
}
