using System.Globalization;
using Faultline.Testing.Driving;

namespace Faultline.Testing.Launching;

/// <summary>Runs many seeds in several processes, and finds the first that fails in the order of the seeds.</summary>
/// <remarks>
/// Each process gets as many seeds as the processors allow, because its start costs as much as dozens of seeds. The distribution does not
/// depend on the speed of the processes, so the same command gives the same answer.
/// </remarks>
/// <param name="processes">Runs the seeds.</param>
/// <param name="settings">The seeds and other settings.</param>
/// <param name="test">The name of the test.</param>
internal sealed class Sweep(Processes processes, LaunchSettings settings, string test)
{
    /// <summary>The maximum number of seeds for one process, which grows with each.</summary>
    private const int MaxSeeds = 64;

    /// <summary>The minimum number of seeds for a process, which takes as long to start as several seeds.</summary>
    private const ulong MinSeeds = 4;

    /// <summary>The minimum number of seeds for two processes if each seed runs twice, which already uses both cores of a small
    /// machine.</summary>
    private const ulong MinSeedsOfTwo = 16;

    private readonly Lock _gate = new();
    private readonly SortedDictionary<int, CancellationTokenSource> _running = [];
    private readonly string? _plan = settings.Plan is { } plan ? PlanWords.Json(plan) : null;
    private readonly HashSet<ulong> _known = [];
    private int _next;
    private int _failed = int.MaxValue;
    private Finding? _finding;
    private ulong _asked;
    private ulong _skipped;
    private int _failures;
    private string? _otherWork;
    private bool? _hasFaults;
    private readonly SortedSet<string> _files = new(StringComparer.Ordinal);
    private bool _isReal;
    private TimeSpan _longest;

    /// <summary>A seed that has failed.</summary>
    /// <param name="Result">The result.</param>
    /// <param name="First">The first seed of the process in which it has failed.</param>
    /// <param name="Other">The result in another process, if it differs; otherwise null.</param>
    internal sealed record Finding(SeedResult Result, ulong First, SeedResult? Other);

    /// <summary>Problems that do not fail the run, but may cause failures later.</summary>
    public IEnumerable<string> Warnings
    {
        get
        {
            if (_isReal) yield return Escape.RealMachine;
            if (_otherWork is not null) yield return _otherWork;
            if (Escape.WordsOf(_files) is { } written) yield return written;
            if (_finding is null && _skipped > 0)
            {
                yield return string.Create(CultureInfo.InvariantCulture, $"only {Count - _skipped:N0} of {Count:N0} seeds were run: ")
                    + "the test draws no random number, sends no packet and has no tasks that race, so the others would do the same; "
                    + $"set FAULTLINE_SEEDS={Count} to run them all";
            }

            if (_finding is null && _hasFaults == false)
            {
                yield return $"no faults were injected in any seed: the longest run took only {Duration.Format(_longest)} of "
                    + "virtual time; let the test run longer, for example with await Task.Delay(TimeSpan.FromMinutes(1))";
            }
        }
    }

    private ulong Count => settings.Last - settings.First + 1;

    private ulong Workers => (ulong)settings.Processes;

    private ulong Share => Math.Clamp((Count + Workers - 1) / Workers, settings.Twice ? MinSeedsOfTwo : MinSeeds, MaxSeeds);

    /// <summary>Runs them.</summary>
    /// <returns>The first failure; null if all seeds passed.</returns>
    public async Task<Finding?> RunAsync()
    {
        var shares = (Count + Share - 1) / Share;
        var workers = (int)Math.Min(Workers, shares);
        var done = 0;
        using var progress = new Progress(() => string.Create(CultureInfo.InvariantCulture, $"{test}: {done:N0} of {Count:N0} seeds"));
        void AddOne() => Interlocked.Increment(ref done);
        await Task.WhenAll(Enumerable.Range(0, workers).Select(_ => Task.Run(() => WorkAsync(shares, AddOne)))).ConfigureAwait(false);
        return _finding;
    }

    /// <summary>Continues for a while with the remaining seeds after a failure, and counts those that fail.</summary>
    /// <returns>The number of failures, in words; null if no other seed has run.</returns>
    public async Task<string?> CountAsync(TimeSpan limit)
    {
        using var stop = new CancellationTokenSource(limit);
        _asked = settings.First;
        await Task.WhenAll(Enumerable.Range(0, settings.Processes).Select(_ => Task.Run(() => CountAsync(stop.Token))))
            .ConfigureAwait(false);
        if (_known.Count == 1) return null;
        var all = (ulong)_known.Count == Count ? "" : " that were tried";
        return string.Create(CultureInfo.InvariantCulture, $"It fails in {_failures:N0} of {_known.Count:N0} seeds{all}");
    }

    private async Task CountAsync(CancellationToken stop)
    {
        using var process = new Processes.ReusedProcess(processes);
        try
        {
            while (TakeUnknown() is { } seed && !stop.IsCancellationRequested)
            {
                var order = new RunOrder(seed, seed) { Plan = _plan };
                Note([await process.RunAsync(order, stop).ConfigureAwait(false)]);
            }
        }
        catch (OperationCanceledException) when (!processes.Cancellation.IsCancellationRequested)
        {
            // The seeds that have run are enough for a count.
        }
    }

    private ulong? TakeUnknown()
    {
        lock (_gate)
        {
            while (_asked <= settings.Last && _known.Contains(_asked)) _asked++;
            return _asked <= settings.Last ? _asked++ : null;
        }
    }

    private async Task WorkAsync(ulong shares, Action progress)
    {
        while (true)
        {
            int index;
            var stop = new CancellationTokenSource();
            lock (_gate)
            {
                index = _next;
                if ((ulong)index >= shares || index > _failed) return;
                _next++;
                _running.Add(index, stop);
            }

            try
            {
                if (await ShareAsync((ulong)index, progress, stop.Token).ConfigureAwait(false) is { } finding) Found(index, finding);
            }
            catch (OperationCanceledException) when (!processes.Cancellation.IsCancellationRequested)
            {
                // An earlier seed has failed.
            }
            catch
            {
                Found(-1, null);
                throw;
            }
            finally
            {
                lock (_gate) _running.Remove(index);
                stop.Dispose();
            }
        }
    }

    /// <summary>Runs the seeds of one process, and at the same time in another one if that is requested.</summary>
    private async Task<Finding?> ShareAsync(ulong index, Action progress, CancellationToken stop)
    {
        var first = settings.First + (index * Share);
        var last = settings.Last - first < Share ? settings.Last : first + Share - 1;
        var order = new RunOrder(first, last)
        {
            Plan = _plan,
            Trace = settings.Trace,
            Wait = settings.Wait,
            SkipsEqualSeeds = settings is { Twice: false, IsNamed: false },
        };
        var run = processes.RunAsync(order, progress, stop);

        // For a user who reads the output, the runs follow each other.
        if (settings.Echo) await run.ConfigureAwait(false);

        // In the other order, so that it shows what a process remembers of earlier seeds.
        var again = settings.Twice
            ? processes.RunBackwardsAsync(order with { First = last, Last = first, Trace = false, Wait = false }, stop)
            : run;
        await Task.WhenAll(run, again).ConfigureAwait(false);
        var (results, others) = (await run.ConfigureAwait(false), await again.ConfigureAwait(false));
        Note(results);
        if (results[^1] is { StandsForOthers: true, Error: null } equal) Interlocked.Add(ref _skipped, last - equal.Seed);

        // The watchdog stops each process at another moment, so they cannot be compared.
        if (results.Concat(others).FirstOrDefault(static result => result.IsStuck) is { } stuck)
            return new Finding(stuck, stuck.First, null);
        if (settings.Twice)
        {
            foreach (var (one, other) in results.Zip(others.Reverse()))
            {
                if (one.Hash != other.Hash || one.Kind != other.Kind) return new Finding(one, one.First, other);

                // In a process that has run other seeds, libraries have less to do.
                if (results.Count == 1 && one.Work != other.Work) _otherWork ??= $"seed {one.Seed}: {Escape.OtherWork}";
            }
        }

        return results[^1].Error is null ? null : new Finding(results[^1], results[^1].First, null);
    }

    private void Note(IReadOnlyList<SeedResult> results)
    {
        lock (_gate)
        {
            foreach (var result in results)
            {
                if (_known.Add(result.Seed) && result.Error is not null) _failures++;
                if (result.HasFaults is { } has) _hasFaults = has || _hasFaults == true;
                _isReal |= result.HasRealClocks;
                _files.UnionWith(result.RealFiles);
                if (result.Time > _longest) _longest = result.Time;
            }
        }
    }

    private void Found(int index, Finding? finding)
    {
        lock (_gate)
        {
            if (index >= _failed) return;
            (_failed, _finding) = (index, finding);
            foreach (var (other, stop) in _running)
                if (other > index)
                    stop.Cancel();
        }
    }
}
