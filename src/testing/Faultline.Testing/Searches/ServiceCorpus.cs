using System.Globalization;
using System.Text.Json;
using Faultline.Testing.Launching;

namespace Faultline.Testing.Searches;

/// <summary>The runs that a search of a test keeps for the next one: a line for each, with its seed and its faults.</summary>
/// <param name="path">The file; it need not exist.</param>
internal sealed class ServiceCorpus(string path)
{
    public string Path => path;

    /// <summary>Reads the runs. Lines that another build has written and this one cannot read are left out.</summary>
    public IReadOnlyList<ServiceTrial> Read() => File.Exists(path) ? [.. File.ReadLines(path).Select(Parse).OfType<ServiceTrial>()] : [];

    public void Write(IReadOnlyList<ServiceTrial> runs) => File.WriteAllLines(path, runs.Select(LineOf));

    public static string LineOf(ServiceTrial run) => string.Create(CultureInfo.InvariantCulture, $"{run.Seed} {PlanWords.Json(run.Plan!)}");

    public static ServiceTrial? Parse(string line)
    {
        var parts = line.Split(' ', 2);
        if (parts is not [var number, var plan] || !ulong.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var seed))
            return null;
        try
        {
            return new ServiceTrial(seed, PlanWords.Parse(plan));
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
