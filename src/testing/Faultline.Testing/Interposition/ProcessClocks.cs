namespace Faultline.Testing.Interposition;

/// <summary>
/// The clocks of this process, which code reads that was given no <see cref="TimeProvider"/>: <see cref="DateTime.UtcNow"/>,
/// <see cref="System.Diagnostics.Stopwatch"/>, <see cref="Environment.TickCount64"/>.
/// </summary>
internal static unsafe class ProcessClocks
{
    private const long NanosecondsPerTick = 100;

    /// <summary>Monotonic clocks begin at an hour, since some code takes a zero for never.</summary>
    private static readonly long Beginning = TimeSpan.TicksPerHour;

    private static readonly long* Nanoseconds = NativeFunction.Cell();
    private static readonly long* Milliseconds = NativeFunction.Cell();
    private static readonly long* SinceUnixEpoch = NativeFunction.Cell();
    private static readonly long* Calls = NativeFunction.Cell();

    /// <summary>How often they have been read.</summary>
    public static long Readings => Volatile.Read(ref *Calls);

    /// <summary>Whether the clocks show virtual time.</summary>
    public static bool AreVirtual { get; private set; }

    /// <summary>Makes the clocks show virtual time.</summary>
    public static void Take()
    {
        if (AreVirtual || !NativeFunction.IsPossible) return;

        // The framework measures this once, by a clock that must not stand still meanwhile.
        _ = Thread.GetCurrentProcessorId();
        Show(new LocalClock(DateTime.UnixEpoch.Ticks, 0));
        AreVirtual = NativeFunction.TryReplace(NativeFunction.OfSystem("GetTimestamp"), NativeCode.Own!.Return(Nanoseconds, Calls))
            && NativeFunction.TryReplace(NativeFunction.OfSystem("GetLowResolutionTimestamp"), NativeCode.Own.Return(Milliseconds, Calls))
            && NativeFunction.TryReplace(NativeFunction.OfSystem("GetSystemTimeAsTicks"), NativeCode.Own.Return(SinceUnixEpoch, Calls));
    }

    /// <summary>Makes them show the clocks of a host.</summary>
    public static void Show(LocalClock clock)
    {
        var timestamp = Beginning + clock.GetTimestamp();
        *Nanoseconds = timestamp * NanosecondsPerTick;
        *Milliseconds = timestamp / TimeSpan.TicksPerMillisecond;
        *SinceUnixEpoch = clock.GetUtcNow().Ticks - DateTime.UnixEpoch.Ticks;
    }
}
