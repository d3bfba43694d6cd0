using Faultline.Simulation.Searches;
using Faultline.Simulation.Tracing;
using Faultline.Workbench.Programs;

namespace Faultline.Workbench.Searches;

/// <summary>A short future of a moment of an earlier run.</summary>
/// <param name="Trial">The whole run, which has the past of the earlier one. It repeats without any snapshot.</param>
/// <param name="From">The moment.</param>
/// <param name="Until">The time at which the future is dropped, unless it is promising.</param>
internal sealed record Branch(Trial Trial, TimeSpan From, TimeSpan Until);

/// <summary>Keeps the moments of runs of programs in which something new happened, and chooses futures.</summary>
/// <remarks>
/// New is a kind of log line, the result of an assertion, or one election more than any run had.
/// Only one thread at a time may call it.
/// </remarks>
/// <param name="source">Makes the futures.</param>
/// <param name="count">The number of futures after each run from nothing.</param>
/// <param name="random">Decides everything.</param>
internal sealed class Branches(TrialSource source, int count, Prng random)
{
    /// <summary>The snapshots of older ones have left the store, and to make one again takes a run.</summary>
    private const int MaxStates = 8;

    private const int StatesOfARun = 3, FuturesOfAMoment = 8;

    /// <summary>The time after something new in which the programs finish with it.</summary>
    private static readonly TimeSpan Aftermath = TimeSpan.FromMilliseconds(20);

    private readonly HashSet<ulong> _known = [];
    private readonly List<State> _states = [];
    private State? _present;
    private int _left;

    /// <summary>Chooses the next future; null if a run from nothing is next.</summary>
    public Branch? Next()
    {
        while (_left > 0 && _states.Count > 0)
        {
            // Several futures of one moment pay for its snapshot.
            if (_present is null || !_states.Contains(_present) || _left % FuturesOfAMoment == 0) _present = Pick();
            _left--;
            if (source.Branch(_present.Trial, _present.Time) is { } branch) return branch;
            _states.Remove(_present);
        }

        (_present, _left) = (null, count);
        return null;
    }

    /// <summary>Gets when something has happened in a run, from a time on, that is new to the search.</summary>
    public List<TimeSpan> Notice(ProgramRun run, TimeSpan from, TimeSpan now)
    {
        var (news, elections) = (new List<TimeSpan>(), 0UL);
        foreach (var step in run.Record.Steps.Entries)
        {
            if (step is not { Kind: TraceKind.Said, What: NodeEvent said }) continue;
            var isElection = said.Kind == NodeEventKind.BecameLeader;
            if (isElection) elections++;
            if (step.Time > from && _known.Add(isElection ? elections : RunFeatures.KindOf(said.Text ?? "")))
                news.Add(step.Time);
        }

        foreach (var assertion in run.Assertions)
            if (_known.Add(StableHash.Of($"{assertion.Message} {assertion.WasTrue} {assertion.WasFalse}")))
                news.Add(now);
        return news;
    }

    /// <summary>Keeps the moments of a run that has held: those with most news, and the start of its faults.</summary>
    /// <param name="trial">The run.</param>
    /// <param name="news">What <see cref="Notice"/> has said of it.</param>
    /// <param name="isRoot">Whether it is no future.</param>
    public void Keep(Trial trial, List<TimeSpan> news, bool isRoot)
    {
        var (start, end) = source.BranchTimes(trial);
        if (isRoot) _states.Add(new State(trial, start, News: 1));
        _states.AddRange(news.Where(time => time > start && time < end)
            .GroupBy(static time => time.Ticks / TimeSpan.TicksPerSecond)
            .OrderByDescending(static second => second.Count()).Take(StatesOfARun)
            .Select(second => new State(trial, second.Min() + Aftermath, 1 + int.Log2(second.Count()))));
        _states.RemoveRange(0, Math.Max(0, _states.Count - MaxStates));
    }

    /// <summary>Forgets the moment of which a future has failed: it may be doomed.</summary>
    public void Drop(Branch branch) =>
        _states.RemoveAll(state => state.Time == branch.From && state.Trial.Settings == branch.Trial.Settings);

    private State Pick()
    {
        var at = random.Below(_states.Sum(static state => state.Weight));
        var picked = _states.First(state => (at -= state.Weight) < 0);
        picked.Picked++;
        return picked;
    }

    private sealed record State(Trial Trial, TimeSpan Time, int News)
    {
        public int Picked { get; set; }

        public int Weight => 1 + (16 * News / (1 + (3 * Picked)));
    }
}
