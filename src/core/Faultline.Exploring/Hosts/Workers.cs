using System.Runtime.ExceptionServices;

namespace Faultline.Exploring.Hosts;

/// <summary>Does jobs on several threads, each of which has a tool of its own. No job may depend on another one, or on its tool.</summary>
/// <typeparam name="TTool">What a thread needs for itself.</typeparam>
/// <param name="threads">The number of threads.</param>
/// <param name="create">Creates a tool.</param>
internal sealed class Workers<TTool>(int threads, Func<TTool> create)
{
    public IReadOnlyList<TTool> Tools { get; } = [.. Enumerable.Range(0, threads).Select(_ => create())];

    /// <summary>Does jobs, and waits until all are done.</summary>
    /// <param name="count">The number of jobs.</param>
    /// <param name="portion">The number of jobs that a thread takes at once.</param>
    /// <param name="job">Does the job with a number.</param>
    public void Do(int count, int portion, Action<TTool, int> job)
    {
        var taken = 0;
        var helpful = Math.Min(threads, (count + portion - 1) / portion);
        try
        {
            if (helpful > 1) Parallel.For(0, helpful, Work);
            else Work(0);
        }
        catch (AggregateException error)
        {
            ExceptionDispatchInfo.Throw(error.InnerExceptions[0]);
        }

        void Work(int worker)
        {
            for (int end; (end = Interlocked.Add(ref taken, portion)) - portion < count;)
                for (var number = end - portion; number < Math.Min(end, count); number++) job(Tools[worker], number);
        }
    }
}
