namespace Faultline.Farm.Coordinating;

/// <summary>Sizes the batches: the more workers there are, the longer each one works between its calls.</summary>
internal static class Pace
{
    private const int CallsPerSecond = 500;

    private static readonly TimeSpan Shortest = TimeSpan.FromSeconds(1);

    /// <summary>Gets the time between two calls of one kind by a worker.</summary>
    public static TimeSpan Of(int workers) => TimeSpan.FromSeconds(Math.Max(Shortest.TotalSeconds, workers / (double)CallsPerSecond));
}
