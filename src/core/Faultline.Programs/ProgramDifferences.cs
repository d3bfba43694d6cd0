namespace Faultline.Programs;

/// <summary>Puts what programs have missed in the simulator into few words.</summary>
public static class ProgramDifferences
{
    /// <summary>The limit of lines that keeps a result on one screen.</summary>
    public const int OnScreen = 5;

    /// <summary>Gets one line for each item with its programs, and one for all that programs only probe for.</summary>
    /// <param name="differences">The differences.</param>
    /// <param name="limit">The most lines besides that for probes. The last then says how many are left out.</param>
    /// <returns>Lines such as <c>mount fails with EPERM (python3)</c>.</returns>
    public static IReadOnlyList<string> Describe(IReadOnlyList<ProgramDifference> differences, int limit = int.MaxValue)
    {
        var lines = differences.Where(static one => !one.IsProbe).GroupBy(static one => (one.What, one.Outcome))
            .Select(static same =>
                $"{same.Key.What} {same.Key.Outcome} ({List(same.Select(static one => one.Program))})")
            .ToList();
        if (lines.Count > limit)
            lines = [.. lines[..(limit - 1)], $"{lines.Count - limit + 1} more: see --json"];
        var probes = differences.Where(static one => one.IsProbe).Select(static one => one.What).Distinct().ToList();
        if (probes.Count > 0) lines.Add($"no {string.Join(", no ", probes)} (harmless)");
        return lines;
    }

    private static string List(IEnumerable<string> programs) => programs.ToList() switch
    {
        { Count: > 3 } many => FormattableString.Invariant($"{many[0]}, {many[1]} and {many.Count - 2} more"),
        var few => string.Join(", ", few),
    };
}
