using System.Diagnostics;
using Faultline.Checking.Reduction;
using Faultline.Simulation.Faults;

namespace Faultline.Testing.Launching;

/// <summary>Shrinks the plan of a failed run, for as long as the run fails in the same way.</summary>
/// <param name="processes">Runs the plans.</param>
/// <param name="failed">The run.</param>
/// <param name="limit">The maximum time.</param>
internal sealed class PlanShrinker(Processes processes, SeedResult failed, TimeSpan limit)
{
    /// <summary>The maximum number of plans to try.</summary>
    private const int MaxTries = 1_000;

    private readonly Stopwatch _watch = Stopwatch.StartNew();
    private readonly Dictionary<string, bool> _known = [];
    private readonly Processes.ReusedProcess[] _children =
        [.. Enumerable.Range(0, Environment.ProcessorCount).Select(_ => new Processes.ReusedProcess(processes))];

    /// <summary>The number of plans tried.</summary>
    public int Tries { get; private set; }

    /// <summary>The time spent.</summary>
    public TimeSpan Elapsed => _watch.Elapsed;

    /// <summary>Whether it ended before nothing more could be taken away.</summary>
    public bool IsCutShort { get; private set; }

    /// <summary>Makes it smaller.</summary>
    /// <param name="plan">The plan of the run.</param>
    /// <returns>The smallest plan that was found.</returns>
    public async Task<FaultPlan> ShrinkAsync(FaultPlan plan)
    {
        try
        {
            // Reduction waits for its answers, and so has a thread of its own.
            return await Task.Factory.StartNew(
                () => Shrink(plan), processes.Cancellation, TaskCreationOptions.LongRunning, TaskScheduler.Default).ConfigureAwait(false);
        }
        finally
        {
            foreach (var child in _children) child.Dispose();
        }
    }

    private FaultPlan Shrink(FaultPlan plan)
    {
        var cluster = PlanWords.ClusterOf(failed);
        if (Fails(FaultPlan.Empty)) return FaultPlan.Empty;
        plan = Fewest(plan);
        string last;
        do
        {
            last = PlanWords.Json(plan);
            plan = new FaultPlan(DeltaDebugging.Shrink([.. plan.Faults], (IEnumerable<List<Fault>> parts) =>
                FirstFailing(parts.Select(static faults => new FaultPlan(faults)))));
            Simplification.Descend(() => [.. plan.Simpler(cluster)], (IEnumerable<FaultPlan> plans) =>
            {
                FaultPlan[] candidates = [.. plans];
                var found = FirstFailing(candidates);
                if (found >= 0) plan = candidates[found];
                return found;
            });
        }
        while (PlanWords.Json(plan) != last && !IsOver());

        return plan;
    }

    /// <summary>
    /// One fault is usually enough. If not, the result depends on which faults are removed first, so both ends are tried.
    /// </summary>
    private FaultPlan Fewest(FaultPlan plan)
    {
        var one = FirstFailing(plan.Faults.Select(static fault => new FaultPlan([fault])));
        if (one >= 0) return new FaultPlan([plan.Faults[one]]);
        var all = Enumerable.Range(0, plan.Faults.Count).ToList();
        FaultPlan Of(IEnumerable<int> places) => new([.. places.Order().Select(place => plan.Faults[place])]);
        List<int> Reduce(IEnumerable<int> places) =>
            DeltaDebugging.Shrink([.. places], (IEnumerable<List<int>> parts) => FirstFailing(parts.Select(Of)));
        var (first, last) = (Reduce(all), Reduce(all.AsEnumerable().Reverse()));
        return Of(last.Count < first.Count ? last : first);
    }

    private bool Fails(FaultPlan plan) => FirstFailing([plan]) == 0;

    /// <summary>
    /// The index of the first plan with which the run fails in the same way; -1 if there is none, or if no more are tried.
    /// </summary>
    private int FirstFailing(IEnumerable<FaultPlan> plans)
    {
        var from = 0;
        foreach (var chunk in plans.Chunk(_children.Length))
        {
            if (IsOver()) return -1;
            var answers = Task.WhenAll(chunk.Select(FailsAsync)).GetAwaiter().GetResult();
            if (Array.IndexOf(answers, true) is >= 0 and var place) return from + place;
            from += chunk.Length;
        }

        return -1;
    }

    private async Task<bool> FailsAsync(FaultPlan plan, int place)
    {
        var json = PlanWords.Json(plan);
        lock (_known)
            if (_known.TryGetValue(json, out var known))
                return known;
        var order = new RunOrder(failed.Seed, failed.Seed) { Plan = json };
        var result = await _children[place].RunAsync(order).ConfigureAwait(false);
        lock (_known)
        {
            Tries++;
            return _known[json] = result.IsLike(failed);
        }
    }

    private bool IsOver() => IsCutShort |= Tries >= MaxTries || _watch.Elapsed >= limit;
}
