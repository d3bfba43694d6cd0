using System.Diagnostics;
using System.Globalization;
using Faultline.Simulation.Searches;
using Faultline.Testing.Launching;

namespace Faultline.Testing.Searches;

/// <summary>Searches for a run in which a test fails, with the same <see cref="SearchCourse{T}"/> as the search in systems.</summary>
internal sealed class ServiceSearch
{
    /// <summary>The number of runs after which a process is replaced, because it grows with each.</summary>
    public const int MaxRuns = 64;

    public static readonly TimeSpan Pause = TimeSpan.FromSeconds(10);

    private readonly Processes _processes;
    private readonly SearchBounds _limits;
    private readonly ServiceTrials _trials;
    private readonly SearchCourse<ServiceTrial> _course;
    private readonly Lock _gate = new();
    private readonly Stopwatch _watch = Stopwatch.StartNew();
    private Finding? _finding;
    private int _begun;
    private TimeSpan _told;

    /// <param name="processes">Runs the trials.</param>
    /// <param name="limits">The limits of the search.</param>
    /// <param name="first">Runs to begin with, such as the corpus of an earlier search.</param>
    public ServiceSearch(Processes processes, SearchBounds limits, IReadOnlyList<ServiceTrial> first)
    {
        (_processes, _limits) = (processes, limits);
        var seed = SeedOf(first);
        _trials = new ServiceTrials(Prng.Stream(seed, "trials"));
        _course = new SearchCourse<ServiceTrial>(_trials, first, Prng.Stream(seed, "search"));
    }

    public int Runs => _course.Runs;

    /// <summary>Their virtual time.</summary>
    public TimeSpan VirtualTime { get; private set; }

    /// <summary>The runs that reached something new, for the next search.</summary>
    public IReadOnlyList<ServiceTrial> Kept => _course.Kept;

    /// <summary>A run that has failed.</summary>
    /// <param name="Trial">The data that repeats it.</param>
    /// <param name="Result">The result.</param>
    internal sealed record Finding(ServiceTrial Trial, SeedResult Result);

    /// <summary>Each search continues from the results of the last one, instead of repeating its runs.</summary>
    public static ulong SeedOf(IEnumerable<ServiceTrial> first) =>
        first.Aggregate(1UL, static (hash, trial) => StableHash.Mix(hash, trial.Seed));

    /// <summary>The line that shows the progress of a search.</summary>
    public static string ProgressOf(TimeSpan elapsed, int runs, int behaviors, int lastNew) => string.Create(
        CultureInfo.InvariantCulture,
        $"searched for {elapsed.TotalSeconds:N0} s: {runs:N0} runs, {behaviors:N0} behaviours, the last new one in run {lastNew:N0}");

    /// <summary>Searches until a run fails, or it has reached its limits.</summary>
    /// <returns>The run; null if none has failed.</returns>
    public async Task<Finding?> RunAsync()
    {
        using var stop = new CancellationTokenSource();
        var workers = Math.Min(Environment.ProcessorCount, _limits.Runs);
        await Task.WhenAll(Enumerable.Range(0, workers).Select(_ => Task.Run(() => WorkAsync(stop)))).ConfigureAwait(false);
        Tell();
        return _finding;
    }

    private async Task WorkAsync(CancellationTokenSource stop)
    {
        using var process = new Processes.ReusedProcess(_processes, MaxRuns);
        try
        {
            while (Next() is { } trial)
            {
                var result = await process.RunAsync(trial.Order, stop.Token).ConfigureAwait(false);
                Learn(trial, result);
                if (result.Error is not null) await stop.CancelAsync().ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException) when (!_processes.Cancellation.IsCancellationRequested)
        {
            // Another run has failed.
        }
        catch
        {
            await stop.CancelAsync().ConfigureAwait(false);
            throw;
        }
    }

    private ServiceTrial? Next()
    {
        lock (_gate)
        {
            if (_finding is not null || _begun >= _limits.Runs || _watch.Elapsed >= _limits.Time) return null;
            _begun++;
            return _course.Next();
        }
    }

    private void Learn(ServiceTrial trial, SeedResult result)
    {
        lock (_gate)
        {
            VirtualTime += result.Time;

            // The faults that the seed has drawn can be varied as well, and some of those drawn here may be impossible.
            if (result.Searched is { } run)
            {
                trial = trial with { Plan = PlanWords.Parse(run.Plan) };
                _trials.Learn(run, result.Time);
            }

            _course.Learn(
                trial, result.Searched?.Met() ?? [], result.Searched?.Moments.Select(static seen => seen.ToMoment()) ?? [],
                hasFailed: result.Error is not null);
            if (result.Error is not null) _finding ??= new Finding(trial, result);
            if (_watch.Elapsed - _told < Pause) return;
            _told = _watch.Elapsed;
            Tell();
        }
    }

    private void Tell() => Console.WriteLine(ProgressOf(_watch.Elapsed, _course.Runs, _course.Behaviors, _course.LastNew));
}

/// <summary>The limits of a search.</summary>
/// <param name="Time">The wall time.</param>
/// <param name="Runs">The number of runs.</param>
internal sealed record SearchBounds(TimeSpan Time, int Runs = int.MaxValue);
