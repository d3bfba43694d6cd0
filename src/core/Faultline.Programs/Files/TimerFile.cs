using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Files;

/// <summary>A timer that a program reads like a file (<c>timerfd</c>).</summary>
internal sealed class TimerFile : OpenFile
{
    private long _expirations;
    private bool _isCancelled;

    /// <param name="clock">The clock that it follows.</param>
    public TimerFile(ProgramClock clock)
        : base(clock.Host.Machine) => Timer = new IntervalTimer(clock, Expire);

    /// <summary>Gets the timer itself.</summary>
    public IntervalTimer Timer { get; }

    public override Readiness Readiness => _expirations > 0 || _isCancelled ? POLLIN : Readiness.Nothing;

    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        if (Length(memory) < sizeof(long)) return -EINVAL;
        var (expirations, isCancelled) = (_expirations, _isCancelled);
        (_expirations, _isCancelled) = (0, false);
        return isCancelled ? -ECANCELED
            : expirations == 0 ? -EAGAIN
            : Give(thread, memory, BitConverter.GetBytes(expirations));
    }

    /// <summary>Sets or stops the timer, with the flags of <c>timerfd_settime</c>.</summary>
    public void Set(long time, int flags, long interval)
    {
        (_expirations, _isCancelled) = (0, false);
        Timer.DateJumped = (flags & TFD_TIMER_CANCEL_ON_SET) != 0 ? Cancel : null;
        Timer.Set(time, isAbsolute: (flags & TFD_TIMER_ABSTIME) != 0, interval);
    }

    protected override void Close() => Timer.Stop();

    private void Expire(long times)
    {
        _expirations += times;
        Notify();
    }

    private void Cancel()
    {
        _isCancelled = true;
        Notify();
    }
}
