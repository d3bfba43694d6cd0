using Faultline.Simulation.Moments;

namespace Faultline.Simulation.Searches;

/// <summary>Makes the runs that a search tries.</summary>
/// <typeparam name="T">The data that repeats a run.</typeparam>
public interface ITrialSource<T>
{
    /// <summary>A run as an ordinary seed has it.</summary>
    T Ordinary();

    /// <summary>A run with new faults.</summary>
    T Fresh();

    /// <summary>A run that differs in a few things from one that was kept.</summary>
    /// <param name="kept">The run.</param>
    /// <param name="other">Another run, whose faults may be added.</param>
    T Vary(T kept, T other);

    /// <summary>Learns the moments of a run for which faults could have waited.</summary>
    void Learn(IEnumerable<(Moment Moment, long Count)> moments);

    /// <summary>Learns the moments of a run that is known. Default: they count for all runs.</summary>
    /// <param name="trial">The run.</param>
    /// <param name="moments">Its moments.</param>
    void Learn(T trial, IEnumerable<(Moment Moment, long Count)> moments) => Learn(moments);
}

/// <summary>The course of a search: decides which run is next, and learns from each run. Only one thread at a time may call it.</summary>
/// <remarks>
/// Like greybox fuzzers, and Mallory (Meng et al., "Greybox Fuzzing of Distributed Systems", 2023) for distributed systems. An ordinary
/// seed comes first, since it finds an easy bug as fast as anything else. More of them follow later, for bugs that need a long run.
/// </remarks>
/// <param name="source">Makes the runs.</param>
/// <param name="first">Runs to begin with, such as the corpus of an earlier search.</param>
/// <param name="random">Decides everything.</param>
/// <typeparam name="T">The data that repeats a run.</typeparam>
public sealed class SearchCourse<T>(ITrialSource<T> source, IEnumerable<T> first, Prng random)
{
    private readonly Queue<T> _next = new(first);
    private readonly Corpus<T> _corpus = new();
    private int _begun;

    /// <summary>The number of runs.</summary>
    public int Runs { get; private set; }

    /// <summary>The run that reached something new last, counted from 1.</summary>
    public int LastNew { get; private set; }

    /// <summary>The number of distinct behaviors observed.</summary>
    public int Behaviors => _corpus.Features;

    /// <summary>The runs that reached something new.</summary>
    public IReadOnlyList<T> Kept => _corpus.Trials;

    /// <summary>The number of runs kept.</summary>
    public int KeptCount => _corpus.Count;

    /// <summary>Adds a run that comes before all that are not decided yet.</summary>
    public void Try(T trial) => _next.Enqueue(trial);

    /// <summary>Chooses the next run.</summary>
    public T Next() => _next.TryDequeue(out var trial)
        ? trial
        : TrialChoice.Next(source, _begun++ == 0, _corpus.Count, () => _corpus.Pick(random), random);

    /// <summary>Learns from a run.</summary>
    /// <param name="trial">The run.</param>
    /// <param name="features">The features of the run, with their counts.</param>
    /// <param name="moments">The moments for which faults could have waited.</param>
    /// <param name="hasFailed">Whether it failed. It is not varied then: it would only fail again.</param>
    public void Learn(
        T trial, IEnumerable<(int Feature, int Count)> features, IEnumerable<(Moment Moment, long Count)> moments, bool hasFailed)
    {
        Runs++;
        if (!hasFailed && _corpus.Add(trial, features)) LastNew = Runs;
        source.Learn(trial, moments);
    }
}
