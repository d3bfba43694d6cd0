using System.Globalization;

namespace Faultline.Benchmarks.Measuring;

/// <summary>The seed of a benchmark that keeps its results in a folder.</summary>
internal static class KeptSeed
{
    /// <summary>Gets it. A new folder gets a new one, so that nothing is tuned to the seeds of the figures.</summary>
    public static ulong Of(string folder)
    {
        var file = Path.Combine(folder, "seed");
        if (!File.Exists(file)) File.WriteAllText(file, $"{DateTimeOffset.UtcNow.ToUnixTimeSeconds()}");
        return ulong.Parse(File.ReadAllText(file), CultureInfo.InvariantCulture);
    }
}
