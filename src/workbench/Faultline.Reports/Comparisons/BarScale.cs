namespace Faultline.Reports.Comparisons;

/// <summary>The length of bars on a scale whose steps are equal, powers of ten or round times.</summary>
internal sealed class BarScale
{
    public const double Left = 78;

    public const double Right = 376;

    /// <summary>The maximum number of ticks, so that their labels do not touch.</summary>
    private const int MaxTicks = 6;

    /// <summary>The round times in milliseconds; longer ones continue in powers of ten.</summary>
    private static readonly double[] Times =
        [0.001, 0.01, 0.1, 1, 10, 100, 1_000, 10_000, 60_000, 600_000, 3_600_000, 36_000_000, 360_000_000, 3_600_000_000];

    private readonly double[] _steps;
    private readonly bool _isLinear;

    private BarScale(double highest)
    {
        var step = Math.Pow(10, Math.Floor(Math.Log10(highest)));
        if (highest / step <= 2) step /= 2;
        var count = (int)Math.Ceiling((highest / step) - 1e-9);
        (_steps, _isLinear) = ([.. Enumerable.Range(0, count + 1).Select(place => place * step)], true);
    }

    private BarScale(double[] steps, IEnumerable<double> numbers)
    {
        double[] above = [.. numbers.Where(static number => number > 0).DefaultIfEmpty(1)];

        // One step more to the left, so that the shortest bar is one.
        var first = Math.Max(0, Array.FindLastIndex(steps, step => step < above.Min() * (1 - 1e-9)));
        var last = Array.FindLastIndex(steps, step => step < above.Max() * (1 - 1e-9)) + 1;
        _steps = [.. steps.Take(Math.Clamp(last, first + 1, steps.Length - 1) + 1).Skip(first)];
    }

    /// <summary>A scale for numbers; those that are not positive have no bar.</summary>
    public static BarScale OfNumbers(IEnumerable<double> numbers) =>
        new([.. Enumerable.Range(-9, 40).Select(static power => Math.Pow(10, power))], numbers);

    /// <summary>A linear scale for numbers from zero up.</summary>
    public static BarScale Linear(IEnumerable<double> numbers) =>
        new(numbers.Where(static number => number > 0).DefaultIfEmpty(1).Max());

    public static BarScale OfTimes(IEnumerable<double> milliseconds) => new(Times, milliseconds);

    public double X(double number)
    {
        if (number <= 0) return Left;
        var share = _isLinear ? number / _steps[^1] : Math.Log(number / _steps[0]) / Math.Log(_steps[^1] / _steps[0]);
        return Left + (Math.Clamp(share, 0, 1) * (Right - Left));
    }

    public IEnumerable<(double X, string Label)> Ticks(Func<double, string> word)
    {
        var every = 1 + ((_steps.Length - 1) / MaxTicks);
        for (var i = 0; i < _steps.Length; i += every) yield return (X(_steps[i]), word(_steps[i]));
    }

    /// <summary>A round time in milliseconds, as short as that can be said.</summary>
    public static string RoundTime(double milliseconds) => milliseconds switch
    {
        >= 3_600_000 => $"{milliseconds / 3_600_000:0} h",
        >= 60_000 => $"{milliseconds / 60_000:0} min",
        >= 1_000 => $"{milliseconds / 1_000:0} s",
        >= 1 => $"{milliseconds:0} ms",
        _ => $"{1_000 * milliseconds:0} µs",
    };
}
