using System.Diagnostics;
using Faultline.Jobs;
using Faultline.Simulation.Searches;
using Faultline.Testing.Launching;

namespace Faultline.Testing.Searches;

/// <summary>The search of a test on many machines. The folder of the test's program is sent to the workers.</summary>
internal static class ServiceFarm
{
    /// <summary>Searches until a run fails, or the search has reached its limits.</summary>
    /// <returns>The run, or null if none has failed; and the runs for the next search.</returns>
    /// <exception cref="FarmException">The farm cannot be used.</exception>
    public static async Task<(ServiceSearch.Finding?, IReadOnlyList<ServiceTrial>)> SearchAsync(
        string host, SimulationBody body, string test, SearchBounds limits, IReadOnlyList<ServiceTrial> first,
        CancellationToken cancellation)
    {
        var program = $"{Job.ProgramFolder}/{TestProgram.NameOf(body)}";
        JobFile[] files = [.. JobFile.In(body.Folder, Job.ProgramFolder).Where(static file => !file.Name.EndsWith(
            ".simulation.runtimeconfig.json", StringComparison.Ordinal))];
        string[] dependencies = Array.Exists(files, file => file.Name == program + ".deps.json")
            ? ["--depsfile", program + ".deps.json"]
            : [];
        var job = new Job
        {
            Format = Job.CurrentFormat,
            Title = $"search {body.Class}.{test} {string.Join(", ", body.Values)}".TrimEnd(),
            Build = BuildOf(body),
            Arguments =
            [
                "exec", "--runtimeconfig", program + ".runtimeconfig.json", .. dependencies,
                $"{Job.ProgramFolder}/{typeof(ServiceFarm).Assembly.GetName().Name}.dll", JobHost.Argument, .. body.ToArguments(),
            ],
            Files = files,
            Order = string.Join('\n', first.Select(ServiceCorpus.LineOf)),
            Runs = limits.Runs,
            TimeLimit = limits.Time,
            IsSearch = true,
        };
        var (tally, lessons) = await Task.Factory
            .StartNew(() => Follow(host, job, cancellation), cancellation, TaskCreationOptions.LongRunning, TaskScheduler.Default)
            .ConfigureAwait(false);
        cancellation.ThrowIfCancellationRequested();
        var finding = tally.Findings is [{ First.Trial: { } line }, ..] && ResultOf(line) is var failed
            ? new ServiceSearch.Finding(TrialOf(failed), failed)
            : null;
        return (finding, [.. lessons.Select(static lesson => TrialOf(ResultOf(lesson.Trial)))]);
    }

    /// <summary>Performs runs on a worker.</summary>
    public static int Serve(SimulationBody body)
    {
        Environment.CurrentDirectory = AppContext.BaseDirectory;
        return JobHost.Serve(order => new Runner(
            body with { Folder = AppContext.BaseDirectory }, [.. order.Split('\n').Select(ServiceCorpus.Parse).OfType<ServiceTrial>()]));
    }

    /// <summary>The code of the runtime runs inside a simulation, so its version is a part of the build.</summary>
    private static string BuildOf(SimulationBody body) => $"{body.Assembly} {body.Module}, .NET {Environment.Version}";

    private static SeedResult ResultOf(string line) => SeedResult.Parse(line, out _)!;

    private static ServiceTrial TrialOf(SeedResult result) => new(result.Seed, result.Plan is { } plan ? PlanWords.Parse(plan) : null);

    private static (Tally, IReadOnlyList<Lesson>) Follow(string host, Job job, CancellationToken cancellation)
    {
        using var link = new FarmLink(host, keys: null);
        var (watch, told) = (Stopwatch.StartNew(), TimeSpan.Zero);
        return link.Run(job, Tell, cancellation);

        void Tell(JobLine line)
        {
            if (line.Note is { } note) Console.WriteLine(note);
            if (line.Tally is not { } tally || (!tally.IsOver && watch.Elapsed - told < ServiceSearch.Pause)) return;
            told = watch.Elapsed;
            Console.WriteLine(ServiceSearch.ProgressOf(told, tally.Runs, tally.Behaviors, tally.LastNew));
        }
    }

    private sealed class Runner(SimulationBody body, ServiceTrial[] first) : IJobRunner
    {
        [ThreadStatic]
        private static Processes.ReusedProcess? _child;

        private readonly Processes _processes = new(TestProgram.From(body), echo: false, CancellationToken.None);
        private readonly ulong _seed = ServiceSearch.SeedOf(first);

        public string Build => BuildOf(body);

        public RunResult Perform(int run, IReadOnlyList<Lesson> lessons)
        {
            var order = (run < first.Length ? first[run] : Choose(run, lessons)).Order;
            _child ??= new Processes.ReusedProcess(_processes, ServiceSearch.MaxRuns);
            var result = _child.RunAsync(order).GetAwaiter().GetResult();
            var searched = result.Searched;
            var brief = searched is null ? null : searched with { Plan = "", Features = [] };
            var line = (result with { Plan = searched?.Plan ?? order.Plan, Searched = brief }).ToLine();
            return new RunResult(run, result.Time.TotalSeconds)
            {
                Failure = result.Error is { } error ? new Failure(result.Kind ?? "the test", result.Seed, error, line) : null,
                Lesson = result.Error is null && searched is not null
                    ? new Lesson(run, [.. searched.Met().Select(Coverage.Mark)], line)
                    : null,
            };
        }

        private ServiceTrial Choose(int run, IReadOnlyList<Lesson> lessons)
        {
            var random = Prng.Stream(_seed, "search", run);
            var source = new ServiceTrials(random);
            foreach (var earlier in lessons.TakeLast(Lesson.Recent).Select(static lesson => ResultOf(lesson.Trial)))
            {
                source.Learn(earlier.Searched!, earlier.Time);
                source.Learn(earlier.Searched!.Moments.Select(static seen => seen.ToMoment()));
            }

            ServiceTrial Pick() => TrialOf(ResultOf(random.Pick(lessons).Trial));
            return TrialChoice.Next(source, run == first.Length, lessons.Count, Pick, random);
        }
    }
}
