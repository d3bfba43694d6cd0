namespace Faultline.Workbench.Runs;

/// <summary>Work on several cores: runs are independent of each other, and each has one thread.</summary>
public static class Threads
{
    /// <summary>Calls an action for each number, the lowest first, on several threads.</summary>
    /// <param name="count">The number of calls; the numbers start at 0.</param>
    /// <param name="threads">The number of threads.</param>
    /// <param name="work">The work for a number.</param>
    public static void ForEach(int count, int threads, Action<int> work)
    {
        var next = -1;
        Run(
            () =>
            {
                while (Interlocked.Increment(ref next) is var number && number < count) work(number);
            },
            Math.Clamp(threads, 1, count));
    }

    /// <summary>Computes a result for each item, on several threads.</summary>
    /// <param name="items">The items.</param>
    /// <param name="threads">The number of threads.</param>
    /// <param name="work">Computes the result for an item.</param>
    /// <param name="progress">Called after each with the item, the number of results so far and their total number; null for none.</param>
    /// <returns>The results in the order of the items.</returns>
    public static TResult[] Select<TItem, TResult>(
        IReadOnlyList<TItem> items, int threads, Func<TItem, TResult> work, Action<TItem, int, int>? progress)
    {
        var results = new TResult[items.Count];
        var (done, gate) = (0, new Lock());
        ForEach(items.Count, threads, place =>
        {
            results[place] = work(items[place]);
            lock (gate) progress?.Invoke(items[place], ++done, items.Count);
        });
        return results;
    }

    /// <summary>Does the same work on several threads and waits for all of them.</summary>
    /// <param name="work">Performs one run after another until there are no more.</param>
    /// <param name="threads">The number of threads.</param>
    public static void Run(Action work, int threads)
    {
        var workers = Enumerable.Range(0, threads)
            .Select(_ => Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default))
            .ToArray();
        try
        {
            Task.WaitAll(workers);
        }
        catch (AggregateException error)
        {
            System.Runtime.ExceptionServices.ExceptionDispatchInfo.Throw(error.Flatten().InnerExceptions[0]);
        }
    }
}
