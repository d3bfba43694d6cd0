using System.Runtime.CompilerServices;

namespace Faultline.Testing.Driving;

/// <summary>Holds all finalizers of this process back until it is disposed.</summary>
/// <remarks>
/// Finalizers run when garbage is collected, which does not depend on the seed, and their effects are visible: they stop timers that nobody
/// references, and release the connection of a response that was not disposed. All finalizers share one thread, which the finalizer of a
/// special object keeps busy. Code that waits for finalizers waits in vain meanwhile.
/// </remarks>
internal sealed class HeldFinalizers : IDisposable
{
    /// <summary>The maximum time in milliseconds to find the object.</summary>
    private const int Look = 10;

    /// <summary>The maximum number of checks for an idle thread pool.</summary>
    private const int MaxLooks = 10_000;

    /// <summary>The maximum time in milliseconds for one work item.</summary>
    private const int Patience = 5_000;

    /// <summary>The number of collections before the last run.</summary>
    private static int _collections;

    private readonly ManualResetEvent _isHeld = new(false);
    private readonly ManualResetEvent _isOver = new(false);
    private readonly ManualResetEvent _isFree = new(false);

    /// <summary>Holds them.</summary>
    public HeldFinalizers()
    {
        Leave();
        var (generation, older) = (0, GC.CollectionCount(1));
        do
        {
            GC.Collect(generation);
            generation = GC.MaxGeneration;
        }
        while (!_isHeld.WaitOne(Look));

        // That may have found older garbage, whose finalizers came first.
        if (GC.CollectionCount(1) != older) AwaitRest();
        _collections = GC.CollectionCount(0);
    }

    public void Dispose()
    {
        _isOver.Set();
        _isFree.WaitOne();
        _isHeld.Dispose();
        _isOver.Dispose();
        _isFree.Dispose();
    }

    /// <summary>Runs the pending finalizers between two simulations, and the work that follows from them.</summary>
    /// <returns>Whether all has come to rest.</returns>
    /// <remarks>
    /// A finalizer may resume code of a process that has died; otherwise, that would happen in the middle of the next run.
    /// </remarks>
    public static bool RunAll()
    {
        // Objects of the run are in the oldest generation only after two collections, and to search that takes a tenth of a short run.
        GC.Collect(GC.CollectionCount(0) - _collections < GC.MaxGeneration ? 1 : GC.MaxGeneration);
        GC.WaitForPendingFinalizers();
        return AwaitRest();
    }

    /// <summary>Waits until the thread pool has no work.</summary>
    /// <returns>Whether it has come to rest.</returns>
    private static bool AwaitRest()
    {
        for (var i = 0; i < MaxLooks; i++)
        {
            var looked = new TaskCompletionSource<long>(TaskCreationOptions.RunContinuationsAsynchronously);
            ThreadPool.UnsafeQueueUserWorkItem(
                static looked => looked.SetResult(ThreadPool.PendingWorkItemCount), looked, preferLocal: false);
            if (!OwnTime.Wait(looked.Task.Wait, Patience)) return false;
            if (looked.Task.Result == 0) return true;
        }

        return false;
    }

    /// <summary>A separate method, so that nothing refers to the object afterwards.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Leave() => _ = new Stopper(this);

    private sealed class Stopper(HeldFinalizers held)
    {
        ~Stopper()
        {
            held._isHeld.Set();
            held._isOver.WaitOne();
            held._isFree.Set();
        }
    }
}
