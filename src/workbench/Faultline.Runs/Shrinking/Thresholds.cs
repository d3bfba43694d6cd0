using System.Globalization;

namespace Faultline.Workbench.Shrinking;

/// <summary>Lowers options that set how much must accumulate before something happens, so that fewer operations are enough.</summary>
internal static class Thresholds
{
    /// <summary>The number of operations from which on something probably has to accumulate.</summary>
    public const int ManyOperations = 5;

    /// <summary>The run with lower values for the thresholds that the user had changed.</summary>
    public static IEnumerable<Candidate> LowerChanged(Candidate run) =>
        Names(run).Where(run.Settings.Options.ContainsKey).SelectMany(name => Lower(run, name));

    /// <summary>The run with lower thresholds of any kind.</summary>
    public static IEnumerable<Candidate> LowerAny(Candidate run) => Names(run).SelectMany(name => Lower(run, name));

    /// <summary>The run with thresholds as they were.</summary>
    /// <param name="run">The run.</param>
    /// <param name="was">The options before anything was changed.</param>
    public static IEnumerable<Candidate> Restore(Candidate run, IReadOnlyDictionary<string, string> was)
    {
        foreach (var name in Names(run))
            if (run.Settings.Options.GetValueOrDefault(name) is { } value && value != was.GetValueOrDefault(name))
                yield return run.WithOption(name, was.GetValueOrDefault(name));
    }

    private static IEnumerable<string> Names(Candidate run) =>
        run.System.Options.Where(static option => option.IsThreshold).Select(static option => option.Name);

    private static IEnumerable<Candidate> Lower(Candidate run, string name)
    {
        var usual = run.System.Options.First(option => option.Name == name).Default;
        var value = int.Parse(run.Settings.Options.GetValueOrDefault(name, usual), CultureInfo.InvariantCulture);
        for (var lower = 1; lower < value; lower *= 2) yield return run.WithOption(name, lower.ToString(CultureInfo.InvariantCulture));
    }
}
