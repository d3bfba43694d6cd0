namespace Faultline.Ids;

/// <summary>Time in milliseconds since 1970, as in UUIDv7 and ULID.</summary>
internal static class UnixTime
{
    public static long Milliseconds(TimeProvider time) => Ticks(time) / TimeSpan.TicksPerMillisecond;

    public static long Ticks(TimeProvider time) => time.GetUtcNow().UtcTicks - DateTimeOffset.UnixEpoch.Ticks;

    /// <summary>Converts a time. Times beyond the range of .NET are clamped.</summary>
    public static DateTimeOffset ToTime(long milliseconds) =>
        DateTimeOffset.FromUnixTimeMilliseconds(Math.Min(milliseconds, DateTimeOffset.MaxValue.ToUnixTimeMilliseconds()));
}
