using System.Runtime.ExceptionServices;

namespace Faultline.Programs.Tracing;

/// <summary>A thread that does work for others, who wait for it: Linux takes orders for traced programs from one thread alone.</summary>
internal sealed class TracerThread : IDisposable
{
    [ThreadStatic]
    private static bool _isCurrent;

    private readonly SemaphoreSlim _begun = new(0);
    private readonly SemaphoreSlim _done = new(0);
    private readonly Thread _thread;
    private Action? _work;
    private ExceptionDispatchInfo? _error;

    public TracerThread()
    {
        _thread = new Thread(Work) { Name = "faultline tracer" };
        _thread.Start();
    }

    /// <summary>Gets whether the present thread is a tracer's.</summary>
    public static bool IsCurrent => _isCurrent;

    /// <summary>Does work on a thread that ends with it.</summary>
    /// <exception cref="ProgramException">What the work throws.</exception>
    public static T Run<T>(Func<T> work)
    {
        using var tracer = new TracerThread();
        var result = default(T);
        tracer.Do(() => result = work());
        return result!;
    }

    /// <summary>Does work, and waits until it is done.</summary>
    /// <exception cref="ProgramException">What the work throws.</exception>
    public void Do(Action work)
    {
        if (Thread.CurrentThread == _thread)
        {
            work();
            return;
        }

        _work = work;
        _begun.Release();
        _done.Wait();
        var error = _error;
        _error = null;
        error?.Throw();
    }

    public void Dispose()
    {
        _work = null;
        _begun.Release();
        _thread.Join();
        _begun.Dispose();
        _done.Dispose();
    }

    private void Work()
    {
        _isCurrent = true;
        while (true)
        {
            _begun.Wait();
            if (_work is not { } work) return;
            try
            {
                work();
            }
            catch (InvariantViolationException violation)
            {
                _error = ExceptionDispatchInfo.Capture(ProgramException.Of(violation));
            }
            catch (Exception exception)
            {
                _error = ExceptionDispatchInfo.Capture(Machines.RealLimits.Explain(exception) ?? exception);
            }

            _done.Release();
        }
    }
}
