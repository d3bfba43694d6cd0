namespace Faultline.Programs.Machines;

/// <summary>A timer that can repeat.</summary>
/// <param name="clock">The clock that it follows.</param>
/// <param name="expired">Takes the number of times that it has been due since the last call.</param>
internal sealed class IntervalTimer(ProgramClock clock, Action<long> expired)
{
    /// <summary>When it is due; null if it is off.</summary>
    private long? _due;
    private int _settings;

    /// <summary>Gets the time between repetitions; 0 for none.</summary>
    public long Interval { get; private set; }

    /// <summary>Gets the time until it is due; 0 if it is off.</summary>
    public long Left => _due is { } due ? Math.Max(1, due - clock.Present) : 0;

    /// <summary>Gets or sets what is called when the date jumps, while it is set to a date.</summary>
    public Action? DateJumped { get; set; }

    /// <summary>Sets the timer.</summary>
    /// <param name="time">When it is due; 0 stops it.</param>
    /// <param name="isAbsolute">Whether that is a reading of its clock, and not a duration.</param>
    /// <param name="interval">The time between repetitions; 0 for none.</param>
    public void Set(long time, bool isAbsolute, long interval)
    {
        Interval = interval;

        // Repetitions count from a time in the past.
        var late = isAbsolute && time != 0 ? Math.Max(0, clock.Read() - time) : 0;
        Arrange(time == 0 ? null : clock.Due(time, isAbsolute) - late);
        if (clock.IsDate) clock.Host.DateJumps.Follow(this, isAbsolute);
    }

    public void Stop() => Set(0, isAbsolute: false, interval: 0);

    /// <summary>The date to which it is set has come nearer by a time.</summary>
    public void OnJump(long jump)
    {
        Arrange(_due - jump);
        DateJumped?.Invoke();
    }

    private void Arrange(long? due)
    {
        _due = due;
        var setting = ++_settings;
        if (due is { } time) clock.At(time, () => Fire(setting, time));
    }

    private void Fire(int setting, long due)
    {
        if (setting != _settings) return;
        var times = Interval > 0 ? 1 + (Math.Max(0, clock.Present - due) / Interval) : 1;
        Arrange(Interval > 0 ? due + (times * Interval) : null);
        expired(times);
    }
}
