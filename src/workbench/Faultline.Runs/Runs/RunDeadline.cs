using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;

namespace Faultline.Workbench.Runs;

/// <summary>Keeps a single slow run from holding up a series of runs beyond its time limit.</summary>
/// <remarks>
/// A program that retries in a tight loop can need an hour for a virtual minute. Runs of the usual length are never
/// stopped, and no run is stopped before the limit. Several threads can use it.
/// </remarks>
/// <param name="limit">The time limit, from now on; null for none.</param>
/// <param name="timers">Makes the timers that stop runs.</param>
internal sealed class RunDeadline(TimeSpan? limit, TimeProvider timers)
{
    /// <summary>What users are told of a run that was stopped.</summary>
    public const string StoppedRun = "a very slow run was stopped because the time limit had passed. It may hide a "
        + "finding, such as a program that retries in a tight loop: give a longer --time-limit";

    /// <summary>A run may take so many times as long as the slowest one that has ended.</summary>
    private const int Tolerance = 4;

    /// <summary>The time that any run may take, and that of a run while none has ended.</summary>
    private static readonly TimeSpan LeastPatience = TimeSpan.FromMinutes(2), FirstPatience = TimeSpan.FromMinutes(15);

    /// <summary>Timers cannot wait much longer.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromDays(40);

    private readonly Stopwatch _watch = Stopwatch.StartNew();
    private readonly Lock _gate = new();
    private TimeSpan? _slowest;

    /// <summary>Performs a run.</summary>
    /// <param name="run">The run, which ends when its token is cancelled.</param>
    /// <param name="cancellation">The user's way to end it.</param>
    /// <param name="result">Its result.</param>
    /// <returns>False if it was stopped because of the limit.</returns>
    public bool TryRun<T>(
        Func<CancellationToken, T> run, CancellationToken cancellation, [MaybeNullWhen(false)] out T result)
    {
        var start = _watch.Elapsed;
        if (limit - start is not { } left || left > MaxWait)
        {
            result = run(cancellation);
            return true;
        }

        var patience = Patience();
        using var timer = new CancellationTokenSource(left > patience ? left : patience, timers);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellation, timer.Token);
        try
        {
            result = run(either.Token);
            Learn(_watch.Elapsed - start);
            return true;
        }
        catch (OperationCanceledException) when (timer.IsCancellationRequested && !cancellation.IsCancellationRequested)
        {
            result = default;
            return false;
        }
    }

    private TimeSpan Patience()
    {
        lock (_gate)
        {
            return _slowest * Tolerance is not { } usual ? FirstPatience
                : usual > LeastPatience ? usual
                : LeastPatience;
        }
    }

    private void Learn(TimeSpan time)
    {
        lock (_gate) _slowest = _slowest > time ? _slowest : time;
    }
}
