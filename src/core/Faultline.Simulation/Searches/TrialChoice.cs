namespace Faultline.Simulation.Searches;

/// <summary>Chooses between an ordinary run, a new one and a variation, in searches on one machine and on many.</summary>
public static class TrialChoice
{
    /// <summary>After the first run, one run out of this many is ordinary.</summary>
    private const int OrdinaryShare = 16;

    /// <summary>The number of runs kept before the first variation.</summary>
    private const int FirstRuns = 8;

    /// <summary>After that, one run out of this many varies one that was kept.</summary>
    private const int VariedShare = 4;

    /// <summary>Makes the next run.</summary>
    /// <param name="source">Makes runs.</param>
    /// <param name="isFirst">Whether it is the first run that the search chooses.</param>
    /// <param name="kept">The number of runs in the corpus.</param>
    /// <param name="pick">Picks one of them.</param>
    /// <param name="random">Decides the kind of run.</param>
    /// <typeparam name="T">The data that repeats a run.</typeparam>
    /// <returns>The run.</returns>
    public static T Next<T>(ITrialSource<T> source, bool isFirst, int kept, Func<T> pick, Prng random)
    {
        if (isFirst || random.Below(OrdinaryShare) == 0) return source.Ordinary();
        return kept < FirstRuns || random.Below(VariedShare) > 0 ? source.Fresh() : source.Vary(pick(), pick());
    }
}
