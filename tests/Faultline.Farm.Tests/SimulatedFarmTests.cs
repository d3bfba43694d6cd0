using System.Globalization;
using System.Net;
using System.Threading.Channels;
using Faultline.Farm.Coordinating;
using Faultline.Farm.Sending;
using Faultline.Farm.Working;
using Faultline.Model.Randomness;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Serialization;
using Orleans.Storage;

namespace Faultline.Farm.Tests;

/// <summary>The real coordinator, workers and sender in the simulator, under drawn faults. Only the program and the store are models.</summary>
public sealed class SimulatedFarmTests
{
    private const int Runs = 600;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public Task Every_run_is_counted_once(bool isSearch) => Testing.Simulation.CheckAsync(
        async simulation =>
        {
            simulation.UseFaults("crash,power-loss,pause,partition,loss", until: TimeSpan.FromMinutes(2));
            var store = new Dictionary<string, (byte[] State, int Version)>();
            simulation.AddHost("coordinator", host => Coordinator
                .Create(new IPEndPoint(IPAddress.Any, Wire.DefaultPort), keys: null,
                    new("the model", silo => UseStore(silo, store, host)), Ignore).RunAsync());
            for (var i = 1; i <= 3; i++)
            {
                simulation.AddHost($"worker{i}", static host => new Worker(
                    Connect(), $"{host.Name}/{host.Random.Below(int.MaxValue)}", threads: 2, static (job, _) => Task.FromResult<IRunningProgram>(new Model(job)), Ignore)
                    .RunAsync(CancellationToken.None));
            }

            var lines = new List<JobLine>();
            var done = new TaskCompletionSource();
            var job = new Job { Format = Job.CurrentFormat, Title = "", Build = "", Arguments = [], Files = [], Order = "", Runs = Runs, KeepGoing = true, IsSearch = isSearch };
            simulation.AddHost("sender", async _ =>
            {
                // Like a user who runs the command again after a crash.
                if (done.Task.IsCompleted) return;
                lines.Clear();
                await new Sender(Connect(), lines.Add).RunAsync(job, CancellationToken.None, CancellationToken.None);
                done.SetResult();
            });
            await done.Task.WaitAsync(TimeSpan.FromMinutes(15));

            var (expected, lessons) = OneAfterAnother(job);
            var tally = lines[^1].Tally!;
            Assert.DoesNotContain(lines, static line => line.Note?.Contains("begins again", StringComparison.Ordinal) == true);
            Assert.Equal((Runs, expected.Sum(static result => result.VirtualSeconds)), (tally.Runs, tally.VirtualSeconds));
            Assert.Equal(
                expected.Where(static result => result.Failure is not null).GroupBy(static result => result.Failure!.Cause).Select(static same => (same.First().Run, same.Count())),
                tally.Findings.Select(static finding => (finding.Run, finding.Count)));
            Assert.Equal(expected.Select(static result => result.Report).OfType<byte[]>(), lines.SelectMany(static line => line.Reports ?? []));
            Assert.Equal(lessons.Select(static lesson => (lesson.Run, lesson.Trial)), lines[^1].Lessons!.Select(static lesson => (lesson.Run, lesson.Trial)));
        },
        seeds: 1);

    private static void Ignore(string sentence)
    {
    }

    private static Connection Connect() => new(new DnsEndPoint("coordinator", Wire.DefaultPort), keys: null, Ignore) { IsPatient = true };

    private static void UseStore(ISiloBuilder silo, Dictionary<string, (byte[], int)> rows, Testing.Hosts.SimulatedHost host)
    {
        silo.UseDevelopmentClustering(Wire.Silo);
        silo.Services.AddSingleton<TimeProvider>(new CreepingClock());
        silo.Services.AddSingleton<IGrainStorage>(services => new Store(rows, services.GetRequiredService<Serializer>(), host.Random));
    }

    private static (List<RunResult> Results, List<Lesson> Lessons) OneAfterAnother(Job job)
    {
        var (results, lessons, coverage) = (new List<RunResult>(), new List<Lesson>(), new Coverage());
        for (var run = 0; run < job.Runs; run++)
        {
            results.Add(Model.Perform(job, run, lessons));
            if (results[^1].Lesson is not { } lesson || coverage.News(lesson) is not { } news) continue;
            coverage.Add(news);
            lessons.Add(news);
        }

        return (results, lessons);
    }

    /// <summary>A program whose results depend on the number of the run and on all lessons that it may see.</summary>
    private sealed class Model(Job job) : IRunningProgram
    {
        private readonly Channel<RunResult> _results = Channel.CreateUnbounded<RunResult>();
        private readonly List<Lesson> _lessons = [];
        private readonly SemaphoreSlim _threads = new(2);

        public ChannelReader<RunResult> Results => _results.Reader;

        public static RunResult Perform(Job job, int run, List<Lesson> lessons)
        {
            var drawn = ((run * 31) + lessons.Where(lesson => lesson.Run < Lesson.SeenBefore(run)).Sum(static lesson => lesson.Run)) % 257;
            var text = drawn.ToString(CultureInfo.InvariantCulture);
            return new RunResult(run, drawn)
            {
                Report = job.IsSearch && run >= Runs / 2 ? null : BitConverter.GetBytes(run),
                Failure = drawn % 20 == 0 ? new Failure($"cause {drawn % 3}", (ulong)run, text) : null,
                Lesson = job.IsSearch ? new Lesson(run, [Coverage.Mark((drawn, 1))], text) : null,
            };
        }

        public void Send(IReadOnlyList<Lesson> lessons, IReadOnlyList<int> runs)
        {
            _lessons.AddRange(lessons);
            foreach (var run in runs) _ = PerformAsync(run);
        }

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;

        private async Task PerformAsync(int run)
        {
            await _threads.WaitAsync();
            await Task.Delay(100 + (run * 7919 % 900));
            _results.Writer.TryWrite(Perform(job, run, _lessons));
            _threads.Release();
        }
    }

    /// <summary>Orleans spins through the last millisecond of some delays, and virtual time stands still while code runs.</summary>
    private sealed class CreepingClock : TimeProvider
    {
        private long _reads;

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddMicroseconds(_reads++);
    }

    /// <summary>A durable store that takes its time, and sometimes fails before or after a write.</summary>
    private sealed class Store(Dictionary<string, (byte[] State, int Version)> rows, Serializer serializer, Prng random) : IGrainStorage
    {
        public async Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
        {
            await Task.Delay((int)random.Below(20));
            if (rows.TryGetValue($"{grainId} {stateName}", out var row))
                (grainState.State, grainState.ETag, grainState.RecordExists) = (serializer.Deserialize<T>(row.State)!, $"{row.Version}", true);
        }

        public async Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
        {
            var (key, state) = ($"{grainId} {stateName}", serializer.SerializeToArray(grainState.State));
            await TravelAsync();
            var version = rows.GetValueOrDefault(key).Version;
            if ($"{version}" != (grainState.ETag ?? "0")) throw new InconsistentStateException("another version is stored");
            rows[key] = (state, version + 1);
            await TravelAsync();
            (grainState.ETag, grainState.RecordExists) = ($"{version + 1}", true);
        }

        public async Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
        {
            await TravelAsync();
            rows.Remove($"{grainId} {stateName}");
            (grainState.ETag, grainState.RecordExists) = (null, false);
        }

        private async Task TravelAsync()
        {
            await Task.Delay((int)random.Below(50));
            if (random.Below(100) == 0) throw new TimeoutException("the store does not answer");
        }
    }
}
