using Faultline.Programs.Machines;

namespace Faultline.Programs.Live;

/// <summary>A thread that runs freely between its stops, unless a fault pauses it.</summary>
/// <param name="thread">The thread.</param>
internal sealed class LiveThread(ProgramThread thread)
{
    /// <summary>Takes the result of the call that the kernel is running; null if nobody wants it.</summary>
    private Action<long>? _atResult;

    /// <summary>The signal with which it goes on after its pause; null if it does not wait for that.</summary>
    private int? _held;

    private bool _runs;

    public ProgramThread Thread => thread;

    public bool HasEnded => thread.State == RunState.Ended;

    private bool IsPaused => thread.IsKeptBack || thread.Process.Host.IsPaused;

    /// <summary>Lets the kernel run the call at which it stands.</summary>
    /// <param name="atResult">Takes the result before the thread does; null for nobody.</param>
    public void Pass(Action<long>? atResult = null)
    {
        _atResult = atResult;
        GoOn();
    }

    /// <summary>Answers the call at which it stands, in place of the kernel.</summary>
    public void Answer(long result)
    {
        if (HasEnded) return;
        thread.Tracee.Skip(result);
        GoOn();
    }

    /// <summary>It has stopped.</summary>
    public void OnStop() => _runs = false;

    /// <summary>It has stopped at the end of a call.</summary>
    public void OnResult()
    {
        (var atResult, _atResult) = (_atResult, null);
        thread.Tracee.ReadRegisters();
        atResult?.Invoke(thread.Tracee.Registers.Result);
        GoOn();
    }

    /// <summary>Lets it run, as soon as no fault pauses it.</summary>
    public void GoOn(int signal = 0)
    {
        if (HasEnded) return;
        (_held, _runs) = IsPaused ? ((int?)signal, false) : (null, true);
        if (_runs) thread.Tracee.Resume(signal, toResult: _atResult is not null);
        else thread.Process.Host.CountDelay();
    }

    /// <summary>Stops it if a pause has begun, and lets it go on if one has ended.</summary>
    public void FollowPause()
    {
        if (_runs && IsPaused)
        {
            thread.Tracee.Interrupt();
            _runs = false;
        }
        else if (_held is { } signal && !IsPaused)
        {
            GoOn(signal);
        }
    }
}
